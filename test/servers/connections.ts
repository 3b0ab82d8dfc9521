/** One table for the way in which every backend and guard connects. All of its connections use TLS, to an IP address. */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, rmSync } from 'node:fs'
import { setGlobalProxyFromEnv } from 'node:http'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { join } from 'node:path'
import { createServer as createTlsServer } from 'node:tls'
import { afterAll, beforeAll, describe, expect, it, vi, type TestContext } from 'vitest'
import type { Backend } from '../../src/contract/backend.ts'
import type { TlsFiles } from '../../src/embedded/cluster/tcp/credentials.ts'
import { fenceOf, type Fence } from '../../src/fencing/index.ts'
import { createElection } from '../../src/index.ts'
import { Authority } from '../integration/authority.ts'
import { giveAway, newFolder } from './lone-server.ts'
import { FaultProxy } from './proxy.ts'

/** Where a client connects, and whom it trusts. */
interface Target {
  readonly address: string
  readonly caFile: string
  readonly tls: { readonly ca: string; readonly servername: string | undefined }
  readonly atEnd: (cleanUp: () => unknown) => void
}

/** Makes a client, and resolves with a function that writes to the store. */
type Connect = (target: Target) => Write | Promise<Write>
type Write = (signal: AbortSignal) => Promise<unknown>

export interface Store {
  /** Starts the store with this certificate, and resolves with its address. */
  readonly start: (files: TlsFiles, atEnd: Target['atEnd']) => Promise<string>
  readonly clients: Readonly<Record<string, Connect>>
  /** A database's URL has no key for it, so the server's name is always its host. */
  readonly takesServerName?: boolean
}

/** Addresses for documentation (RFC 5737). They are only names in a certificate, and nothing connects to them. */
const [OWN_NAME, OTHER_NAME] = ['192.0.2.1', '192.0.2.2']

export function testConnections({ start, clients, takesServerName = false }: Store): void {
  const started = new AsyncDisposableStack()
  const folder = started.adopt(newFolder('connections'), (path) => rmSync(path, { recursive: true }))
  const files = new Authority(join(folder, 'ca')).issue('store', { host: `IP:127.0.0.1,IP:${OWN_NAME}` })
  let address: string
  let proxied = 0

  beforeAll(async () => {
    giveAway(folder)
    address = await start(files, (cleanUp) => started.defer(async () => void (await cleanUp())))
    // Like most proxies for the internet, this one leads to no internal host.
    const proxy = started.use(createServer((socket) => (proxied++, socket.destroy())))
    const url = `http://${await listen(proxy)}`
    const variables = { HTTP_PROXY: url, HTTPS_PROXY: url, http_proxy: url, https_proxy: url }
    for (const [name, value] of Object.entries({ ...variables, NO_PROXY: '', no_proxy: '' }))
      vi.stubEnv(name, value)
    started.defer(setGlobalProxyFromEnv(variables))
  })
  afterAll(() => started.disposeAsync())

  function targetOf({ address }: FaultProxy, atEnd: Target['atEnd'], servername?: string): Target {
    return {
      address,
      caFile: files.caFile,
      tls: { ca: readFileSync(files.caFile, 'utf8'), servername },
      atEnd,
    }
  }

  describe.concurrent.for(Object.entries(clients))('%s', ([name, connectTo]) => {
    async function open({ onTestFinished }: TestContext, servername?: string) {
      const atEnd: Target['atEnd'] = (cleanUp) => onTestFinished(async () => void (await cleanUp()))
      const network = await FaultProxy.to(address)
      atEnd(() => network.close())
      const write = await connectTo(targetOf(network, atEnd, servername))
      return { network, write: (limitMs = 30_000) => write(AbortSignal.timeout(limitMs)) }
    }

    it('connects directly, although proxy variables are set', async (context) => {
      await (await open(context)).write()
      expect(proxied).toBe(0)
    })

    it('leaves connections that have fallen silent', async (context) => {
      const { network, write } = await open(context)
      await Promise.all([write(), write(), write()])
      network.silenceOpen()
      await vi.waitFor(() => write(6000), 60_000)
    })

    if (/^(a URL|the backend)$/.test(name))
      it('leaves no connection open if it is closed at any point of its start', async (context) => {
        const network = await FaultProxy.to(address)
        context.onTestFinished(() => network.close())
        // The delay keeps the request in flight while the backend closes.
        network.delay(2)
        for (let pieces = 1, hasWritten = false; !hasWritten; pieces++) {
          await using ending = new AsyncDisposableStack()
          const write = await connectTo(
            targetOf(network, (end) => ending.defer(async () => void (await end()))),
          )
          const stop = new AbortController()
          let sent = 0
          network.blackHoleFrom(() => (++sent === pieces && stop.abort(), false))
          hasWritten = await write(stop.signal).then(
            () => true,
            (error: unknown) => (stop.signal.aborted ? false : Promise.reject(error)),
          )
        }
        await vi.waitFor(() => expect(network.connections).toBe(0), 60_000)
      })

    if (!takesServerName) return
    it("checks the certificate against an IP address that is given as the server's name", async (context) => {
      await (await open(context, OWN_NAME)).write()
      const { write } = await open(context, OTHER_NAME)
      await expect(write()).rejects.toThrow(/192\.0\.2\.2 is not in the cert's list/)
    })
  })
}

/** A backend writes by winning an election of its own. */
export const asBackend =
  (open: (target: Target) => Backend | Promise<Backend>): Connect =>
  async (target) => {
    const backend = await open(target)
    target.atEnd(() => backend.close())
    return async (signal) => {
      const election = createElection({ name: randomUUID(), backend, logger: false })
      target.atEnd(() => election.close())
      await (await election.campaign({ signal })).resign()
    }
  }

/** A guard writes for a leader whose own connection is not disturbed. */
export const asGuard =
  (
    leader: () => Backend,
    open: (target: Target) => (fence: Fence, signal: AbortSignal) => Promise<unknown>,
  ): Connect =>
  async (target) => {
    const backend = leader()
    target.atEnd(() => backend.close())
    const fence = fenceOf(await createElection({ name: randomUUID(), backend, logger: false }).campaign())
    const write = open(target)
    return (signal) => write(fence, signal)
  }

/** Ends TLS in front of a plain server, as a load balancer does. It prefers HTTP/2 if `protocols` lists it first. */
export function behindTls(
  plain: string,
  { certFile, keyFile }: TlsFiles,
  atEnd: Target['atEnd'],
  protocols = ['http/1.1'],
): Promise<string> {
  const sockets = new Set<Socket>()
  const options = { cert: readFileSync(certFile), key: readFileSync(keyFile), ALPNProtocols: protocols }
  const server = createTlsServer(options, (front) => {
    const back = connect(Number(plain.split(':')[1]), '127.0.0.1')
    for (const socket of [front, back])
      sockets.add(
        socket.on('error', () => undefined).on('close', () => [front, back].map((end) => end.destroy())),
      )
    front.pipe(back).pipe(front)
  })
  atEnd(() => [server.close(), ...sockets.values().map((socket) => socket.destroy())])
  return listen(server)
}

async function listen(server: ReturnType<typeof createServer>): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}
