import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { namePrefixOf, sessionListOf, waitForOthers, type Candidate } from './duplicates.ts'

it.each([
  [23_000, 'free'],
  [Infinity, 'in use by another live process'],
])(
  'if the servers elect a leader after 3 s and an older session lasts until %d ms, the id is %s',
  async (endMs, outcome) => {
    const clock = manualClock()
    const startMs = clock.monotonicMs()
    const elected = pause(clock, 3000)
    const sessions = async () => {
      await elected
      return clock.monotonicMs() - startMs < endMs ? [{ id: 'old', name: namePrefixOf(candidate) }] : []
    }
    const report = vi.fn()
    const candidate = {
      candidateId: 'a',
      prefix: 'mandate',
      processId: 'own',
      ttlMs: 10_000,
      sessionList: { read: sessions },
      api: { leader: async () => 'server' },
      env: { clock, report },
    } as unknown as Candidate
    const waiting = waitForOthers(candidate, undefined, {}).then(() => 'free', String)
    await clock.advanceAsync(30_000)
    expect(await waiting).toContain(outcome)
    expect(report.mock.calls.map(([{ error }]) => String(error))).toEqual([
      expect.stringContaining("has, or had, the id 'a': waiting up to 22 s"),
    ])
  },
)

it('candidates that start together share one read of the sessions, even if the first gives up', async () => {
  const sessions = vi.fn(async () => [])
  const base = { api: { sessions }, env: { clock: manualClock() }, ttlMs: 10_000 } as unknown as Candidate
  const candidate = { ...base, sessionList: sessionListOf(base.api, base.env) }
  const waits = [AbortSignal.abort(), undefined, undefined].map((signal) =>
    waitForOthers(candidate, undefined, { signal }),
  )
  expect((await Promise.allSettled(waits)).map(({ status }) => status)).toEqual([
    'rejected',
    'fulfilled',
    'fulfilled',
  ])
  expect(sessions).toHaveBeenCalledOnce()
})
