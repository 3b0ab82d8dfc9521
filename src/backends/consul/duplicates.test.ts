import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../settled.ts'
import { namePrefixOf, waitForOthers, type Candidate } from './duplicates.ts'

it.each([
  [23_000, 'free'],
  [Infinity, 'in use by another live process'],
])('the servers elect after 3 s, and an older session lasts until %d ms: %s', async (endMs, outcome) => {
  const clock = manualClock()
  const startMs = clock.monotonicMs()
  const elected = pause(clock, 3000)
  const sessions = async () => {
    await elected
    return clock.monotonicMs() - startMs < endMs ? [{ id: 'old', name: namePrefixOf(candidate) }] : []
  }
  const candidate = {
    ...{ candidateId: 'a', prefix: 'mandate', processId: 'own', ttlMs: 10_000 },
    ...{ api: { sessions, leader: async () => 'server' }, env: { clock } },
  } as unknown as Candidate
  const waiting = waitForOthers(candidate, undefined, {}).then(() => 'free', String)
  await clock.advanceAsync(30_000)
  expect(await waiting).toContain(outcome)
})
