import { describe, expect, test } from 'vitest'
import { testWorld } from './replicas.ts'
import { createElection } from '../../src/index.ts'
import type { HeldLeadership } from '../../src/election/leadership/leadership.ts'
import { RunHolder } from '../../src/cli/commands/run/once-per-holder.ts'

/** Resolves with the seconds after which the holder was seen alive, or with undefined if it never was. */
async function watched(onDatabase: boolean, fate: 'lives' | 'is killed' | 'stops', isKnownToLive = false) {
  const world = testWorld({ onDatabase })
  const [holder, { backend }] = [world.start('holder'), world.start('restart')]
  const leading = createElection({ name: 'backup', backend: holder.backend, logger: false }).campaign()
  const leadership = (await world.settle(leading, 2 * world.leaseMs)) as HeldLeadership
  const { token } = leadership
  if (fate === 'stops') leadership.runs.stop.announce()
  await world.pass(100)
  if (fate === 'is killed') holder.kill()
  const election = createElection({ name: 'backup', backend, logger: false })
  const place = { backend, election, name: 'backup', leaseMs: world.leaseMs, isConsul: false }
  const run = new RunHolder(place, token.toString())
  for (let seconds = 0; seconds < 60; seconds++)
    if (await world.settle(run.lives(new AbortController().signal, { isKnownToLive }), 1000)) return seconds
  return undefined
}

describe.each([false, true])('on a database: %s', (onDatabase) => {
  test('a killed holder never counts as alive, although the store names it for a lease', async () => {
    expect(await watched(onDatabase, 'is killed')).toBeUndefined()
  })

  test.each([false, true])('a stopping holder never counts as alive (isKnownToLive: %s)', async (isKnown) => {
    expect(await watched(onDatabase, 'stops', isKnown)).toBeUndefined()
  })

  test('a start from before the run does not wait', async () => {
    expect(await watched(onDatabase, 'lives', true)).toBe(0)
  })
})

test('on a database, the next renewal shows that the holder lives', async () => {
  expect(await watched(true, 'lives')).toBeLessThan(6)
})

test('on a store that shows no renewals, the holder has to outlast its lease', async () => {
  expect(await watched(false, 'lives')).toBe(16)
})
