/** A spread in the model database, whose rows can be edited. */
import { expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../test/support/database/scene.ts'
import { tenants } from '../../test/support/spread-world.ts'
import { advanceUntil } from '../testing/manual-clock.ts'
import { createSpread } from './index.ts'

const KEYS = tenants(12)

function replicas() {
  const { clock, server, start } = scene()
  const failures: unknown[] = []
  const add = (id: string) => {
    const spread = createSpread({
      name: 'tenants',
      backend: start(id).backend,
      settleMs: 1000,
      logger: false,
    })
    spread.setKeys(KEYS)
    spread.lead((_, { lost }) => lost).catch((error: unknown) => failures.push(error))
    return spread
  }
  const untilShared = async (...all: readonly ReturnType<typeof add>[]): Promise<void> => {
    const isShared = () => all.every(({ state }) => state.ledKeys === KEYS.length / all.length)
    expect(await advanceUntil(clock, isShared, 60_000)).toBe(true)
    expect(failures).toEqual([])
  }
  return { clock, server, add, untilShared }
}

it.each([
  ['plan', ''],
  ['plan', '{"seats":7}'],
  ['seat.0', ''],
  ['seat.1', '{"role":"member","key0":"acme","error0":7}'],
])('a newcomer gets its share after the metadata of %s was set to %j', async (part, metadata) => {
  const { clock, server, add, untilShared } = replicas()
  const planner = add('a')
  await untilShared(planner)
  const follower = add('b')
  await untilShared(planner, follower)
  // The replicas have published that their keys run, and have nothing more to say.
  await clock.advanceAsync(70_000)
  const name = `tenants.spread.${part}`
  server.rows.set(name, { ...server.rows.get(name)!, metadata })
  await clock.advanceAsync(3 * LEASE_MS)
  await untilShared(planner, follower, add('c'))
})
