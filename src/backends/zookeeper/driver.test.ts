/**
 * Tests servers that vanish during a request, and unusable certificates. Each must fail in bounded time and leave
 * nothing open.
 */
import { once } from 'node:events'
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { ZooKeeperClient } from '../../clients/zookeeper/client.ts'
import { JuteWriter } from '../../clients/zookeeper/jute.ts'
import type { Stat } from '../../clients/zookeeper/records.ts'
import { zookeeperGuard } from '../../fencing/index.ts'
import { zookeeper, type ZooKeeperOptions } from '../zookeeper.ts'

let server: Server
let address = ''
const sockets: Socket[] = []

/** The server grants every session, and then sends nothing more. */
beforeEach(async () => {
  server = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined))
    const granted = new JuteWriter().int(0).int(1000).long(7n).buffer(Buffer.alloc(16))
    socket.once('data', () => socket.write(granted.frame()))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  address = `127.0.0.1:${(server.address() as AddressInfo).port}`
})

afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy()
  await new Promise((resolve) => server.close(resolve))
})

const backendOn = (options: Partial<ZooKeeperOptions> = {}) =>
  zookeeper({
    servers: [address],
    sessionMs: 1000,
    connectMs: 300,
    onBackgroundFailure: () => undefined,
    ...options,
  })

it('servers that fall silent after granting a session cause an error', async () => {
  const backend = backendOn()
  await expect(backend.share({ candidateId: 'a' }, {})).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  await expect(backend.shareObserver({})).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  await backend.close()
})

it('servers that fall silent do not block a guard', async () => {
  const guard = zookeeperGuard({ servers: [address], sessionMs: 200 })
  // The server grants the session, and then goes away for good.
  server.once('connection', () => setTimeout(() => sockets.forEach((socket) => socket.destroy()), 100))
  server.once('connection', () => server.close())
  const fence = { token: 1n, scope: 's', election: 'e' }
  await expect(guard.write(fence, [])).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  await guard.close()
})

it('a memo shows the last tick, although the server that answers lags behind', async () => {
  let memo = 'older tick'
  const sync = vi
    .spyOn(ZooKeeperClient.prototype, 'sync')
    .mockImplementation(async () => void (memo = 'last tick'))
  const getData = vi
    .spyOn(ZooKeeperClient.prototype, 'getData')
    .mockImplementation(async () => ({ data: Buffer.from(memo), stat: { version: 1 } as Stat }))
  onTestFinished(() => [sync, getData].forEach((spy) => spy.mockRestore()))
  const backend = backendOn()
  onTestFinished(() => backend.close())
  expect(await backend.memo?.read('job', { signal: new AbortController().signal })).toBe('last tick')
})

it('an unreadable certificate causes an error with its reason, and the backend closes', async () => {
  const tls = {}
  const backend = backendOn({ tls })
  // Assign them after the options were checked, as a certificate rotation would.
  Object.assign(tls, { cert: '-----BEGIN, and no more', key: '-----BEGIN, and no more' })
  const error: unknown = await backend.share({ candidateId: 'a' }, {}).catch((reason: unknown) => reason)
  expect(error).toMatchObject({ code: 'BACKEND_UNAVAILABLE', message: expect.stringMatching(/PEM/) })
  await backend.close()
})
