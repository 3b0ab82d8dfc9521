/** Tests which requests the etcd guard sends. `test/servers/etcd/fencing.long.test.ts` tests etcd's responses. */
import { getEventListeners } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { etcdGuard } from './etcd-guard.ts'

const fence = { token: 7n, scope: '1', election: 'billing' }
const key = Buffer.from('billing/a1').toString('base64')
const found = { header: { cluster_id: '1' }, kvs: [{ key }] }

/** The guard reads the leader's key, and then the rollback marker. */
const looks = ['one:2379/v3/kv/range', 'one:2379/v3/kv/range']

/** Creates a guard with two endpoints. `transacts` supplies the first one's response to a transaction. */
function guardWith(transacts: () => Response | Promise<Response>) {
  const sent: string[] = []
  const answer = async (url: string | URL | Request): Promise<Response> => {
    const { host, pathname } = new URL(url instanceof Request ? url.url : url)
    sent.push(`${host}${pathname}`)
    if (pathname === '/v3/kv/range') return Response.json(found)
    return host === 'one:2379' ? transacts() : Response.json({ header: { revision: '9' }, succeeded: true })
  }
  const guard = etcdGuard({ endpoints: ['http://one:2379', 'http://two:2379/'], fetch: answer })
  return { guard, sent, write: () => guard.write(fence, [{ put: 'last', value: '1' }]) }
}

function broken(code: string, syscall?: string): () => never {
  return () => {
    throw new TypeError('fetch failed', { cause: Object.assign(new Error(code), { code, syscall }) })
  }
}

it.each(['ECONNREFUSED', 'EHOSTUNREACH'])(
  'sends a write to another endpoint after connect %s',
  async (code) => {
    const { write, sent } = guardWith(broken(code, 'connect'))
    expect(await write()).toEqual({ revision: 9n })
    expect(sent).toEqual([...looks, 'one:2379/v3/kv/txn', 'two:2379/v3/kv/txn'])
  },
)

it.each([
  ['the connection breaks', broken('ECONNRESET')],
  ['the route is lost', broken('EHOSTUNREACH', 'read')],
  ['the server gives up', () => new Response('etcdserver: request timed out', { status: 503 })],
])('does not repeat a write that may have taken effect when %s', async (_, transacts) => {
  const { write, sent } = guardWith(transacts)
  await expect(write()).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  expect(sent).toEqual([...looks, 'one:2379/v3/kv/txn'])
  // The next write goes to the other endpoint.
  expect(await write()).toEqual({ revision: 9n })
})

it('refuses a token below its base without a request', async () => {
  const sent: string[] = []
  const answer = (): Promise<Response> => {
    sent.push('asked')
    return Promise.resolve(Response.json(found))
  }
  const guard = etcdGuard({ endpoints: ['http://one:2379'], tokenBase: 7n, fetch: answer })
  // The create revision 0 would mean any key in a range, and a missing key in a comparison.
  await expect(guard.condition(fence)).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
  await expect(guard.condition({ ...fence, token: 6n })).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
  expect(sent).toEqual([])
})

it.each(['http://one:65536', 'http://user:secret@one:2379', 'one:2379', 'http://one:2379/v3'])(
  'refuses the endpoint %s, and does not show it in the error',
  (endpoint) => {
    const make = () => etcdGuard({ endpoints: [endpoint] })
    expect(make).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
    expect(make).not.toThrow(/secret/)
  },
)

it.each([
  [[{ put: 'billing/last', value: '1' }], "a key outside of 'billing/'"],
  [[{ put: 'last', value: 17 }], 'a list such as'],
  [[{ set: 'last', value: '1' }], 'would ignore set'],
  [{ put: 'last', value: '1' }, 'a list such as'],
])('refuses %j, and sends nothing', async (writes, message) => {
  const { guard, sent } = guardWith(broken('ECONNREFUSED'))
  await expect(guard.write(fence, writes as never)).rejects.toThrow(message)
  expect(sent).toEqual([])
})

