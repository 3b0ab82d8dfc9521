import { expect, it, vi } from 'vitest'
import type { Connector } from '../../../seams/connector.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { PeerListener } from './listener.ts'

it('drops a connection whose TLS handshake ends after close()', async () => {
  const listen = vi.fn<Connector['listen']>(async (address) => ({ address, close: async () => undefined }))
  const listener = new PeerListener({ listen: 'a:1', connector: { listen }, clock: manualClock() } as never)
  await listener.start()
  await listener.close()
  const connection = { destroy: vi.fn(), handOver: vi.fn() }
  listen.mock.calls[0]?.[1].accepted(connection as never)
  expect(connection.destroy).toHaveBeenCalled()
})
