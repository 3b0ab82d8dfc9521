import { expect, it } from 'vitest'
import type { Clock } from '../../../seams/clock.ts'
import { GatewayTimeout } from './gateway-timeout.ts'

it.each([
  [100, 5],
  [160, 3],
  [3000, 3],
])('with turns of %i ms, leaves a silent gateway in turn %i', (turnMs, expected) => {
  let now = 0
  const timeout = new GatewayTimeout({ clock: { monotonicMs: () => now } as Clock, heartbeatMs: 100 })
  const changes: number[] = []
  for (let turn = 1; turn <= 6; turn++) {
    now += turnMs
    timeout.check(() => changes.push(turn) > 0)
  }
  expect(changes[0]).toBe(expected)
})
