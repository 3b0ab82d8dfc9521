import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { LEASE_MS, SETTLE_MS, SpreadWorld, tenants } from '../../test/support/spread-world.ts'
import type { TestReplica } from '../../test/support/spread-world.ts'
import { memory } from '../backends/memory.ts'
import type { BackgroundFailure } from '../contract/backend.ts'
import { decodeSeat } from './seat-report.ts'

let world: SpreadWorld

beforeEach(() => void (world = new SpreadWorld(tenants(12))))
afterEach(() => expect(world.violations).toEqual([]))

const refused = new Error('connect ECONNREFUSED')
const sleep = (ms: number) => new Promise<void>((resolve) => world.cluster.clock.setTimer(ms, resolve))

/** Adds a replica whose work throws for the keys that `fails`, after `afterMs`. */
function add(fails: (key: string) => boolean, afterMs = 0): TestReplica {
  return world.add({
    onError: () => 'retry',
    async work(key) {
      if (!fails(key)) return
      await sleep(afterMs)
      throw refused
    },
  })
}

/** The keys whose slot has changed hands. */
function movedKeys(): string[] {
  const tokensOf = (key: string) => world.started.filter((each) => each.key === key).map(({ token }) => token)
  return world.keys.filter((key) => new Set(tokensOf(key)).size > 1)
}

async function seatOf({ process }: TestReplica) {
  for (let seat = 0; ; seat++) {
    const state = await world.cluster.run(process.election(`tenants.spread.seat.${seat}`).current())
    if (state.type !== 'led') throw new Error(`${process.id} has no seat`)
    if (state.leader.id === process.id) return decodeSeat(state.leader.metadata)
  }
}

describe('a replica on which all keys fail', () => {
  const untilAside = (replica: TestReplica, withinMs: number) =>
    world.cluster.until(() => !replica.spread.state.isJoined, withinMs)
  async function startBroken(isBroken = () => true, afterMs = 0): Promise<[TestReplica, TestReplica]> {
    const replicas: [TestReplica, TestReplica] = [add(isBroken, afterMs), add(() => false)]
    await world.cluster.run(replicas[0].spread.joined)
    return replicas
  }

  it('steps aside, logs why, and retries at growing intervals', async () => {
    const [broken] = await startBroken()
    await untilAside(broken, 25_000)
    await world.cluster.until(() => world.loads().join() === '0,12', 100)
    expect(await seatOf(broken)).toMatchObject({
      aside: 'away',
      examples: [1, 2, 3].map(() => ({ error: refused.message })),
    })
    for (const awayMs of [120_000, 240_000]) {
      await world.cluster.advance(awayMs - 1000)
      expect(broken.spread.state.isJoined).toBe(false)
      await world.cluster.until(() => broken.spread.state.isJoined, 4000)
      expect((await seatOf(broken)).aside).toBe('retrying')
      await untilAside(broken, SETTLE_MS + 25_000)
    }
  })

  it('steps aside if its attempts fail slowly, as behind a firewall', async () => {
    const [broken, healthy] = await startBroken(() => true, 20_000)
    await untilAside(broken, 100_000)
    await world.cluster.until(() => healthy.spread.state.ledKeys === 12, LEASE_MS + 100)
  })

  it('steps aside if some of its attempts fail slowly, so that one key always seems to run', async () => {
    world.keys = tenants(40)
    let attempts = 0
    const work = () => sleep(++attempts % 7 === 0 ? 30_000 : 50).then(() => Promise.reject(refused))
    const broken = world.add({ work, onError: () => 'retry' })
    add(() => false)
    await world.cluster.run(broken.spread.joined)
    await untilAside(broken, 180_000)
  })

  it('steps aside again if it gets a single key on its return', async () => {
    world.keys = tenants(4)
    const [broken] = await startBroken()
    await untilAside(broken, 25_000)
    world.setKeys(tenants(2))
    await world.cluster.until(() => broken.spread.state.failingKeys === 1, 140_000)
    await untilAside(broken, 25_000)
    await world.cluster.until(() => world.loads().join() === '0,2', 100)
  })

  it('keeps its share once it is repaired', async () => {
    let isBroken = true
    const [broken] = await startBroken(() => isBroken)
    await untilAside(broken, 25_000)
    isBroken = false
    await world.cluster.advance(200_000)
    expect(world.loads()).toEqual([6, 6])
    expect(await seatOf(broken)).toEqual({ isRunning: true, chronicKeys: 0, examples: [], aside: null })
  })

  it('comes back at once if no other replica is left', async () => {
    let isBroken = true
    const [broken, healthy] = await startBroken(() => isBroken)
    await untilAside(broken, 25_000)
    isBroken = false
    await world.stop(healthy)
    await world.untilAllLed(100)
    await world.cluster.advance(3000)
    expect((await seatOf(broken)).aside).toBe('retrying')
  })
})

