/**
 * Tests the requests that the Consul guard sends. `test/servers/consul/guard.long.test.ts` tests Consul's responses.
 */
import { getEventListeners } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished, vi } from 'vitest'
import { consulGuard } from './consul-guard.ts'
import { encodeLockValue } from '../clients/consul/lock-value.ts'

const value = encodeLockValue({ id: 'a', metadata: {}, session: 's1', index: 9_007_199_254_740_993n })
const entry = { Session: 's1', ModifyIndex: 12, Value: Buffer.from(value).toString('base64') }

function guardWith(options: Parameters<typeof consulGuard>[0] = {}) {
  const sent: string[] = []
  const operations: { readonly KV: { readonly Namespace?: string } }[] = []
  const answer = (url: string | URL | Request, { body }: RequestInit = {}): Promise<Response> => {
    const { pathname, search } = new URL(url instanceof Request ? url.url : url)
    sent.push(`${pathname}${search}`)
    if (typeof body === 'string') operations.push(...(JSON.parse(body) as typeof operations))
    if (pathname === '/v1/kv/.mandate')
      return Promise.resolve(new Response('', { status: 404, headers: { 'X-Consul-Index': '1' } }))
    if (pathname === '/v1/agent/self')
      return Promise.resolve(Response.json({ Config: { Datacenter: 'dc1' } }))
    return Promise.resolve(pathname === '/v1/txn' ? Response.json({}) : Response.json([entry]))
  }
  const guard = consulGuard({ url: 'http://agent:8500', token: 't', fetch: answer, ...options })
  const write = (token: bigint, scope: string) =>
    guard.write({ token, scope, election: 'billing' }, [{ verb: 'set', key: 'last', value: '1' }])
  return { guard, sent, operations, write }
}

it('sends its requests to the datacentre and the namespace of the election', async () => {
  const { sent, operations, write } = guardWith({ datacenter: 'eu', namespace: 'team' })
  expect(await write(9_007_199_254_740_993n, 'consul:eu')).toEqual({ is: 'written' })
  const place = 'consistent=&dc=eu&ns=team'
  expect(sent).toEqual([`/v1/kv/.mandate?${place}`, `/v1/kv/billing/.lock?${place}`, '/v1/txn?dc=eu&ns=team'])
  // Consul ignores the query parameter for a transaction.
  expect(operations.every(({ KV }) => KV.Namespace === 'team')).toBe(true)
})

it.each(['http://agent:8500/', ' http://agent:8500\r'])('accepts the URL %j', async (url) => {
  const { sent, write } = guardWith({ url })
  expect(await write(9_007_199_254_740_993n, 'consul:dc1')).toEqual({ is: 'written' })
  expect(sent).toContain('/v1/txn')
})

it('has at most 16 requests in flight, and lets a signal cancel a queued write', async () => {
  const answers: (() => void)[] = []
  const fetch = (url: string | URL | Request): Promise<Response> =>
    new Promise((resolve) =>
      answers.push(() => resolve(Response.json((url as string).includes('/txn') ? {} : [entry]))),
    )
  const guard = consulGuard({ scope: 's', fetch })
  const fence = { token: 9_007_199_254_740_993n, scope: 's', election: 'billing' }
  const writes = Promise.all(Array.from({ length: 300 }, () => guard.write(fence, [])))
  const stop = new AbortController()
  const stopped = guard.write(fence, [], stop)
  await setImmediate()
  stop.abort(new Error('stopped'))
  await expect(stopped).rejects.toThrow(/stopped|cancelled/)
  expect(answers).toHaveLength(16)
  for (let answered = 0; answered < 600; await setImmediate()) {
    expect(answers.length).toBeLessThanOrEqual(16)
    answered += answers.splice(0).map((answer) => answer()).length
  }
  expect(await writes).toEqual(Array.from({ length: 300 }, () => ({ is: 'written' })))
})

it("sends a write's transaction before the reads of queued writes", async () => {
  const { sent, write } = guardWith({ datacenter: 'eu' })
  await Promise.all(Array.from({ length: 100 }, () => write(9_007_199_254_740_993n, 'consul:eu')))
  const before = sent.slice(
    0,
    sent.findIndex((path) => path.startsWith('/v1/txn')),
  )
  expect(before.filter((path) => path.includes('.lock')).length).toBeLessThanOrEqual(16)
})

