import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server, type ServerResponse } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { selfSigned } from '../../../test/servers/certificates.ts'
import { kindOf, messageOf } from '../../errors.ts'
import type { Credentials } from './access/access.ts'
import { fromKubeconfig } from './access/kubeconfig.ts'
import { refreshing } from './access/refreshing.ts'
import { ApiClient } from './api-client.ts'

it('credentials are renewed once, even if several requests were refused', async () => {
  let isRenewed!: () => void
  const renewed = new Promise<void>((resolve) => (isRenewed = resolve))
  const server = createServer((request, response) => {
    const isOld = request.headers.authorization === 'Bearer 1'
    const answer = () => response.writeHead(isOld ? 401 : 200).end('{}')
    // The second refusal arrives when the first request has new credentials already.
    if (isOld && request.url === '/second') void renewed.then(answer)
    else answer()
    if (!isOld) isRenewed()
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  let loads = 0
  const load = async () => {
    const value: Credentials = { authorization: `Bearer ${++loads}` }
    return { value, staleAtMs: Infinity, expiresAtMs: Infinity }
  }
  const client = new ApiClient({
    server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    namespace: 'default',
    authorities: () => undefined,
    skipVerification: false,
    credentials: refreshing(load, () => 0),
  })
  onTestFinished(async () => {
    await client.close()
    server.close()
  })
  const { signal } = new AbortController()
  await Promise.all(['/first', '/second'].map((path) => client.call({ method: 'GET', path, signal })))
  expect(loads).toBe(2)
})

it('reloads the CAs after it has rejected a certificate', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-authority-'))
  const files = selfSigned(folder, 'server')
  const [cert, key] = [readFileSync(files.cert, 'utf8'), readFileSync(files.key, 'utf8')]
  rmSync(folder, { recursive: true })
  const server = createSecureServer({ cert, key }, (_, response) => response.end('{}'))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  let authorities: string | undefined
  const client = new ApiClient({
    server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    namespace: 'default',
    skipVerification: false,
    credentials: async () => ({}),
    authorities: () => authorities,
    distrusted: async () => void (authorities = cert),
  })
  onTestFinished(async () => {
    await client.close()
    server.close()
  })
  const call = () => client.call({ method: 'GET', path: '/', signal: new AbortController().signal })
  await expect(call()).rejects.toThrow('certificate')
  await expect(call()).resolves.toEqual({})
})

describe.each([
  ['a token', true, '401: the API server gave no reason'],
  ["the server's certificate", false, 'certificate'],
])('after the refusal of %s', (_, skipsVerification, refusal) => {
  it.each([
    ['is damaged', (text: string) => `${text}: [`, 'cannot be read: '],
    ['is gone', () => undefined, 'cannot be read: it no longer exists'],
    ['names a missing file', (text: string) => text.replace('token:', 'tokenFile:'), 'as tokenFile'],
    ['names another server', (text: string) => text.replace('.0.1:', '.0.2:'), 'now has another server'],
  ])('the error says that the kubeconfig %s, until it is repaired', async (_how, change, reason) => {
    const folder = mkdtempSync(join(tmpdir(), 'mandate-reload-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const files = selfSigned(folder, 'server')
    const tls = { cert: readFileSync(files.cert), key: readFileSync(files.key) }
    const server = createSecureServer(tls, (_request, response) => response.writeHead(401).end())
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`
    const path = join(folder, 'config')
    const text = `
current-context: here
contexts: [{ name: here, context: { cluster: home, user: me } }]
clusters: [{ name: home, cluster: { server: '${url}', insecure-skip-tls-verify: ${skipsVerification} } }]
users: [{ name: me, user: { token: old } }]
`
    writeFileSync(path, text)
    const access = await fromKubeconfig({ env: { KUBECONFIG: path }, nowMs: () => 0, wallMs: () => 0 })
    const client = new ApiClient(access!)
    onTestFinished(async () => {
      await client.close()
      server.close()
    })
    const { signal } = new AbortController()
    const failure = () => client.call({ method: 'GET', path: '/', signal }).catch((error: unknown) => error)
    const plain = await failure()
    expect(messageOf(plain)).toContain(refusal)

    const changed = change(text)
    if (changed === undefined) rmSync(path)
    else writeFileSync(path, changed)
    const explained = await failure()
    expect(messageOf(explained)).toContain(`${messageOf(plain)}. The earlier settings are still in use`)
    expect(messageOf(explained)).toContain(reason)
    expect(kindOf(explained)).toBe(kindOf(plain))

    writeFileSync(path, text)
    expect(messageOf(await failure())).toBe(messageOf(plain))
  })
})

async function clientOf(server: Server): Promise<ApiClient> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const client = new ApiClient({
    server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    namespace: 'default',
    skipVerification: false,
    credentials: async () => ({}),
    authorities: () => undefined,
  })
  onTestFinished(async () => {
    await client.close()
    server.close()
  })
  return client
}

const get = (path: string) => ({ method: 'GET', path, signal: new AbortController().signal }) as const

it('sends 100 calls at once, although the server has answered none', async () => {
  const slow: ServerResponse[] = []
  const client = await clientOf(createServer((_, response) => slow.push(response)))
  const calls = Array.from({ length: 100 }, () => client.call(get('/')))
  await expect.poll(() => slow.length, { timeout: 20_000 }).toBe(100)
  for (const response of slow) response.end('{}')
  await Promise.all(calls)
})

it.for([
  { method: 'GET', resets: 1, sent: 2, status: 'fulfilled' },
  { method: 'GET', resets: 2, sent: 2, status: 'rejected' },
  { method: 'PUT', resets: 1, sent: 1, status: 'rejected' },
] as const)(
  'a $method that meets $resets closed connections is $status',
  async ({ method, resets, ...expected }) => {
    let sent = 0
    const client = await clientOf(
      createServer(({ url }, response) =>
        url === '/lease' && ++sent <= resets ? response.destroy() : response.end('{}'),
      ),
    )
    await client.call(get('/'))
    const [{ status }] = await Promise.allSettled([client.call({ ...get('/lease'), method })])
    expect({ sent, status }).toEqual(expected)
  },
)
