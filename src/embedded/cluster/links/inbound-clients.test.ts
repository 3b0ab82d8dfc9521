import { expect, it, vi } from 'vitest'
import type { Connection, Role } from '../../../seams/connector.ts'
import { InboundClients, type InboundClientsOptions } from './inbound-clients.ts'

it.each<readonly [named: Role, needed: Role, isServed: boolean]>([
  ['observer', 'candidate', false],
  ['observer', 'observer', true],
  ['candidate', 'candidate', true],
])('after a change of members, a client that greets as %s may act as %s: %s', (named, needed, isServed) => {
  const membership = { hasMovedPeers: false }
  const [clientMessage, garbage] = [vi.fn(), vi.fn()]
  const clients = new InboundClients({
    maxClients: 1,
    membership,
    welcome: vi.fn(),
    events: () => ({ clientMessage }),
    failures: { garbage },
    wire: { fromHolders: { decode: vi.fn() }, roleFor: () => needed },
  } as unknown as InboundClientsOptions<unknown, unknown>)
  const handOver = vi.fn<Connection['handOver']>()
  clients.accept({ identity: { role: 'peer' }, send: vi.fn(), handOver } as unknown as Connection, named)
  const send = () => handOver.mock.lastCall?.[0].frame({ type: 'message', payload: Buffer.alloc(0) })
  send()
  membership.hasMovedPeers = true
  send()
  expect(garbage).toHaveBeenCalledTimes(isServed ? 0 : 1)
  expect(clientMessage).toHaveBeenCalledTimes(isServed ? 2 : 1)
})
