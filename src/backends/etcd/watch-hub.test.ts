import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../testing/seeded-random.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import type { EtcdCluster } from './cluster.ts'
import { WatchEnded, type Failure } from './failures.ts'
import type { WatchResponse } from './rpc.generated.ts'
import { WatchHub, type WatchEvents } from './watch-hub.ts'

const checkMs = 1000

type Told = Partial<Omit<WatchResponse, '$typeName'>>

interface Stream {
  /** The keys of the watches that were requested on the stream. */
  readonly asked: string[]
  tell(reply: Told): void
}

/** Creates a hub with one endpoint. The test controls its streams, and `answers` says whether it answers reads. */
function stage() {
  const clock = manualClock()
  const streams: Stream[] = []
  const failures: string[] = []
  const server = { answers: true, asked: 0, knowsWatch: true, error: new Error('no answer') }
  const watch = (requests: AsyncIterable<Request>, { signal }: { signal: AbortSignal }) => {
    if (!server.knowsWatch) throw Object.assign(new Error('404'), { code: 12, rawMessage: 'HTTP 404' })
    const replies: Told[] = []
    let wake = (): void => undefined
    const asked: string[] = []
    streams.push({ asked, tell: (reply) => (replies.push(reply), wake()) })
    void (async () => {
      for await (const { request } of requests)
        if (request.case === 'create') asked.push(Buffer.from(request.value.key).toString())
    })()
    return (async function* () {
      for (;;) {
        const next = replies.shift()
        if (next !== undefined) {
          yield { watchId: 0n, created: false, canceled: false, compactRevision: 0n, events: [], ...next }
          continue
        }
        await new Promise<void>((resolve, reject) => {
          wake = resolve
          const abort = (): void => reject(signal.reason as Error)
          if (signal.aborted) abort()
          signal.addEventListener('abort', abort)
        })
      }
    })()
  }
  const cluster = {
    clock,
    random: seededRandom(1),
    closed: false,
    current: { api: { watch: { watch } }, link: {} },
    withLogin: (ask: (headers: object) => Promise<unknown>) => ask({}),
    failed: (_: unknown, { is }: Failure) => void failures.push(is),
    attempt: () => {
      server.asked++
      return server.answers ? Promise.resolve({}) : Promise.reject(server.error)
    },
    pause: (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve)),
  } as unknown as EtcdCluster
  return { clock, streams, failures, server, hub: new WatchHub(cluster, checkMs) }
}

interface Request {
  readonly request: { readonly case: string; readonly value: { readonly key: Uint8Array } }
}

const target = (key: string) => ({ key, isPrefix: false, fromRevision: 5n })

function listener() {
  const reported: string[] = []
  const on: WatchEvents = {
    events: (events) => reported.push(...events.map(({ is }) => is)),
    missed: () => reported.push('missed'),
    refused: ({ code }) => reported.push(code),
    lostContact: () => reported.push('lost contact'),
  }
  return { reported, on }
}

const deletion = { type: 1, kv: { modRevision: 7n } } as unknown as WatchResponse['events'][number]

it('accepts whatever watch ids the server chooses', async () => {
  const { clock, streams, hub } = stage()
  const [first, second] = [listener(), listener()]
  hub.watch(target('a/1'), first.on)
  hub.watch(target('b/2'), second.on)
  await clock.advanceAsync(0)
  // The hub requests one watch at a time, so that it knows which one each answer is about.
  expect(streams[0]?.asked).toEqual(['a/1'])
  streams[0]?.tell({ watchId: 7n, created: true })
  await clock.advanceAsync(0)
  expect(streams[0]?.asked).toEqual(['a/1', 'b/2'])
  streams[0]?.tell({ watchId: 0n, created: true })
  streams[0]?.tell({ watchId: 0n, events: [deletion] })
  await clock.advanceAsync(0)
  expect([first.reported, second.reported]).toEqual([[], ['deleted']])
  hub.close()
})

it('does not request watches that were closed while they waited', async () => {
  const { clock, streams, hub } = stage()
  hub.watch(target('first'), listener().on)
  await clock.advanceAsync(0)
  for (let read = 0; read < 100; read++) hub.watch(target('read'), listener().on).close()
  hub.watch(target('candidate'), listener().on)
  streams[0]?.tell({ watchId: 1n, created: true })
  await clock.advanceAsync(0)
  expect(streams[0]?.asked).toEqual(['first', 'candidate'])
  hub.close()
})

it('reports to the listener that a proxy has answered its watch with HTTP 404', async () => {
  const { clock, server, hub } = stage()
  const { reported, on } = listener()
  server.knowsWatch = false
  hub.watch(target('a/1'), on)
  await clock.advanceAsync(0)
  expect(reported).toEqual(['BACKEND_UNAVAILABLE'])
  hub.close()
})

it("reports missed events if the store's revision has gone backwards", async () => {
  const { clock, streams, hub } = stage()
  const { reported, on } = listener()
  hub.watch(target('a/1'), on)
  await clock.advanceAsync(0)
  const header = { revision: 2n } as WatchResponse['header']
  streams[0]?.tell({ watchId: 0n, created: true, header })
  await clock.advanceAsync(0)
  expect(reported).toEqual(['missed'])
  hub.close()
})