it('distinguishes tokens above 2^53', async () => {
  const { write } = guardWith()
  await expect(write(9_007_199_254_740_992n, 'consul:dc1')).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
  expect(await write(9_007_199_254_740_993n, 'consul:dc1')).toEqual({ is: 'written' })
  // After a restore from a backup, a token that the store has forgotten does not belong to a newer leader.
  await expect(write(9_007_199_254_740_994n, 'consul:dc1')).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
})

it('does not report a leader as stale if its entry changes before every transaction', async () => {
  const failed = { Errors: [{ OpIndex: 1, What: 'current modify index 13 != 12' }] }
  const fetch = (url: string | URL | Request): Promise<Response> =>
    Promise.resolve(
      (url as string).includes('/txn') ? Response.json(failed, { status: 409 }) : Response.json([entry]),
    )
  const fence = { token: 9_007_199_254_740_993n, scope: 's', election: 'billing' }
  await expect(consulGuard({ scope: 's', fetch }).write(fence, [])).rejects.toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    message: expect.stringContaining('nothing was written'),
  })
})

it('rejects a response from a server that is not Consul', async () => {
  const guard = consulGuard({
    datacenter: 'dc1',
    fetch: () => Promise.resolve(new Response('', { status: 404 })),
  })
  const write = guard.write({ token: 1n, scope: 'consul:dc1', election: 'billing' }, [])
  await expect(write).rejects.toMatchObject({ code: 'PROTOCOL_ERROR' })
})

it('never shows an invalid ACL token in an error', () => {
  expect(() => consulGuard({ token: 'secret\n' })).toThrow(
    expect.objectContaining({ code: 'INVALID_OPTIONS' }),
  )
  expect(() => consulGuard({ token: 'secret\n' })).not.toThrow(/secret/)
})

it.each(['http://agent:65536', 'http://user:secret@agent:8500', 'agent:8500', 'http://agent/v1'])(
  'refuses the address %s, and does not show it in the error',
  (url) => {
    expect(() => consulGuard({ url })).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
    expect(() => consulGuard({ url })).not.toThrow(/secret/)
  },
)

it.each([
  { verb: 'delete-tree', key: 'billing/' },
  { verb: 'delete', key: 'billing/.lock' },
] as const)('refuses %j, which would free the election', async (write) => {
  const { guard, sent } = guardWith()
  const fence = { token: 1n, scope: 'consul:dc1', election: 'billing' }
  await expect(guard.write(fence, [write])).rejects.toThrow("own key 'billing/.lock'")
  expect(sent).toEqual([])
})

it.each([
  [[{ verb: 'delete-tree', prefix: 'cache/' }]],
  [[{ verb: 'set', key: 'a', value: ['a', 'b'] }]],
  [[{ verb: 'set', key: 'a', value: undefined }]],
  [[{ verb: 'put', key: 'a', value: 'b' }]],
  [[{ verb: 'set', key: 'a', value: new Float64Array(2) }]],
  [[null]],
  [{ verb: 'delete', key: 'a' }],
])('refuses the writes %j, and sends nothing', async (writes) => {
  const { guard, sent } = guardWith()
  const fence = { token: 1n, scope: 'consul:dc1', election: 'billing' }
  await expect(guard.write(fence, writes as never)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
  expect(sent).toEqual([])
})

it('refuses a layout that does not exist', () => {
  expect(() => consulGuard({ layout: 'keys' as never })).toThrow("expected 'lock' or 'key'")
})

it("cancels the datacenter lookup when the write's signal aborts", async () => {
  const stop = new AbortController()
  const abort: typeof fetch = async (_url, request) => {
    stop.abort(new Error('too late'))
    request?.signal?.throwIfAborted()
    return new Promise(() => undefined)
  }
  const fence = { token: 1n, scope: 'consul:dc1', election: 'billing' }
  await expect(consulGuard({ fetch: abort }).write(fence, [], stop)).rejects.toThrow('too late')
})

it('leaves nothing on a signal that many writes share', async () => {
  const { signal } = new AbortController()
  const warn = vi.spyOn(process, 'emitWarning')
  onTestFinished(() => void vi.restoreAllMocks())
  const { guard } = guardWith()
  const fence = { token: 9_007_199_254_740_993n, scope: 'consul:dc1', election: 'billing' }
  await Promise.all(Array.from({ length: 30 }, () => guard.write(fence, [], { signal })))
  expect(getEventListeners(signal, 'abort')).toEqual([])
  expect(warn).not.toHaveBeenCalled()
})
