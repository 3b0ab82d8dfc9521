import { expect, it } from 'vitest'
import { ConsulRequests, LEADER } from './requests.ts'

it('treats HTTP 404 as a wrong address at first, and as an outage once the address has worked', async () => {
  const statuses = [404, 200, 404]
  const requests = new ConsulRequests({
    target: 'proxy',
    send: async () => ({ status: statuses.shift()!, index: undefined, text: '' }),
    pause: async () => undefined,
  })
  const ask = () => requests.get('/v1/session/list', LEADER, { timeoutMs: 1000 })
  await expect(ask()).rejects.toMatchObject({ code: 'PROTOCOL_ERROR' })
  await ask()
  await expect(ask()).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
})
