/** How long a list waits behind busy names beside nested calls, and how long it holds up others, in virtual time. */
import { describe, expect, it } from 'vitest'
import { createMandate, type Mandate } from '../app/index.ts'
import { shuffled } from '../seams/random.ts'
import { seededRandom } from '../testing/seeded-random.ts'
import { testCluster } from '../testing/index.ts'
import { pause } from '../waiting/pause.ts'

type Take = (shop: Mandate, names: readonly string[], work?: () => unknown) => Promise<unknown>

const nothing = (): void => undefined
const asList: Take = (shop, names, work = nothing) => shop.lock(names, work)
const nested: Take = (shop, names, work = nothing) => {
  const [first, ...rest] = names.toSorted()
  return shop.lock(first!, () => (rest.length === 0 ? work() : nested(shop, rest, work)))
}

const HOUR_MS = 3_600_000
const PATIENT = { waitMs: Infinity }

/** Three replicas with the databases' default lease, whose store needs `answerMs` for each answer. */
function threeReplicas(answerMs = 4) {
  const cluster = testCluster({ leaseMs: 10_000 })
  const hosts = ['a', 'b', 'c'].map((id) => cluster.process(id))
  const shops = hosts.map(({ backend }) => {
    cluster.space.delayReplies(backend, answerMs)
    return createMandate({ name: 'shop', backend, logger: false })
  }) as [Mandate, Mandate, Mandate]
  const sleep = (ms: number): Promise<void> => pause(cluster.clock, ms)
  const timed = async (call: () => Promise<unknown>): Promise<number> => {
    const askedAtMs = cluster.clock.monotonicMs()
    await call()
    return cluster.clock.monotonicMs() - askedAtMs
  }
  return { cluster, hosts, shops, sleep, timed, random: seededRandom(7919) }
}

interface Shape {
  readonly names: number
  /** The other callers of each name. They ask again at once, unless they arrive at random for half of the time. */
  readonly callers: 1 | 2 | 3 | 'random'
  readonly holdMs: number
}

/** The total wait of four calls, one after another. It rejects if one of them exceeds the default wait. */
async function waitBehind({ names: count, callers, holdMs }: Shape, take: Take): Promise<number> {
  const { cluster, shops, sleep, timed, random } = threeReplicas()
  const names = Array.from({ length: count }, (_, index) => `account:${index}`)
  const state = { isOver: false, waitedMs: 0 }
  const keepBusy = async (shop: Mandate, name: string): Promise<void> => {
    const calls = []
    while (!state.isOver) {
      calls.push(shop.lock(name, () => sleep(holdMs * (0.75 + random.next() / 2)), PATIENT))
      await (callers === 'random' ? sleep(-2 * holdMs * Math.log(1 - random.next())) : calls.pop())
    }
    await Promise.all(calls)
  }
  const ask = async (): Promise<void> => {
    for (let call = 0; call < 4; call++) {
      await sleep(3 * holdMs)
      state.waitedMs += await timed(() => take(shops[2], names))
    }
  }
  const busy = shops.slice(0, callers === 'random' ? 1 : callers)
  const others = names.flatMap((name) => busy.map((shop) => keepBusy(shop, name)))
  await cluster.run(Promise.all([ask().finally(() => (state.isOver = true)), ...others]), HOUR_MS)
  return state.waitedMs
}

describe('a list runs within the default wait', () => {
  it.each<Shape>([
    { names: 2, callers: 2, holdMs: 3000 },
    { names: 2, callers: 1, holdMs: 3000 },
    { names: 2, callers: 2, holdMs: 1000 },
    { names: 2, callers: 2, holdMs: 500 },
    { names: 2, callers: 3, holdMs: 1000 },
    { names: 3, callers: 2, holdMs: 1500 },
    { names: 5, callers: 'random', holdMs: 1000 },
  ])(
    'behind $names names with $callers callers and holds of $holdMs ms, near nested calls',
    async (shape) => {
      expect(await waitBehind(shape, asList)).toBeLessThan(3 * (await waitBehind(shape, nested)))
    },
  )

  it.each([
    ['a list', asList],
    ['nested calls', nested],
  ])(
    'in a burst of 300 transfers on an event loop that needs 110 ms for a turn, with %s',
    async (_, take) => {
      const { cluster, hosts, shops, random } = threeReplicas(0)
      const [host, accounts] = [hosts[0]!, Array.from({ length: 20 }, (_, index) => `account:${index}`)]
      const transfers = Array.from({ length: 300 }, () =>
        take(shops[0], shuffled(accounts, random).slice(0, 2), () => pause(host.clock, 20)),
      )
      const state = { isOver: false }
      const results = Promise.allSettled(transfers).finally(() => (state.isOver = true))
      while (!state.isOver) await cluster.advance(1).then(() => host.stall(110))
      expect((await results).filter(({ status }) => status === 'rejected')).toEqual([])
    },
  )
})

it.each([
  { stuckMs: [0, 60_000], limitMs: 200 },
  { stuckMs: [2000, 60_000], limitMs: 4000 },
  { stuckMs: [60_000, 120_000], limitMs: 10_100 },
])(
  'a list behind two names that are stuck for $stuckMs ms keeps its third for less than $limitMs ms at a time',
  async ({ stuckMs, limitMs }) => {
    const { cluster, shops, sleep, timed } = threeReplicas()
    const stuck = ['m', 's'].map((name, index) => shops[0].lock(name, () => sleep(stuckMs[index]!)))
    await cluster.advance(50)
    const state = { isOver: false, longestMs: 0 }
    const list = shops[1].lock(['a', 'm', 's'], () => (state.isOver = true), PATIENT)
    const useThird = async (): Promise<void> => {
      while (!state.isOver) {
        state.longestMs = Math.max(state.longestMs, await timed(() => shops[2].lock('a', nothing)))
        await sleep(500)
      }
    }
    await cluster.run(Promise.all([list, useThird(), ...stuck]), HOUR_MS)
    expect(state.longestMs).toBeLessThan(limitMs)
  },
)
