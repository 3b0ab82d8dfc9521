/** A lock passes between the callers of one process, each of which reads its token. */
import { describe, expect, it } from 'vitest'
import type { RequestFault } from '../../../test/support/database/model-process.ts'
import type { ServerKind } from '../../../test/support/database/model-server.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { createMandate } from '../../app/index.ts'
import { lockElectionName } from '../../lock-contract/stored-names.ts'
import { pause } from '../../waiting/pause.ts'

const ROW = lockElectionName('shop', 'x')
const TURN_MS = 25

/** Two processes with open sessions. A request and its answer take 1 ms each. */
async function twoShops(kind: ServerKind = {}) {
  const { clock, server, start, within } = scene(kind)
  /** Each hold, with the token that the store had when it began. */
  const holds: { by: string; token: bigint; stored: bigint; atMs: number }[] = []
  const open = async (id: string) => {
    const process = start(id)
    const shop = createMandate({ name: 'shop', backend: process.backend, candidate: { id }, logger: false })
    await within(3 * LEASE_MS, shop.acquireLock(id))
    const hold = (work: () => unknown = () => pause(clock, 1)): Promise<unknown> =>
      shop.lock(
        'x',
        ({ token }) => {
          holds.push({ by: id, token, stored: server.read(ROW).token, atMs: clock.trueMs() })
          return work()
        },
        { waitMs: Infinity },
      )
    const holdMany = (count: number, work?: () => unknown) =>
      Promise.all(Array.from({ length: count }, () => hold(work)))
    return { process, shop, hold, holdMany }
  }
  const [a, b] = [await open('a'), await open('b')]
  await clock.advanceAsync(2 * LEASE_MS)
  const expectRisingTokens = (): void => {
    const tokens = holds.map(({ token }) => token)
    expect(tokens.filter((token, index) => token <= (tokens[index - 1] ?? 0n))).toEqual([])
    expect(holds.map(({ stored }) => stored)).toEqual(tokens)
  }
  return { clock, server, within, a, b, holds, expectRisingTokens }
}

describe.each<[string, ServerKind]>([
  ['with notifications', {}],
  ['without notifications', { hasNotifications: false }],
  ['that takes bids apart from renewals', { timeFrom: 'primary' }],
])('on a server %s', (_, kind) => {
  it('each holder begins only after the store has raised its token, and nothing is released in between', async () => {
    const { within, a, expectRisingTokens } = await twoShops(kind)
    a.process.requests.length = 0
    await within(LEASE_MS, a.holdMany(30))
    expectRisingTokens()
    expect(a.process.requests.filter((each) => each === 'free')).toHaveLength(1)
  })

  it('no hold begins after the end of a turn while another process waits', async () => {
    const { within, a, b, holds, expectRisingTokens } = await twoShops(kind)
    await within(2 * LEASE_MS, Promise.all([a.holdMany(40), b.holdMany(40)]))
    expectRisingTokens()
    const firstOfTurns = holds.filter(({ by }, index) => by !== holds[index - 1]?.by)
    expect(firstOfTurns.length).toBeGreaterThan(6)
    // Nobody waits at the beginning of the first turn, or during the last.
    for (const [index, { atMs }] of firstOfTurns.slice(1, -1).entries()) {
      const last = holds[holds.indexOf(firstOfTurns[index + 2]!) - 1]!
      expect(last.atMs - atMs).toBeLessThan(TURN_MS + 5)
    }
  })
})

it('a process that has begun to wait during a long hold goes before the next local caller', async () => {
  const { clock, within, a, b, holds } = await twoShops()
  const near = a.holdMany(2, () => pause(clock, 100))
  await clock.advanceAsync(50)
  await within(LEASE_MS, Promise.all([near, b.hold()]))
  expect(holds.map(({ by }) => by)).toEqual(['a', 'b', 'a'])
})

it('two processes whose holds outlast a turn do not ask for tokens that they cannot use', async () => {
  const { clock, server, within, a, b, holds } = await twoShops()
  const calls = [a, b].map(({ holdMany }) => holdMany(6, () => pause(clock, 50)))
  // The first holder cannot know of its rival.
  await clock.advanceAsync(70)
  const owned = new Set<bigint>()
  for (const { process } of [a, b])
    process.answered = () => {
      const { session, token } = server.read(ROW)
      if (session !== null) owned.add(token)
    }
  await within(LEASE_MS, Promise.all(calls))
  expect([...owned.difference(new Set(holds.map(({ token }) => token)))]).toEqual([])
})

it.each<[string, RequestFault]>([
  ['is lost', { requestMs: 1e9 }],
  ['loses its answer', { losesReply: true }],
  ['arrives after the release', { requestMs: 0.7 * LEASE_MS }],
])('the lock is won anew, and is free in the end, if a raise %s', async (_, fault) => {
  const { clock, server, within, a, b, expectRisingTokens } = await twoShops()
  const first = a.hold(() => void a.process.next('sync', fault))
  await within(2 * LEASE_MS, Promise.all([first, a.hold()]))
  await clock.advanceAsync(LEASE_MS)
  expect(server.read(ROW).session).toBeNull()
  await within(100, b.hold())
  expectRisingTokens()
})

it('the next holder waits for a lease if the answer to a raise shows a failover', async () => {
  const { server, within, a, holds } = await twoShops()
  await within(3 * LEASE_MS, Promise.all([a.hold(() => server.promote(0)), a.hold()]))
  expect(holds[1]!.atMs - holds[0]!.atMs).toBeGreaterThanOrEqual(LEASE_MS)
})

it('the next holder waits for a lease if a raise finds that the one before was lost', async () => {
  const { server, within, a, holds, expectRisingTokens } = await twoShops()
  let earlier = server.rows.get(ROW)
  const calls = [
    a.hold(() => (earlier = server.rows.get(ROW))),
    a.hold(() => server.rows.set(ROW, earlier!)),
    a.hold(),
  ]
  await within(3 * LEASE_MS, Promise.all(calls))
  expect(holds[2]!.atMs - holds[1]!.atMs).toBeGreaterThanOrEqual(LEASE_MS)
  expectRisingTokens()
})

it("the next holder waits for the commit of its predecessor's transaction", async () => {
  const { clock, server, within, a, holds, expectRisingTokens } = await twoShops()
  const [first, second] = [a.hold(() => server.locked.add(ROW)), a.hold()]
  await within(100, first)
  await clock.advanceAsync(300)
  expect(holds).toHaveLength(1)
  server.locked.clear()
  await within(300, second)
  expectRisingTokens()
})

it('a former holder keeps its own token after a raise', async () => {
  const { within, a } = await twoShops()
  const take = () => a.shop.lock('x', (lock) => ({ lock, token: lock.token }))
  const [first, second] = await within(100, Promise.all([take(), take()]))
  expect([first.lock.token, second.token > first.token]).toEqual([first.token, true])
})
