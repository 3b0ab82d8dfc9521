import { expect, test } from 'vitest'
import { createAcceptor, stepAcceptor } from './acceptor.ts'
import type { AcceptorRecord } from '../types.ts'

test('ballots grow more slowly than a clock in microseconds, even with ten restarts a second', () => {
  const from = { session: 's', via: 'a', host: null }
  const candidate = { id: 's', leaseMs: 1000, exclusivity: 'time', priority: 0 } as const
  const bounds = { maxClockDrift: 0.001, tickMs: 1 }
  let recovered: AcceptorRecord = { ceiling: 0, longestLeaseMs: 0 }
  for (let life = 1; life <= 10; life += 1) {
    const start = {
      self: 'a',
      incarnation: life,
      bounds,
      heartbeatMs: 100,
      leaseMs: 1000,
      startedAt: 0,
      recovered,
    }
    const acceptor = createAcceptor(start)
    const request = {
      type: 'prepare',
      instance: 'e:job',
      ballot: recovered.ceiling + 1,
      ...candidate,
    } as const
    for (const effect of stepAcceptor(acceptor, { type: 'request', from, request }, 5000))
      if (effect.type === 'persist') recovered = effect.record
  }
  expect(recovered.ceiling).toBeGreaterThan(10)
  expect(recovered.ceiling).toBeLessThan(1_000_000)
})
