import { expect, it, vi } from 'vitest'
import type { Connector } from '../../../seams/connector.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { askReplica } from './ask-replica.ts'

it('gives a distant replica a second for each round trip', async () => {
  const clock = manualClock()
  const connection = { handOver: vi.fn(), send: vi.fn(), destroy: vi.fn() }
  const connector: Connector = {
    listen: vi.fn(),
    dial: (_address, _bytes, outcome) => {
      clock.setTimer(600, () => outcome.accepted?.())
      clock.setTimer(1200, () => outcome.connected(connection as never))
      return { cancel: vi.fn() }
    },
  }
  const answered = vi.fn()
  void askReplica('a:1', { connector, clock, request: { proposal: null, bootstrap: false } }).then(answered)
  await clock.advanceAsync(2100)
  expect(answered).not.toHaveBeenCalled()
  await clock.advanceAsync(200)
  expect(answered).toHaveBeenCalledWith({ is: 'silent', reason: 'no answer within 1000 ms' })
})
