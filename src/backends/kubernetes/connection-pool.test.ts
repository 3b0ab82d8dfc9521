import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createSecureServer, type Http2Session } from 'node:http2'
import { createServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { selfSigned } from '../../../test/servers/certificates.ts'
import { ApiClient } from './api-client.ts'

const PATIENT = { timeout: 20_000 }
let keys: { readonly cert: string; readonly key: string }
beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-pool-'))
  const { cert, key } = selfSigned(folder, 'server')
  keys = { cert: readFileSync(cert, 'utf8'), key: readFileSync(key, 'utf8') }
  rmSync(folder, { recursive: true })
})

/** If `maxConcurrentStreams` is 0, the server does not offer HTTP/2. */
async function start(maxConcurrentStreams: number) {
  const watches: Writable[] = []
  const handle = (request: Readable & { url?: string | undefined }, response: Writable): void => {
    if (request.url === '/echo') request.pipe(response)
    if (request.url !== '/watch') return
    watches.push(response)
    response.write('first ')
  }
  const server =
    maxConcurrentStreams === 0
      ? createServer(keys, handle)
      : createSecureServer({ ...keys, allowHTTP1: true, settings: { maxConcurrentStreams } }, handle)
  const sockets: Socket[] = []
  const sessions: Http2Session[] = []
  server.on('secureConnection', (socket: Socket) => sockets.push(socket))
  server.on('session', (session: Http2Session) => sessions.push(session))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const client = new ApiClient({
    server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    namespace: 'default',
    skipVerification: false,
    credentials: async () => ({}),
    authorities: () => keys.cert,
  })
  onTestFinished(async () => {
    await client.close()
    server.close()
  })
  const request = (path: string, signal = new AbortController().signal) =>
    ({ method: 'GET', path, signal }) as const
  return {
    client,
    sockets,
    sessions,
    watches,
    request,
    watch: (count: number) =>
      Promise.all(Array.from({ length: count }, () => client.stream(request('/watch')))),
    echo: () => client.call({ ...request('/echo'), method: 'PUT', body: { holder: 'ä' } }),
    openSockets: () => sockets.filter(({ destroyed }) => !destroyed).length,
  }
}

it.each([
  { streams: 250, watches: 200, connections: 10 },
  { streams: 2, watches: 12, connections: 11 },
  { streams: 0, watches: 12, connections: 14 },
])(
  '$watches watches and a write need $connections connections if the server allows $streams streams',
  async ({ streams, watches, connections }) => {
    const { client, watch, echo, sockets, openSockets } = await start(streams)
    await watch(watches)
    expect(await echo()).toEqual({ holder: 'ä' })
    expect(sockets.length).toBeLessThanOrEqual(connections)
    await client.close()
    await expect.poll(openSockets, PATIENT).toBe(0)
  },
)

it('after a timeout, a shared connection finishes its requests but gets no new ones', async () => {
  const { client, watch, watches, request, echo, openSockets } = await start(100)
  const answers = await watch(10)
  await expect(client.call(request('/hang', AbortSignal.timeout(10)))).rejects.toThrow('no answer in time')
  await echo()
  for (const each of watches) each.end('last')
  for (const { body } of answers) expect(await text(body)).toBe('first last')
  await expect.poll(openSockets, PATIENT).toBe(1)
})

it('a request fails when its shared connection breaks', async () => {
  const { client, watch, request, echo, sessions } = await start(100)
  await watch(9)
  for (const session of sessions) session.once('stream', () => session.destroy())
  await expect(client.call(request('/hang'))).rejects.toMatchObject({ name: 'ApiFailure', status: 0 })
  expect(await echo()).toEqual({ holder: 'ä' })
})

it('a signal ends a watch on a shared connection', async () => {
  const { client, watch, request } = await start(100)
  await watch(8)
  const stop = new AbortController()
  const { body } = await client.stream(request('/watch', stop.signal))
  stop.abort()
  await expect(text(body)).rejects.toThrow('aborted')
})

it('a request that races with a GOAWAY is sent again', async () => {
  const { watch, echo, sessions } = await start(100)
  await watch(9)
  for (const session of sessions) session.goaway()
  expect(await echo()).toEqual({ holder: 'ä' })
})

it('an answer that is cut off on a shared connection is a failure', async () => {
  const { client, watch, watches, request, echo, sessions } = await start(100)
  await watch(9)
  const failed = client.call(request('/watch')).catch((error: unknown) => error)
  await expect.poll(() => watches, PATIENT).toHaveLength(10)
  // The first part of the answer arrives before this one.
  await echo()
  for (const session of sessions) session.destroy()
  expect(await failed).toMatchObject({ name: 'ApiFailure', status: 0 })
})
