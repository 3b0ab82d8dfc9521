import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { connect, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { memory, memorySpace } from '../backends/memory.ts'
import { createElection } from '../election/election.ts'
import { fileFenceStore } from './fence-store.ts'
import type { FenceStore } from './fence-store.ts'
import { fenceFromEnvironment, fenceOf } from './guard.ts'
import type { Fence } from './guard.ts'
import { fenceHeaders, httpGuard } from './http-guard.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'mandate-fence-'))
  file = join(folder, 'tokens.json')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const fence = (token: bigint, more: Partial<Fence> = {}): Fence => ({
  token,
  scope: 's',
  election: 'billing',
  ...more,
})
const requestOf = (from: Fence): Request =>
  new Request('http://service/', { method: 'POST', headers: fenceHeaders(from) })
const done = (): Promise<Response> => Promise.resolve(new Response('done'))

/** A promise that the test settles. */
function gate() {
  let open = (): void => undefined
  const opened = new Promise<void>((resolve) => (open = resolve))
  return { opened, open: () => open() }
}

async function statusOf(answer: Response | Promise<Response>): Promise<number> {
  return (await answer).status
}

describe('the HTTP guard', () => {
  it('refuses the write of a leader that was paused while another took over', async () => {
    const guard = httpGuard({ store: fileFenceStore(file) })
    const written: string[] = []
    const write = (who: string, from: Fence): Promise<Response> =>
      guard.around(requestOf(from), async () => {
        written.push(who)
        return new Response('done')
      })
    const space = memorySpace()
    const [a, b] = ['a', 'b'].map((id) =>
      createElection({ name: 'billing', backend: memory({ space }), candidate: { id } }),
    )
    try {
      const first = await a!.campaign()
      expect(await statusOf(write('a', fenceOf(first)))).toBe(200)
      // The first leader has checked its leadership, and is paused before it sends the request.
      expect(first.isValid()).toBe(true)
      const paused = gate()
      const late = paused.opened.then(() => write('a, late', fenceOf(first)))
      await first.resign()
      const second = await b!.campaign()
      expect(await statusOf(write('b', fenceOf(second)))).toBe(200)
      paused.open()
      const answer = await late
      expect(answer.status).toBe(412)
      expect(await answer.json()).toMatchObject({ code: 'LEADERSHIP_LOST' })
      expect(written).toEqual(['a', 'b'])
    } finally {
      await Promise.all([a!.close(), b!.close()])
    }
  })

  it('delays a new leader until requests of the old one are finished', async () => {
    const guard = httpGuard({ store: fileFenceStore(file) })
    const slow = gate()
    const order: string[] = []
    const old = guard.around(requestOf(fence(1n)), async () => {
      await slow.opened
      order.push('old')
      return new Response('done')
    })
    const fresh = guard.around(requestOf(fence(2n)), () => {
      order.push('new')
      return done()
    })
    // The new token is stored while the old request still runs. From then on no other request of the old leader is
    // accepted.
    await expect.poll(() => statusOf(guard.around(requestOf(fence(1n)), done))).toBe(412)
    expect(readFileSync(file, 'utf8')).toContain('"2"')
    expect(order).toEqual([])
    slow.open()
    await Promise.all([old, fresh])
    expect(order).toEqual(['old', 'new'])
  })

  it('stops waiting for an old request that is never answered', async () => {
    const guard = httpGuard({ store: fileFenceStore(file), drainMs: 20 })
    const slow = gate()
    const old = guard.around(requestOf(fence(1n)), () => slow.opened.then(done))
    await expect.poll(() => readFileSync(file, 'utf8')).toContain('"1"')
    expect(await statusOf(guard.around(requestOf(fence(2n)), done))).toBe(503)
    slow.open()
    await old
    expect(await statusOf(guard.around(requestOf(fence(2n)), done))).toBe(200)
  })

  it('refuses an old request if the store answered a newer one first', async () => {
    const late = gate()
    const store: FenceStore = { raise: ({ token }) => (token === 1n ? late.opened : Promise.resolve()) }
    const guard = httpGuard({ store })
    const old = guard.around(requestOf(fence(1n)), done)
    expect(await statusOf(guard.around(requestOf(fence(2n)), done))).toBe(200)
    late.open()
    expect(await statusOf(old)).toBe(412)
  })

  it('remembers the newest token across a restart', async () => {
    expect(await httpGuard({ store: fileFenceStore(file) }).check(requestOf(fence(7n)))).toBeUndefined()
    const again = httpGuard({ store: fileFenceStore(file) })
    expect((await again.check(requestOf(fence(6n))))?.status).toBe(412)
    expect(await again.check(requestOf(fence(7n)))).toBeUndefined()
    expect(await again.check(requestOf(fence(6n, { election: 'mail' })))).toBeUndefined()
  })

  it('never compares tokens of two scopes', async () => {
    const guard = httpGuard({ store: fileFenceStore(file) })
    await guard.check(requestOf(fence(7n)))
    for (const token of [6n, 8n]) {
      const answer = await guard.check(requestOf(fence(token, { scope: 'another' })))
      expect(answer?.status).toBe(412)
      expect(await answer?.json()).toMatchObject({ code: 'CLUSTER_MISMATCH' })
    }
  })

  it('never treats a damaged file as empty', async () => {
    for (const text of ['', '{}', '{"format":"mandate-fence-1","marks":{"billing":{"scope":"s"}}}']) {
      writeFileSync(file, text)
      await expect(fileFenceStore(file).raise(fence(1n))).rejects.toMatchObject({ code: 'DATA_CORRUPT' })
    }
  })

  it('stores the tokens of simultaneous requests one after the other', async () => {
    const store = fileFenceStore(file)
    const results = await Promise.allSettled([3n, 1n, 2n, 5n, 4n].map((token) => store.raise(fence(token))))
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ marks: { billing: { token: '5' } } })
    expect(results[3]?.status).toBe('fulfilled')
  })

  it.each([
    ['no token', {}, 428],
    ['a token that is not a number', { ...fenceHeaders(fence(1n)), 'mandate-token': 'one' }, 400],
    ['zero', { ...fenceHeaders(fence(1n)), 'mandate-token': '0' }, 400],
    ['a broken scope', { ...fenceHeaders(fence(1n)), 'mandate-token-scope': '%' }, 400],
  ])('refuses a request with %s', async (_, headers, status) => {
    const guard = httpGuard({ store: fileFenceStore(file) })
    const answer = await guard.check(new Request('http://service/', { headers }))
    expect(answer?.status).toBe(status)
  })

  it('protects a node:http server, even with election names that are invalid in headers', async () => {
    const guard = httpGuard({ store: fileFenceStore(file) })
    const seen: Fence[] = []
    const server = createServer((request, response) => {
      void guard.node(request, response).then((entered) => {
        if (entered === undefined) return
        seen.push(entered)
        response.end('done')
      })
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
    const send = (from: Fence) => fetch(url, { method: 'POST', headers: fenceHeaders(from) })
    try {
      const named = { election: 'bürö/éins', scope: 'ü' }
      expect((await send(fence(2n, named))).status).toBe(200)
      expect((await send(fence(1n, named))).status).toBe(412)
      expect((await send(fence(3n, named))).status).toBe(200)
      expect(seen).toEqual([fence(2n, named), fence(3n, named)])
      expect((await fetch(url)).status).toBe(428)
    } finally {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    }
  })

  it.each(['before', 'after'])(
    'waits for a handler whose client disconnected %s the request was admitted',
    async (when) => {
      const guard = httpGuard({ store: fileFenceStore(file) })
      const server = createServer().listen(0, '127.0.0.1')
      await once(server, 'listening')
      const leader = new AbortController()
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
      fetch(url, { headers: fenceHeaders(fence(1n)), signal: leader.signal }).catch(() => undefined)
      const [request, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse]
      if (when === 'after') await guard.node(request, response)
      leader.abort()
      await once(response, 'close')
      if (when === 'before') await guard.node(request, response)
      const writes: string[] = []
      const newer = guard.around(requestOf(fence(2n)), () => (writes.push('new'), done()))
      await pause(200)
      writes.push('old')
      response.end()
      expect(await statusOf(newer)).toBe(200)
      expect(writes).toEqual(['old', 'new'])
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  )

  it.each([
    ['its request', 1000],
    ['the answer', 0],
  ])('admits a newer token although an older client is frozen in the middle of %s', async (_, length) => {
    const guard = httpGuard({ store: fileFenceStore(file), drainMs: 400 })
    const server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined)
    const headers = Object.entries({ ...fenceHeaders(fence(1n)), host: 'service', 'content-length': length })
    client.write(`POST / HTTP/1.1\r\n${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`)
    const [request, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse]
    await guard.node(request, response)
    request.resume().once('close', () => response.end(Buffer.alloc(32 * 2 ** 20)))
    await expect.poll(() => statusOf(guard.around(requestOf(fence(2n)), done)), { timeout: 30_000 }).toBe(200)
    client.destroy()
    await once(server.close(), 'close')
  })

  it('does not abort a request whose handler has not read its large body yet', async () => {
    const guard = httpGuard({ store: fileFenceStore(file), drainMs: 100 })
    const server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
    const answer = fetch(url, { method: 'POST', headers: fenceHeaders(fence(1n)), body: 'x'.repeat(2 ** 22) })
    const [request, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse]
    await guard.node(request, response)
    await expect.poll(() => request.readableLength, { timeout: 30_000 }).toBeGreaterThan(0)
    for (const _ of [1, 2, 3]) expect(await statusOf(guard.around(requestOf(fence(2n)), done))).toBe(503)
    request.resume().once('end', () => response.end())
    expect(await statusOf(answer)).toBe(200)
    server.closeAllConnections()
    await once(server.close(), 'close')
  })
})

describe('the HTTP guard of one election', () => {
  it("refuses another election's leader, and stores nothing for it", async () => {
    const guard = httpGuard({ store: fileFenceStore(file), election: 'billing' })
    expect(await statusOf(guard.around(requestOf(fence(9n, { election: 'reports' })), done))).toBe(403)
    expect(await statusOf(guard.around(requestOf(fence(1n)), done))).toBe(200)
    expect(readFileSync(file, 'utf8')).not.toContain('reports')
  })
})

describe('a fence', () => {
  it('can be read from the variables of `mandate run`', () => {
    const environment = { MANDATE_ELECTION: 'billing', MANDATE_TOKEN: '12', MANDATE_TOKEN_SCOPE: 's' }
    expect(fenceFromEnvironment(environment)).toEqual(fence(12n))
    expect(() => fenceFromEnvironment({})).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
  })
})

it('accepts a lower token of a new scope if the store does, after the requests of the old one', async () => {
  const guard = httpGuard({ store: { raise: () => Promise.resolve() }, drainMs: 1 })
  const [begun, ended] = [gate(), gate()]
  const old = guard.around(requestOf(fence(9n)), () => (begun.open(), ended.opened.then(done)))
  await begun.opened
  const next = (): Promise<number> => statusOf(guard.around(requestOf(fence(2n, { scope: 'new' })), done))
  expect(await next()).toBe(503)
  ended.open()
  await old
  expect(await next()).toBe(200)
  expect(await statusOf(guard.around(requestOf(fence(1n, { scope: 'new' })), done))).toBe(412)
})

it('refuses a request of the old scope if the store answered one of the new scope first', async () => {
  const late = gate()
  const guard = httpGuard({
    store: { raise: ({ scope }) => (scope === 's' ? late.opened : Promise.resolve()) },
  })
  const old = guard.around(requestOf(fence(5n)), done)
  expect(await statusOf(guard.around(requestOf(fence(2n, { scope: 'new' })), done))).toBe(200)
  late.open()
  expect(await statusOf(old)).toBe(412)
})

it('treats false from a store as a refusal', async () => {
  const guard = httpGuard({ store: { raise: () => Promise.resolve(false as never) } })
  expect((await guard.around(requestOf(fence(4n)), done)).status).toBe(412)
})

it('as a middleware, calls next only for an accepted request', async () => {
  const { node } = httpGuard({ store: fileFenceStore(file) })
  const server = createServer((request, response) => void node(request, response, () => response.end('done')))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  try {
    expect(await (await fetch(url, { headers: fenceHeaders(fence(2n)) })).text()).toBe('done')
    expect((await fetch(url, { headers: fenceHeaders(fence(1n)) })).status).toBe(412)
  } finally {
    server.closeAllConnections()
    await once(server.close(), 'close')
  }
})

it('check() refuses a node:http request, and advises guard.node()', async () => {
  const guard = httpGuard({ store: fileFenceStore(file) })
  await expect(guard.check({ headers: fenceHeaders(fence(1n)) } as never)).rejects.toThrow('guard.node()')
})
