/** Tests when a candidate leads once the key ahead of it is gone. `test/servers/etcd` has tests with a real etcd. */
import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { CandidateKey } from './candidate-key.ts'
import type { EtcdApi } from './grpc.ts'
import type { KeyRangeOptions } from './key-range.ts'
import type { KeyValue } from './rpc.generated.ts'
import type { KeyEvent, WatchEvents } from './watch-hub.ts'

const lease = 7n
const keyValue = (name: string, createRevision: bigint, modRevision = createRevision): KeyValue =>
  ({
    key: Buffer.from(name),
    value: Buffer.from(name),
    createRevision,
    modRevision,
    lease,
  }) as unknown as KeyValue
const own = keyValue('x/own', 5n)

interface Transaction {
  readonly compare: readonly unknown[]
  readonly success: readonly { readonly request: { readonly case: string } }[]
}

/** A candidate that joins behind `ahead`. */
async function candidate(ahead: readonly KeyValue[]) {
  const clock = manualClock()
  let watch!: WatchEvents
  let queue = [...ahead, own]
  const removals: string[][] = []
  /** When false, a transaction that touches the successor's key fails, as if that key were gone. */
  let hasSuccessor = true
  const txn = ({ compare, success }: Transaction) => {
    const steps = success.map(({ request }) => request.case)
    const isJoin = steps.includes('range')
    if (!isJoin) removals.push(steps)
    const response = { case: 'range', value: { kvs: queue } }
    const removed = { response: { case: 'deleteRange', value: { deleted: 1n } } }
    return Promise.resolve({
      succeeded: isJoin || compare.length === 1 || hasSuccessor,
      header: { revision: own.createRevision },
      responses: isJoin ? [{}, { response }] : [removed],
    })
  }
  const range = async () => ({ kvs: queue })
  const ask = <T>(request: (api: EtcdApi) => T): T => request({ kv: { txn, range } } as unknown as EtcdApi)
  const cluster = { clock, call: vi.fn<typeof ask>(ask), read: ask, pause: (ms: number) => pause(clock, ms) }
  const hub = {
    watch: vi.fn((_target: unknown, on: WatchEvents) => ((watch = on), { close: () => undefined })),
  }
  const lost = vi.fn<Claim['lost']>()
  const claim = {
    election: 'x',
    metadata: {},
    signal: new AbortController().signal,
    waiting: () => undefined,
    lost,
  } as unknown as Claim
  const key = new CandidateKey(claim, {
    ...({ cluster, hub, timeoutMs: 5000 } as unknown as KeyRangeOptions),
    lease,
    candidateId: 'x/own',
    prefix: 'x/',
    key: 'x/own',
    strayKey: () => undefined,
  })
  let isLeading = false
  void key.acquire().then(() => (isLeading = true))
  await clock.advanceAsync(0)
  return {
    clock,
    cluster,
    hub,
    key,
    removals,
    lost,
    leads: () => isLeading,
    event: async (...events: readonly KeyEvent[]) => {
      watch.events(events)
      await clock.advanceAsync(0)
    },
    /** The watch has missed events, and the next read finds these keys. */
    reread: async (...keys: readonly KeyValue[]) => {
      queue = [...keys]
      watch.missed()
      await clock.advanceAsync(0)
    },
    loseSuccessor: () => void (hasSuccessor = false),
  }
}

const gone = (kv: KeyValue): KeyEvent => ({ is: 'deleted', kv })
const put = (kv: KeyValue): KeyEvent => ({ is: 'put', kv })
const leader = keyValue('x/leader', 3n)

it('leads at once if no key is ahead of it', async () => {
  expect((await candidate([])).leads()).toBe(true)
})

it('watches from the revision after the one that it has read, so that it misses no deletion', async () => {
  const { hub } = await candidate([])
  expect(hub.watch.mock.calls[0]?.[0]).toMatchObject({ fromRevision: own.createRevision + 1n })
})

it("leads at once if the previous leader touched this candidate's key as it resigned", async () => {
  const { leads, event } = await candidate([leader])
  expect(leads()).toBe(false)
  await event(gone(leader), put(keyValue('x/own', 5n, 9n)))
  expect(leads()).toBe(true)
})

it('gives a leader whose key was deleted time to notice', async () => {
  const { leads, event, clock } = await candidate([leader])
  await event(gone(leader))
  await clock.advanceAsync(199)
  expect(leads()).toBe(false)
  await clock.advanceAsync(1)
  expect(leads()).toBe(true)
})

it('does not spare its successor that time if it leaves meanwhile', async () => {
  const { key, removals, event } = await candidate([leader])
  await event(put(keyValue('x/next', 6n)), gone(leader))
  await key.withdraw()
  expect(removals).toEqual([['deleteRange']])
})

it.each([
  ['its key was deleted and created again', [keyValue('x/own', 9n)]],
  ['another program has written its key without the lease', [{ ...own, lease: 0n }]],
  ['a restore has brought back the key of an earlier leader', [leader, own]],
])('loses if %s', async (_, keys) => {
  const { lost, reread } = await candidate([])
  await reread(own)
  expect(lost).not.toHaveBeenCalled()
  await reread(...keys)
  expect(lost).toHaveBeenCalledOnce()
})

it("touches its successor's key when it resigns", async () => {
  const { key, removals, event } = await candidate([])
  await event(put(keyValue('x/next', 6n)))
  expect(await key.withdraw()).toBe('released')
  expect(removals).toEqual([['deleteRange', 'put']])
})

it('resigns even if its successor has left', async () => {
  const { key, removals, event, loseSuccessor } = await candidate([])
  await event(put(keyValue('x/next', 6n)))
  loseSuccessor()
  expect(await key.withdraw()).toBe('released')
  expect(removals).toEqual([['deleteRange', 'put'], ['deleteRange']])
})

it('sends its release ahead of queued calls', async () => {
  const { key, cluster } = await candidate([])
  await key.withdraw()
  expect(cluster.call).toHaveBeenLastCalledWith(
    expect.anything(),
    expect.objectContaining({ priority: 'high' }),
  )
})
