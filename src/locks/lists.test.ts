/** Calls with a list of names, with the database driver in virtual time. */
import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import type { LockList, Mandate } from '../app/index.ts'
import { lockElectionName } from '../lock-contract/stored-names.ts'
import { fenceOf } from '../fencing/guard.ts'
import { shuffled } from '../seams/random.ts'
import { pause } from '../waiting/pause.ts'
import { testFleet } from '../../test/app/fleet.ts'

const items = (count: number): string[] => Array.from({ length: count }, (_, index) => `item:${index}`)

/** Three replicas, whose sessions are open. */
async function threeReplicas({ onDatabase = true } = {}) {
  const fleet = testFleet({ onDatabase })
  const shops = ['a', 'b', 'c'].map((id) => fleet.application(id)) as [Mandate, Mandate, Mandate]
  await fleet.settle(Promise.all(shops.map((shop, index) => shop.lock(`own-${index}`, () => 0))), 100)
  const sleep = (ms: number): Promise<void> => pause(fleet.clock, ms)
  const inside = new Set<string>()
  /** Work that fails if one of its names has another holder. */
  const work = (names: readonly string[], ms: number) => async (): Promise<string> => {
    expect(names.filter((name) => inside.has(name))).toEqual([])
    for (const name of names) inside.add(name)
    await sleep(ms)
    for (const name of names) inside.delete(name)
    return 'ran'
  }
  /** Different items in random order. */
  const pick = (count: number, of: number): string[] => shuffled(items(of), fleet.random).slice(0, count)
  const revoke = (name: string): Promise<void> => (
    fleet.space.revoke(lockElectionName('shop', name)),
    sleep(5)
  )
  return { fleet, shops, sleep, work, pick, revoke }
}

describe('the wait for a list', () => {
  it('takes as long as that for two locks if its names are free', async () => {
    const { fleet, shops } = await threeReplicas()
    const waitOf = (names: string[]): Promise<number> => {
      const askedAtMs = fleet.clock.monotonicMs()
      return fleet.settle(
        shops[0].lock(names, () => fleet.clock.monotonicMs() - askedAtMs),
        200,
      )
    }
    const [oneMs, manyMs] = [await waitOf(['x']), await waitOf(items(50))]
    expect(manyMs).toBeLessThanOrEqual(3 * oneMs)
  })

  it('never deadlocks, whatever the order of its names', async () => {
    const { fleet, shops, work, pick } = await threeReplicas()
    const callers = Array.from({ length: 6 }, async (_, index) => {
      for (let call = 0; call < 6; call++) {
        const names = pick(2 + (index % 3), 5)
        await shops[index % 3]!.lock(names, work(names, 10), { waitMs: Infinity })
      }
    })
    await fleet.settle(Promise.all(callers), 5000)
  })

  it('does not deadlock with nested locks in the opposite order', async () => {
    const { fleet, shops, sleep } = await threeReplicas()
    const nested = shops[0].lock('z', () => sleep(50).then(() => shops[0].lock('a', () => 'nested')))
    await fleet.pass(20)
    expect(await fleet.settle(Promise.all([nested, shops[1].lock(['a', 'z'], () => 'list')]), 1000)).toEqual([
      'nested',
      'list',
    ])
  })

  it('lets exactly one of two overlapping calls of tryLock() run', async () => {
    const { fleet, shops, work, pick } = await threeReplicas()
    for (let round = 0; round < 20; round++) {
      const tries = [pick(4, 6), pick(4, 6)].map((names, index) =>
        shops[index]!.tryLock(names, work(names, 200)),
      )
      expect((await fleet.settle(Promise.all(tries), 500)).filter(({ ran }) => ran)).toHaveLength(1)
    }
  })

  it('gets through although its names are never free together', async () => {
    const { fleet, shops, work } = await threeReplicas()
    const [names, state] = [items(5), { hasRun: false }]
    const keepBusy = async (shop: Mandate, name: string): Promise<void> => {
      while (!state.hasRun) await shop.lock(name, work([name], 200 + 400 * fleet.random.next()))
    }
    const singles = names.flatMap((name) => [keepBusy(shops[0], name), keepBusy(shops[1], name)])
    await fleet.pass(1000)
    await fleet.settle(
      shops[2].lock(names, work(names, 10)).finally(() => (state.hasRun = true)),
      30_000,
    )
    await fleet.settle(Promise.all(singles), 2000)
  })

  it('leaves a popular name usable while many lists wait for a stuck one', async () => {
    const { fleet, shops, work } = await threeReplicas()
    const stuck = await fleet.settle(shops[0].acquireLock('stuck'), 50)
    const transfer = (names: string[]): Promise<string> => shops[1].lock(names, work(names, 5))
    const waiting = []
    for (let step = 0; step < 40; step++, await fleet.pass(50)) waiting.push(transfer(['house', 'stuck']))
    expect(await fleet.settle(transfer(['house', 'other']), 50)).toBe('ran')
    await fleet.settle(Promise.all([stuck.release(), ...waiting]), 5000)
  })

  it('has one waitMs for all names, says which was busy, and keeps none', async () => {
    const { fleet, shops, sleep } = await threeReplicas()
    for (const [index, name] of items(4).entries()) {
      const held = await fleet.settle(shops[1].acquireLock(name), 20)
      void sleep(900 * (index + 1)).then(held.release)
    }
    const call = shops[0].lock([...items(4), 'a', 'z'], () => expect.unreachable(), { waitMs: 3000 })
    await expect(fleet.settle(call, 3100)).rejects.toMatchObject({
      code: 'TIMEOUT',
      details: { lock: 'item:3' },
    })
    const others = shops[2].tryLock([...items(3), 'a', 'z'], () => 1)
    expect(await fleet.settle(others, 1000)).toEqual({ ran: true, value: 1 })
    expect(await fleet.settle(shops[0].metrics(), 50)).toContain('outcome="timeout"} 1\n')
  })

  it.each(['CANCELLED', 'CLOSED'])('that ends with %s gives its names back', async (code) => {
    const { fleet, shops } = await threeReplicas()
    const [held, client] = [await fleet.settle(shops[1].acquireLock('b'), 20), new AbortController()]
    const call = shops[0].lock(['a', 'b', 'c'], () => expect.unreachable(), { signal: client.signal })
    await fleet.pass(30)
    if (code === 'CLOSED') void shops[0].close()
    else client.abort()
    await expect(fleet.settle(call, 20)).rejects.toMatchObject({ code })
    expect(
      (
        await fleet.settle(
          shops[2].tryLock(['a', 'c'], () => 1),
          50,
        )
      ).ran,
    ).toBe(true)
    await fleet.settle(held.release(), 20)
  })

  it('asks again for a name that it has lost meanwhile', async () => {
    const { fleet, shops, revoke } = await threeReplicas({ onDatabase: false })
    const held = await fleet.settle(shops[1].acquireLock('b'), 20)
    const call = shops[0].lock(['a', 'b'], (list) => list.isValid())
    await fleet.pass(20)
    void revoke('a').then(held.release)
    expect(await fleet.settle(call, 100)).toBe(true)
  })

  it('does not take a name that it has lost for one that somebody holds, even without a wait', async () => {
    const { fleet, revoke } = await threeReplicas({ onDatabase: false })
    const backend = fleet.connect('d')
    const shop = fleet.application('d', { backend })
    await fleet.settle(
      shop.lock('own', () => 0),
      100,
    )
    fleet.space.delayReplies(backend, 20)
    const call = shop.tryLock(['a', 'b'], (list) => list.isValid())
    await fleet.pass(10)
    void revoke('a')
    expect(await fleet.settle(call, 500)).toEqual({ ran: true, value: true })
  })

  it('gets DEADLOCK for a name of the calling work', async () => {
    const { fleet, shops } = await threeReplicas()
    const call = shops[0].lock(['a', 'b'], () => shops[0].lock(['a', 'c'], () => 1, { waitMs: 100 }))
    await expect(fleet.settle(call, 500)).rejects.toMatchObject({ code: 'DEADLOCK', details: { lock: 'a' } })
  })

  it.each<[string[], object, string]>([
    [[], {}, 'INVALID_OPTIONS'],
    [['a', ''], {}, 'INVALID_OPTIONS'],
    [['a'], { exactName: 'a' }, 'INVALID_OPTIONS'],
    [items(101), {}, 'LIMIT_EXCEEDED'],
  ])('does not begin for bad arguments (%#)', async (names, options, code) => {
    const { shops } = await threeReplicas()
    await expect(shops[0].lock(names, () => 1, options)).rejects.toMatchObject({ code })
  })
})