describe('no key moves', () => {
  it('during or after an outage that fails all keys everywhere', async () => {
    world.keys = tenants(6)
    let isDown = true
    for (let count = 0; count < 3; count++) add(() => isDown)
    await world.cluster.advance(100_000)
    isDown = false
    await world.cluster.advance(60_000)
    expect(world.loads()).toEqual([2, 2, 2])
    expect(movedKeys()).toEqual([])
  })

  it('if an outage reaches one replica 10 s after the other', async () => {
    add(() => true)
    add(() => true, 10_000)
    await world.cluster.advance(60_000)
    expect(movedKeys()).toEqual([])
  })

  it('if an outage ends while the keys of one replica wait for their next attempt', async () => {
    let isDown = true
    const retryOnce = (_: unknown, attempt: number) =>
      sleep(attempt < 4 ? 0 : 100_000).then(() => 'retry' as const)
    world.add({ work: () => (isDown ? Promise.reject(refused) : undefined), onError: retryOnce })
    add(() => isDown)
    await world.cluster.advance(12_000)
    isDown = false
    await world.cluster.advance(120_000)
    expect(world.loads()).toEqual([6, 6])
    expect(movedKeys()).toEqual([])
  })

  it('if one key of a replica runs', async () => {
    let running: string | undefined
    const partly = add((key) => key !== (running ??= key))
    add(() => false)
    await world.cluster.advance(60_000)
    expect(movedKeys()).toEqual([])
    expect(await seatOf(partly)).toMatchObject({ isRunning: false, chronicKeys: 5, aside: null })
  })

  it('if the only slot of a replica fails', async () => {
    world.keys = tenants(2)
    for (let count = 0; count < 2; count++) add((key) => key === 'tenant-0')
    await world.cluster.advance(60_000)
    expect(movedKeys()).toEqual([])
  })
})

describe('the report on a seat', () => {
  it('names a key that keeps failing until it has recovered or is removed', async () => {
    const failing = new Set(['tenant-3', 'tenant-4'])
    const replica = add((key) => failing.has(key))
    await world.cluster.advance(7000)
    expect(await seatOf(replica)).toMatchObject({ isRunning: true, chronicKeys: 2 })
    world.setKeys(tenants(4))
    await world.cluster.advance(2000)
    expect((await seatOf(replica)).examples).toEqual([{ key: 'tenant-3', error: refused.message }])
    failing.clear()
    await world.cluster.advance(80_000)
    expect(await seatOf(replica)).toMatchObject({ chronicKeys: 0, examples: [] })
  })

  it('leaves out a key that fails once', async () => {
    const failing = new Set(['tenant-3'])
    const replica = add((key) => failing.delete(key))
    await world.cluster.advance(5000)
    expect(await seatOf(replica)).toMatchObject({ chronicKeys: 0 })
  })
})

describe('one outage', () => {
  it('logs a few errors and a count, while a listener gets every failure', async () => {
    world.keys = tenants(40)
    const failures: BackgroundFailure[] = []
    const warnings: string[] = []
    const backend = memory({ space: world.cluster.space, onBackgroundFailure: (each) => failures.push(each) })
    world.add({
      backend: () => backend,
      work: () => Promise.reject(refused),
      logger: { info: () => undefined, warn: (line) => warnings.push(line) },
    })
    await world.cluster.advance(10_000)
    expect(failures).toHaveLength(40)
    expect(failures.filter(({ isCounted }) => isCounted !== true)).toHaveLength(3)
    expect(warnings).toEqual([expect.stringContaining('37 more keys')])
  })

  it('of the store makes all failed releases look alike, so that the log shows one', async () => {
    const replica = world.add()
    await world.untilAllLed()
    replica.process.disconnect()
    await world.stop(replica)
    const releases = replica.process.failures.filter(({ activity }) => activity === 'release')
    expect(releases.length).toBeGreaterThan(11)
    expect(new Set(releases.map(({ during, error }) => `${during}: ${String(error)}`)).size).toBe(1)
  })
})
