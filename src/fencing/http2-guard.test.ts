import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { connect, createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { fenceHeaders, httpGuard } from './index.ts'

const headersOf = (token: bigint) => fenceHeaders({ token, scope: 's', election: 'e' })

it('an HTTP/2 client that disconnects before it is admitted does not block the next leader', async () => {
  const guard = httpGuard({ store: { raise: () => Promise.resolve() }, drainMs: 200 })
  const server = createServer()
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const client = connect(url)
  client.request(headersOf(1n)).on('error', () => undefined)
  const [request, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse]
  client.destroy()
  await once(response, 'close')
  await guard.node(request, response)
  response.end()
  const refusal = () => guard.check(new Request(url, { headers: headersOf(2n) }))
  await expect.poll(refusal, { timeout: 20_000 }).toBeUndefined()
})