describe('the work of a list', () => {
  it('gets a lock for each name as it was given, but no token of the whole', async () => {
    const { fleet, shops } = await threeReplicas()
    const work = (list: LockList): string[] => {
      expect(() => fenceOf(list as never)).toThrow(/each name has its own token/)
      expect(() => Reflect.get(list, 'token')).toThrow('list.locks[i].token')
      return list.locks.map(({ name }) => name)
    }
    expect(await fleet.settle(shops[0].lock(['b', 'a', 'b'], work), 50)).toEqual(['b', 'a', 'b'])
  })

  it('hears of the loss of one name through all members, and is no success', async () => {
    const { fleet, shops, revoke } = await threeReplicas({ onDatabase: false })
    const call = shops[0].lock(['a', 'b', 'c'], async (list) => {
      const { signal, leaseSignal } = list
      await revoke('b')
      expect(list.assertValid).toThrow(/lock "b" is no longer held/)
      return [signal.aborted, leaseSignal.aborted, list.isValid(), list.remainingMs()]
    })
    await expect(fleet.settle(call, 100)).rejects.toMatchObject({
      code: 'LOCK_INTERRUPTED',
      details: { lock: 'b', value: [true, true, false, 0] },
    })
  })

  it('is interrupted by a request to stop only if it has read its signal', async () => {
    const { fleet, shops, sleep } = await threeReplicas()
    const stopped = (read: (list: LockList) => unknown): Promise<string> =>
      fleet.settle(
        shops[0].lock(['a', 'b'], (list) => (read(list), sleep(200).then(() => 'ran')), { timeoutMs: 100 }),
        500,
      )
    expect(await stopped((list) => [list.leaseSignal, inspect(list), JSON.stringify(list)])).toBe('ran')
    await expect(stopped(({ signal }) => signal)).rejects.toMatchObject({ code: 'LOCK_INTERRUPTED' })
  })

  it('loses all its names if it hangs for a lease after timeoutMs', async () => {
    const { fleet, shops } = await threeReplicas()
    const call = shops[0].lock(['a', 'b'], () => new Promise(() => {}), { timeoutMs: 100 })
    await expect(fleet.settle(call, fleet.leaseMs + 200)).rejects.toMatchObject({ code: 'LOCK_INTERRUPTED' })
    expect(
      (
        await fleet.settle(
          shops[1].tryLock(['a', 'b'], () => 1),
          50,
        )
      ).ran,
    ).toBe(true)
  })
})
