import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { LEASE_MS, SETTLE_MS, SpreadWorld, tenants } from '../../test/support/spread-world.ts'
import type { TestReplica } from '../../test/support/spread-world.ts'
import { defineRecordStore } from '../runtime/record-store/define-record-store.ts'
import type { RecordStore } from '../runtime/record-store/stored-records.ts'
import type { Drain } from '../seams/drain.ts'
import { encodePlan, MEMBER } from './plan.ts'
import { SLOT_COUNT } from './slots.ts'

let world: SpreadWorld

beforeEach(() => void (world = new SpreadWorld(tenants(12))))
afterEach(() => expect(world.violations).toEqual([]))

const settle = (): Promise<void> => world.cluster.advance(SETTLE_MS + 2000)

async function findReplica(role: 'planner' | 'follower'): Promise<TestReplica> {
  const state = await world.cluster.run(
    world.cluster.process('reader').election('tenants.spread.plan').current(),
  )
  const planner = state.type === 'led' ? state.leader.id : undefined
  return [...world.live].find(({ process }) => (process.id === planner) === (role === 'planner'))!
}

describe('the replicas of a spread', () => {
  it('share the keys from the start, and give a newcomer its share after settleMs', async () => {
    await world.start(3)
    await world.cluster.run(world.add().spread.joined)
    expect(world.loads()).toEqual([4, 4, 4, 0])
    await settle()
    expect(world.loads()).toEqual([3, 3, 3, 3])
    expect(world.started).toHaveLength(12 + 3)
  })

  it('move each key once in a rolling deploy, and leave nothing behind', async () => {
    for (const old of await world.start(3)) {
      await world.cluster.run(world.add().spread.joined)
      await world.stop(old)
      await world.untilAllLed(100)
      expect(old.process.failures).toEqual([])
      expect(old.process.clock.pendingTimers()).toBe(0)
    }
    await settle()
    expect(world.loads()).toEqual([4, 4, 4])
    expect(world.started).toHaveLength(2 * 12)
  })

  it.each(['planner', 'follower'] as const)('take over from a killed %s within a lease', async (role) => {
    await world.start(3)
    world.kill(await findReplica(role))
    await world.untilAllLed(LEASE_MS + 100)
    expect(world.loads()).toEqual([6, 6])
    expect(world.started).toHaveLength(12 + 4)
  })

  it('keep their shares when they return from an outage one by one', async () => {
    const replicas = await world.start(3)
    for (const { process } of replicas) process.disconnect()
    await world.cluster.advance(3 * LEASE_MS)
    expect(replicas.map(({ spread }) => spread.state.isJoined)).toEqual([false, false, false])
    for (const { process } of replicas) {
      process.reconnect()
      await world.cluster.advance(500)
    }
    await world.untilAllLed()
    expect(world.loads()).toEqual([4, 4, 4])
    expect(world.started).toHaveLength(2 * 12)
  })

  it('take over from an unhealthy replica, whose check runs once for all keys', async () => {
    let isHealthy = true
    let checks = 0
    const check = (): void => {
      checks++
      if (!isHealthy) throw new Error('no database')
    }
    world.add({ candidate: { health: { check, intervalMs: 1000, failures: 1, successes: 1 } } })
    await world.start(1)
    isHealthy = false
    checks = 0
    await world.cluster.advance(2000)
    expect(checks).toBe(2)
    expect(world.loads()).toEqual([0, 12])
    isHealthy = true
    await world.cluster.until(() => world.loads().join() === '6,6')
  })

  it('take over from a drained replica until it is undrained', async () => {
    const watchers = new Set<() => void>()
    const led = new Set<string>()
    const drain = {
      folder: '/drained',
      isDrained: false as boolean,
      takeProblem: () => undefined,
      watch(changed) {
        watchers.add(changed)
        return () => watchers.delete(changed)
      },
      lead(election) {
        led.add(election)
        return () => led.delete(election)
      },
    } satisfies Drain
    const setDrained = (isDrained: boolean): void => {
      drain.isDrained = isDrained
      for (const changed of [...watchers]) changed()
    }
    world.add({ drain })
    await world.start(1)
    expect(led.size).toBeGreaterThan(6)
    setDrained(true)
    await settle()
    expect(world.loads()).toEqual([0, 12])
    expect(led.size).toBe(0)
    setDrained(false)
    await settle()
    expect(world.loads()).toEqual([6, 6])
  })

  it('wait for the work of the previous owner, however often the plan changes', async () => {
    const { cluster } = world
    const planner = await cluster.run(cluster.process('planner').election('tenants.spread.plan').campaign())
    const working = new Set<string>()
    for (let count = 0; count < 2; count++)
      world.add({
        async work(key, { lost }) {
          if (working.has(key)) world.violations.push(`${key} runs twice`)
          working.add(key)
          await lost
          await new Promise<void>((resolve) => cluster.clock.setTimer(150, resolve))
          working.delete(key)
        },
      })
    await cluster.advance(100)
    for (let round = 0; round < 8; round++) {
      const owners = Array.from({ length: SLOT_COUNT }, (_, slot) => (slot + round) % 2)
      await cluster.run(planner.proclaim(encodePlan({ seats: [0, 1], owners, weights: owners })))
      await cluster.advance(40 * round)
    }
    await world.untilAllLed()
    expect(world.started.length).toBeGreaterThan(3 * 12)
  })

  it('move to a lower seat if the planner overlooks theirs', async () => {
    const { cluster } = world
    const others = cluster.process('others')
    const seats = [0, 1, 2].map((seat) =>
      others.election(`tenants.spread.seat.${seat}`, { candidate: { metadata: MEMBER } }),
    )
    await cluster.run(Promise.all(seats.map((seat) => seat.campaign())))
    const owners = Array.from({ length: SLOT_COUNT }, () => 0)
    const metadata = encodePlan({ seats: [0], owners, weights: owners })
    await cluster.run(others.election('tenants.spread.plan', { candidate: { metadata } }).campaign())
    const { spread } = world.add()
    await cluster.advance(1000)
    await cluster.run(Promise.all(seats.map((seat) => seat.close())))
    expect(spread.state.isJoined).toBe(false)
    await cluster.advance(20_000)
    expect(spread.state).toMatchObject({ isJoined: true, ledKeys: 12 })
  })

  it('replace a dead replica on a store that keeps listing it', async () => {
    const texts = new Map<string, string>()
    const dead = new Set<string>()
    const storeOf = (id: string): RecordStore => ({
      scope: 'map',
      async read(name) {
        const text = texts.get(name)
        return text === undefined ? null : { text, version: text }
      },
      async write(name, text, expected) {
        if (dead.has(id)) throw new Error('killed')
        if ((texts.get(name) ?? null) !== expected) return null
        texts.set(name, text)
        return text
      },
    })
    const [first] = await world.start(2, {
      backend: ({ id, backend: { env } }) =>
        defineRecordStore(storeOf(id), {
          leaseMs: LEASE_MS,
          clock: env.clock,
          random: env.random,
          onBackgroundFailure: () => undefined,
        }),
    })
    await world.cluster.until(() => world.loads().join() === '6,6')
    dead.add('r0')
    world.kill(first!)
    await world.untilAllLed(4 * LEASE_MS)
    expect(world.loads()).toEqual([12])
  })
})