it('delivers a deletion once, and reports missed events after a compaction', async () => {
  const { clock, streams, hub } = stage()
  const { reported, on } = listener()
  hub.watch(target('a/1'), on)
  await clock.advanceAsync(0)
  const olderPut = { type: 0, kv: { modRevision: 6n } } as unknown as typeof deletion
  streams[0]?.tell({ created: true })
  streams[0]?.tell({ events: [deletion] })
  streams[0]?.tell({ events: [olderPut, deletion] })
  streams[0]?.tell({ canceled: true, compactRevision: 20n })
  await clock.advanceAsync(0)
  expect(reported).toEqual(['deleted', 'missed'])
  hub.close()
})

describe('a watch that is refused at once, in an answer without a watch id', () => {
  it('is requested again on a new stream with a new login if the auth token had expired', async () => {
    const { clock, streams, failures, hub } = stage()
    const { reported, on } = listener()
    hub.watch(target('a/1'), listener().on)
    await clock.advanceAsync(0)
    streams[0]?.tell({ watchId: 0n, created: true })
    hub.watch(target('a/2'), on)
    await clock.advanceAsync(0)
    const cancelReason = 'etcdserver: invalid auth token'
    streams[0]?.tell({ watchId: -1n, created: true, canceled: true, cancelReason })
    await clock.advanceAsync(200)
    streams[1]?.tell({ watchId: 0n, created: true })
    streams[1]?.tell({ watchId: 1n, created: true })
    streams[1]?.tell({ watchId: 1n, events: [deletion] })
    await clock.advanceAsync(0)
    expect(streams[1]?.asked).toEqual(['a/1', 'a/2'])
    expect(failures).toEqual(['login'])
    expect(reported).toEqual(['deleted'])
    hub.close()
  })

  it('is reported, and the other watches go on', async () => {
    const { clock, streams, hub } = stage()
    const [first, second] = [listener(), listener()]
    hub.watch(target('a/1'), first.on)
    hub.watch(target('b/2'), second.on)
    await clock.advanceAsync(0)
    streams[0]?.tell({ watchId: 0n, created: true })
    const cancelReason = 'etcdserver: permission denied'
    streams[0]?.tell({ watchId: -1n, created: true, canceled: true, cancelReason })
    streams[0]?.tell({ watchId: 0n, events: [deletion] })
    await clock.advanceAsync(0)
    expect([first.reported, second.reported]).toEqual([['deleted'], ['FORBIDDEN']])
    expect(streams).toHaveLength(1)
    hub.close()
  })
})

describe('closing the last watch and opening another at the same instant', () => {
  it('keeps the connection', async () => {
    const { clock, streams, failures, hub } = stage()
    const first = hub.watch(target('a/1'), listener().on)
    await clock.advanceAsync(0)
    first.close()
    hub.watch(target('a/2'), listener().on)
    await clock.advanceAsync(500)
    expect(streams.at(-1)?.asked).toEqual(['a/2'])
    expect([streams.length, failures]).toEqual([2, []])
    hub.close()
  })

  it('keeps checking for a silent connection', async () => {
    const { clock, failures, server, hub } = stage()
    const { reported, on } = listener()
    const first = hub.watch(target('a/1'), listener().on)
    await clock.advanceAsync(0)
    first.close()
    hub.watch(target('a/1'), on)
    await clock.advanceAsync(500)
    server.answers = false
    await clock.advanceAsync(3 * checkMs)
    expect(server.asked).toBeGreaterThan(0)
    // The cluster closes the connection, and with it the stream.
    expect(failures).toContain('broken')
    expect(reported).toEqual(['lost contact'])
    hub.close()
    expect(clock.pendingTimers()).toBe(0)
  })
})

it('moves on from a server that cannot serve reads, and tells its listeners to reread their keys', async () => {
  const { clock, streams, failures, server, hub } = stage()
  const { reported, on } = listener()
  hub.watch(target('a/1'), on)
  Object.assign(server, { answers: false, error: new WatchEnded('etcdserver: request timed out') })
  await clock.advanceAsync(1.5 * checkMs)
  streams[1]?.tell({ watchId: 0n, created: true })
  await clock.advanceAsync(0)
  expect([failures, reported]).toEqual([['busy'], ['missed']])
  hub.close()
})

it('keeps a watch whose user has lost read permission', async () => {
  const { clock, streams, server, hub } = stage()
  const { reported, on } = listener()
  hub.watch(target('a/1'), on)
  Object.assign(server, { answers: false, error: new WatchEnded('etcdserver: permission denied') })
  await clock.advanceAsync(10 * checkMs)
  expect([streams.length, reported]).toEqual([1, []])
  hub.close()
})

it('repeats its read once, without delay, if the auth token has expired', async () => {
  const { clock, server, hub } = stage()
  hub.watch(target('a/1'), listener().on)
  Object.assign(server, { answers: false, error: new WatchEnded('etcdserver: invalid auth token') })
  await clock.advanceAsync(1.5 * checkMs)
  expect(server.asked).toBe(2)
  hub.close()
})
