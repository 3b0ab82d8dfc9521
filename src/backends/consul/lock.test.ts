/** Tests a lock whose watch shows each state only when the test says so. */
import { expect, it, vi } from 'vitest'
import { MemoryConsul } from '../../../test/support/memory-consul.ts'
import { ConsulApi } from '../../clients/consul/api.ts'
import { LOCK_FLAG, SEMAPHORE_FLAG } from '../../clients/consul/lock-value.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import type { KeyFollower, KeyState, KeyWatches } from './key-watches.ts'
import { ConsulLock } from './lock.ts'

const key = 'p/job/.lock'
const call = { timeoutMs: 1000 }
const lockDelayMs = 500

/** A candidate whose key is vacant, and which has not seen it yet. */
async function candidate() {
  const clock = manualClock()
  const consul = new MemoryConsul(clock)
  const api = new ConsulApi(consul.agent)
  const spec = { Name: 'a', TTL: '10s', LockDelay: '0s', Behavior: 'release', NodeChecks: [] } as const
  const session = (await api.createSession(spec, call))!
  consul.put(key, { Flags: LOCK_FLAG })
  let follower!: KeyFollower
  let requests = 0
  const follow: KeyWatches['follow'] = (_, given) => ((follower = given), { close: () => undefined })
  const { signal } = new AbortController()
  const lost = vi.fn<Claim['lost']>()
  const claim = { election: 'job', metadata: {}, signal, waiting: () => undefined, lost } as unknown as Claim
  const lock = new ConsulLock(claim, {
    api,
    env: { clock, random: seededRandom(1), report: () => undefined },
    watches: { follow, now: () => requests } as KeyWatches,
    candidateId: 'a',
    session,
    key,
    requestMs: call.timeoutMs,
    leaseMs: 10_000,
    lockDelayMs,
    tokenBase: 0n,
    server: undefined,
    closed: signal,
    sessionGone: () => undefined,
  })
  const won = vi.fn<(index: bigint) => void>()
  const campaign = (): void => void lock.acquire().then(won, () => undefined)
  const read = async (): Promise<KeyState> => {
    const entry = await api.getKey(key, call)
    return { entry, index: entry?.modifyIndex ?? 0n, request: ++requests }
  }
  const show = async (state?: KeyState): Promise<void> => {
    follower.state(state ?? (await read()))
    await clock.advanceAsync(0)
  }
  campaign()
  return { clock, consul, session, lock, won, lost, campaign, read, show }
}

it('does not take an old state of its session for the win of an unanswered bid', async () => {
  const { clock, consul, session, won, campaign, read, show } = await candidate()
  consul.put(key, { Flags: LOCK_FLAG, Session: session })
  const earlierLeadership = await read()
  consul.put(key, { Flags: LOCK_FLAG })
  consul.holds = ({ path }) => (path === '/v1/txn' ? 'request' : undefined)
  await show()
  await clock.advanceAsync(call.timeoutMs)
  await show(earlierLeadership)
  campaign()
  await clock.advanceAsync(100)
  expect(won).not.toHaveBeenCalled()
  consul.deliver()
  await show()
  expect(won).toHaveBeenCalledWith(consul.entry(key)?.ModifyIndex)
})

it("waits for the lock delay if the leader's key was deleted, although Consul does not", async () => {
  const { clock, consul, won, show } = await candidate()
  consul.put(key, { Flags: LOCK_FLAG, Session: 'another' })
  await show()
  consul.put(key, undefined)
  await show()
  await clock.advanceAsync(lockDelayMs - 1)
  expect(won).not.toHaveBeenCalled()
  await clock.advanceAsync(1)
  expect(won).toHaveBeenCalled()
})

it('loses if the watch shows a successor before the answer to its own bid arrives', async () => {
  const { clock, consul, lost, show } = await candidate()
  consul.holds = ({ path }) => (path === '/v1/txn' ? 'answer' : undefined)
  await show()
  consul.put(key, { Flags: LOCK_FLAG, Session: 'another' })
  await show()
  consul.deliver()
  await clock.advanceAsync(0)
  expect(lost).toHaveBeenCalledOnce()
})

it('does not lock the key of a semaphore, whose holders have no session on it', async () => {
  const { consul, won, show } = await candidate()
  consul.put(key, { Flags: SEMAPHORE_FLAG })
  await show()
  expect(won).not.toHaveBeenCalled()
  expect(consul.entry(key)?.Session).toBeUndefined()
})

it('loses if another program writes its key, and keeps it locked while the work stops', async () => {
  const { clock, consul, session, lock, lost, show } = await candidate()
  await show()
  await show()
  expect(lost).not.toHaveBeenCalled()
  consul.put(key, { Flags: LOCK_FLAG, Session: session, Value: btoa('imported') })
  await show()
  expect(lost).toHaveBeenCalledOnce()
  void lock.release()
  await clock.advanceAsync(lockDelayMs - 1)
  expect(consul.entry(key)?.Session).toBe(session)
  await clock.advanceAsync(1)
  expect(consul.entry(key)?.Session).toBeUndefined()
})
