import { expect, it } from 'vitest'
import { LEASE_MS, SETTLE_MS, SpreadWorld, tenants } from '../../test/support/spread-world.ts'
import { between, shuffled } from '../seams/random.ts'
import type { Random } from '../seams/random.ts'
import { seededRandom } from '../testing/seeded-random.ts'

const REPLICAS = 50
const KEYS = 512
const ROUNDS = 3
const SEEDS = Array.from({ length: Number(process.env['SPREAD_SEEDS'] ?? 2) }, (_, n) => n + 1)

/** Partitions heal by a timer, so they overlap with the faults that follow. */
function faultsOf(world: SpreadWorld, random: Random): (() => unknown)[] {
  const { cluster } = world
  const plans = cluster.process('reader').election('tenants.spread.plan')
  const some = (max: number) => shuffled([...world.live], random).slice(0, Math.ceil(random.next() * max))
  const planner = async () => {
    const state = await cluster.run(plans.current())
    return [...world.live].filter(({ process }) => state.type === 'led' && state.leader.id === process.id)
  }
  const durationMs = (): number => between(random, 0.3, 3) * LEASE_MS
  type Victims = ReturnType<typeof some>
  const kill = (victims: Victims): void => {
    for (const replica of victims) {
      world.kill(replica)
      void replica.spread.close()
      cluster.clock.setTimer(durationMs(), () => world.add())
    }
  }
  const partition = (victims: Victims): void => {
    for (const { process } of victims) {
      process.disconnect()
      cluster.clock.setTimer(durationMs(), () => process.reconnect())
    }
  }
  const pause = ([replica]: Victims) => replica?.process.stall(durationMs())
  return [
    () => kill(some(5)),
    async () => kill(await planner()),
    () => partition(some(REPLICAS / 2)),
    () => partition([...world.live]),
    async () => partition(await planner()),
    () => pause(some(1)),
    async () => pause(await planner()),
    () => world.setKeys(shuffled(tenants(KEYS), random).slice(KEYS / 8)),
  ]
}

it.each(SEEDS)(
  '50 replicas never lead a key twice, and lead all keys after the faults (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const world = new SpreadWorld(tenants(KEYS), seed)
    for (const { process } of await world.start(REPLICAS)) {
      process.clock.rate = between(random, 0.9995, 1.0005)
      world.cluster.space.delayReplies(process.backend, between(random, 0, 40))
    }

    const faults = faultsOf(world, random)
    for (let round = 0; round < ROUNDS; round++)
      for (const inflict of shuffled(faults, random)) {
        await inflict()
        await world.cluster.advance(between(random, 0, 2 * LEASE_MS))
      }
    world.setKeys(tenants(KEYS))
    await world.cluster.advance(3 * LEASE_MS)

    await world.untilAllLed(5 * LEASE_MS)
    await world.cluster.advance(6 * SETTLE_MS)
    await world.untilAllLed(0)
    expect(world.violations).toEqual([])
    expect(world.started.length).toBeGreaterThan(4 * KEYS)
    expect(world.loads()).toHaveLength(REPLICAS)
    // Each of the 256 slots has two keys, so a replica has five slots or six.
    expect(new Set(world.loads())).toEqual(new Set([10, 12]))
  },
)