it('sends writes that fail together to the next endpoint', async () => {
  const { write } = guardWith(broken('ECONNREFUSED'))
  expect(await Promise.all([write(), write()])).toEqual([{ revision: 9n }, { revision: 9n }])
})

it('uses the next endpoint after two writes were lost together', async () => {
  const { write } = guardWith(broken('ECONNRESET'))
  const lost = await Promise.allSettled([write(), write()])
  expect(lost.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
  expect(await write()).toEqual({ revision: 9n })
})

it.each([
  [1000, 'two:2379'],
  [0, 'one:2379'],
])('after a write is aborted at %i ms, sends the next one to %s', async (afterMs, next) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const stop = new AbortController()
  const { guard, sent, write } = guardWith(() => {
    if (stop.signal.aborted) return Response.json({ succeeded: true })
    vi.advanceTimersByTime(afterMs)
    stop.abort(new Error('given up'))
    throw stop.signal.reason
  })
  await expect(guard.write(fence, [], stop)).rejects.toThrow('given up')
  await write()
  expect(sent.at(-1)).toBe(`${next}/v3/kv/txn`)
})

it('does not wait for a login at an endpoint that it has abandoned', async () => {
  const answer: typeof fetch = async (url) =>
    (url as string).includes('one:') ? new Promise(() => undefined) : Response.json({ ...found, token: 't' })
  const guard = etcdGuard({ endpoints: ['http://one:2379', 'http://two:2379'], user: 'app', fetch: answer })
  const stop = new AbortController()
  const first = guard.condition(fence, stop)
  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 1000)
  onTestFinished(() => now.mockRestore())
  stop.abort(new Error('too late'))
  await expect(first).rejects.toThrow('too late')
  expect(await guard.condition(fence)).toEqual({ key: 'billing/a1', createRevision: 7n })
})

it('explains how to fix a full store', async () => {
  const { write } = guardWith(
    () => new Response('etcdserver: mvcc: database space exceeded', { status: 429 }),
  )
  await expect(write()).rejects.toThrow('etcdctl alarm disarm')
})

it('has at most 64 requests in flight', async () => {
  let [open, most] = [0, 0]
  const { write } = guardWith(async () => {
    most = Math.max(most, ++open)
    await new Promise(setImmediate)
    open--
    return Response.json({ succeeded: true })
  })
  await write()
  await Promise.all(Array.from({ length: 200 }, write))
  expect(most).toBe(64)
})

it('refuses a numeric password, which etcd would echo in its error', () => {
  const options = { endpoints: ['http://one:2379'], user: 'app', password: 1234 as never }
  expect(() => etcdGuard(options)).toThrow(/^\D*password\D*$/)
})

it('sends waiting writes to the next endpoint when the first one fails', async () => {
  const { guard, write } = guardWith(async () => {
    await new Promise(setImmediate)
    return new Response('away', { status: 503 })
  })
  await guard.condition(fence)
  const results = await Promise.allSettled(Array.from({ length: 200 }, write))
  expect(results.filter(({ status }) => status === 'rejected').length).toBeLessThanOrEqual(65)
})

it('refuses an unknown field in a write', async () => {
  const { guard } = guardWith(() => Response.json({ header: { revision: '9' }, succeeded: true }))
  const tree = { delete: 'state/', prefix: true }
  await expect(guard.write(fence, [tree])).rejects.toThrow('would ignore prefix in a write')
})

it('leaves nothing on a signal that many writes share', async () => {
  const { signal } = new AbortController()
  const warn = vi.spyOn(process, 'emitWarning')
  onTestFinished(() => void vi.restoreAllMocks())
  const { guard } = guardWith(() => Response.json({ succeeded: true }))
  await Promise.all(Array.from({ length: 30 }, () => guard.write(fence, [], { signal })))
  expect(getEventListeners(signal, 'abort')).toEqual([])
  expect(warn).not.toHaveBeenCalled()
})
