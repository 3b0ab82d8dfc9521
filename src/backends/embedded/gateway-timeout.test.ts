import { expect, it } from 'vitest'
import type { Clock } from '../../seams/clock.ts'
import { GatewayTimeout } from './gateway-timeout.ts'

it.each([100, 1000, 3000])('leaves a gateway at the fifth keepalive, if each turn takes %i ms', (turnMs) => {
  let now = 0
  const timeout = new GatewayTimeout({ clock: { monotonicMs: () => now } as Clock, heartbeatMs: 100 })
  const changes: number[] = []
  for (let turn = 1; turn <= 6; turn++) {
    now += turnMs
    timeout.check(() => changes.push(turn) > 0)
  }
  expect(changes).toEqual([5])
})
