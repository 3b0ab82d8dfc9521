import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { ConsulHttp } from './http.ts'
import { consulSettings } from './options.ts'

it('opens a new connection after a timeout, instead of trying the idle ones', async () => {
  // Each connection is silent after its first answer.
  const used = new Set<Socket>()
  const server = createServer(({ socket }, response) => {
    if (!used.has(socket)) response.end()
    used.add(socket)
  })
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const clock = manualClock()
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const http = new ConsulHttp(consulSettings({ address }), clock)
  onTestFinished(() => http.close().then(() => void server.close()))
  const send = () =>
    http.send({ method: 'GET', path: '/', query: {}, lane: 'work', timeoutMs: 1000, isIdempotent: true })
  await Promise.all([send(), send(), send()])

  const unanswered = send().catch(String)
  await once(server, 'request')
  await clock.advanceAsync(1000)
  expect(await unanswered).toContain('no answer within 1000 ms')
  expect(await send()).toMatchObject({ status: 200 })
})
