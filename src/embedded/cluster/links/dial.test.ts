import { expect, it, vi } from 'vitest'
import type { Connector } from '../../../seams/connector.ts'
import { dial } from './dial.ts'
import { clientHello } from './handshake.ts'

it.each([
  ['a silent machine after 1 s', { isAccepted: false, busyMs: 5000, turnMs: 0 }, 1000],
  ['a silent process after 1 s', { isAccepted: true, busyMs: 0, turnMs: 0 }, 1000],
  ['a process that may be busy later', { isAccepted: true, busyMs: 5000, turnMs: 0 }, 5000],
  ['after eight turns of its own busy process', { isAccepted: true, busyMs: 0, turnMs: 1500 }, 12_000],
])('gives up %s', (_, { isAccepted, busyMs, turnMs }, expectedMs) => {
  const timers = new Map<() => void, number>()
  const setTimer = (ms: number, fire: () => void) => {
    timers.set(fire, ms)
    return { cancel: () => void timers.delete(fire) }
  }
  const connector: Connector = {
    listen: vi.fn(),
    dial: (_address, _bytes, outcome) => {
      outcome.connecting()
      if (isAccepted) outcome.accepted?.()
      return { cancel: vi.fn() }
    },
  }
  const failed = vi.fn()
  const hello = clientHello(null, 'raft', 'observer')
  dial(
    { address: 'a:1', hello, connector, clock: { setTimer }, maxQueuedBytes: 1, busyMs },
    { failed, welcomed: vi.fn() },
  )
  let waitedMs = 0
  for (const [fire, ms] of timers) {
    waitedMs += Math.max(ms, turnMs)
    fire()
  }
  expect(failed).toHaveBeenCalledOnce()
  expect(waitedMs).toBe(expectedMs)
})
