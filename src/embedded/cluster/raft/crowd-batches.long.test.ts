/** A cluster with more than a hundred sessions, on virtual time. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import { campaign, raftWorld, type RaftWorld, type Recorded } from '../../../../test/support/raft-world.ts'
import { CROWD_SESSIONS } from './crowd-batches.ts'

let world: RaftWorld
let leader: Recorded
let waiting: Recorded[]
/** The times of each candidate's renewals. */
const renewals = new Map<string, number[]>()

async function stand(id: string): Promise<Recorded> {
  const session = world.session(id, 'a')
  const instants: number[] = []
  renewals.set(id, instants)
  session.onRenewed(() => instants.push(world.clockOf('a').monotonicMs()))
  let isOpen = false
  void session.opened({}).then(() => (isOpen = true))
  await world.until(() => isOpen, `the session of ${id}`)
  return campaign(session, 'e')
}

beforeEach(async () => {
  world = raftWorld({ timing: 'default' })
  await world.start()
  leader = await stand('leader')
  await world.until(() => leader.token !== null, 'a leader')
  waiting = []
  for (let index = 0; index < CROWD_SESSIONS; index++) waiting.push(await stand(`waiting-${index}`))
  await world.advance(2 * world.timing.leaseMs)
})
afterEach(() => world.close())

it('renews waiting sessions with every heartbeat, two batches later than the leader', async () => {
  for (const instants of renewals.values()) instants.length = 0
  await world.advance(world.timing.leaseMs)
  const [led = 0] = renewals.get('leader') ?? []
  const waited = renewals.get('waiting-0') ?? []
  expect(waited.length).toBeGreaterThanOrEqual(10)
  const delayMs = (waited.find((at) => at >= led) ?? Infinity) - led
  expect(delayMs).toBeGreaterThan(30)
  expect(delayMs).toBeLessThan(50)
  expect(new Set(waiting.map(({ events }) => events.join()))).toEqual(new Set(['waiting']))
})

it('elects the first waiting candidate at once, which then keeps its leadership', async () => {
  void leader.candidacy.leave({})
  await world.until(() => waiting[0]?.token !== null, 'the successor', 20)
  await world.advance(3 * world.timing.leaseMs)
  expect(waiting[0]?.events).toEqual(['waiting', 'won'])
})
