/** When a candidate leads after the key before its own has disappeared. Tests with a real etcd are in `test/servers/etcd`. */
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
  const removals: string[][] = []
  /** If there is no such key, the first transaction with a successor fails. */
  let hasSuccessor = true
  const txn = ({ compare, success }: Transaction) => {
    const steps = success.map(({ request }) => request.case)
    const isJoin = steps.includes('range')
    if (!isJoin) removals.push(steps)
    const response = { case: 'range', value: { kvs: [...ahead, own] } }
    const removed = { response: { case: 'deleteRange', value: { deleted: 1n } } }
    return Promise.resolve({
      succeeded: isJoin || compare.length === 1 || hasSuccessor,
      header: { revision: own.createRevision },
      responses: isJoin ? [{}, { response }] : [removed],
    })
  }
  const ask = <T>(request: (api: EtcdApi) => T): T => request({ kv: { txn } } as unknown as EtcdApi)
  const cluster = { clock, call: vi.fn<typeof ask>(ask), read: ask, pause: (ms: number) => pause(clock, ms) }
  const hub = { watch: (_target: unknown, on: WatchEvents) => ((watch = on), { close: () => undefined }) }
  const claim = {
    election: 'x',
    metadata: {},
    signal: new AbortController().signal,
    waiting: () => undefined,
    lost: () => undefined,
  } as unknown as Claim
  const key = new CandidateKey(claim, {
    ...({ cluster, hub, patienceMs: 5000 } as unknown as KeyRangeOptions),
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
    key,
    removals,
    leads: () => isLeading,
    event: async (...events: readonly KeyEvent[]) => {
      watch.events(events)
      await clock.advanceAsync(0)
    },
    loseSuccessor: () => void (hasSuccessor = false),
  }
}

const gone = (kv: KeyValue): KeyEvent => ({ is: 'deleted', kv })
const put = (kv: KeyValue): KeyEvent => ({ is: 'put', kv })
const leader = keyValue('x/leader', 3n)

it('leads at once where nobody led before', async () => {
  expect((await candidate([])).leads()).toBe(true)
})

it('leads at once when the leader has touched its key and gone', async () => {
  const { leads, event } = await candidate([leader])
  expect(leads()).toBe(false)
  await event(gone(leader), put(keyValue('x/own', 5n, 9n)))
  expect(leads()).toBe(true)
})

it('leaves a leader whose key was deleted time to know it', async () => {
  const { leads, event, clock } = await candidate([leader])
  await event(gone(leader))
  await clock.advanceAsync(199)
  expect(leads()).toBe(false)
  await clock.advanceAsync(1)
  expect(leads()).toBe(true)
})

it('touches the key of its successor when it gives up the election', async () => {
  const { key, removals, event } = await candidate([])
  await event(put(keyValue('x/next', 6n)))
  expect(await key.withdraw()).toBe('released')
  expect(removals).toEqual([['deleteRange', 'put']])
})

it('gives up the election although its successor has left', async () => {
  const { key, removals, event, loseSuccessor } = await candidate([])
  await event(put(keyValue('x/next', 6n)))
  loseSuccessor()
  expect(await key.withdraw()).toBe('released')
  expect(removals).toEqual([['deleteRange', 'put'], ['deleteRange']])
})

it('sends its release before the calls that wait', async () => {
  const { key, cluster } = await candidate([])
  await key.withdraw()
  expect(cluster.call).toHaveBeenLastCalledWith(
    expect.anything(),
    expect.objectContaining({ priority: 'high' }),
  )
})
