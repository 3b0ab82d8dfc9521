import { expect, it } from 'vitest'
import { apply, createRegistry } from '../../protocols/registry/registry.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { SessionGateway } from './session-gateway.ts'

it('a session that changes its gateway gets its state only after a linearizable read', () => {
  const registry = createRegistry({ tokenBase: 0n })
  const reported: string[] = []
  const configuration = { term: 0, index: 0, voters: ['a', 'b', 'c'] }
  let finishRead!: (ok: boolean) => void
  const gateway = new SessionGateway(
    registry,
    { self: 'a', cluster: 'cluster', clock: manualClock() },
    {
      members: { configuration, areNamed: false },
      others: { fromHolder: () => undefined, detached: () => undefined },
      arbiter: () => null,
      sendToLeader: () => undefined,
      keepalive: () => undefined,
      read: (done) => (finishRead = done),
    },
  )
  const request = { session: 's', id: 's', leaseMs: 1_000, host: null }
  const link = { host: null, send: ({ type }: { readonly type: string }) => void reported.push(type) }
  gateway.fromHolder(link, { type: 'open', request, reattach: true })
  expect(reported).toEqual([])
  // The gateway lagged behind: the log says that the session is open.
  for (const event of apply(registry, 1, { type: 'open', ...request })) gateway.applied(event)
  finishRead(true)
  expect(reported).toEqual(['opened'])
})
