import { expect, it } from 'vitest'
import { encode64, type ConsulApi } from '../../clients/consul/api.ts'
import { encodeLockValue } from '../../clients/consul/lock-value.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { LeftServerWait } from './departed-server.ts'

it.each([
  { when: 'the timer has vanished early', agoMs: 1000, timers: [], leftMs: 10_000 },
  { when: 'its clock is ahead', agoMs: 60_000, timers: [{}], leftMs: 10_000 },
  { when: 'the timer has expired', agoMs: 60_000, timers: [], leftMs: 0 },
])('a later campaign waits $leftMs ms if $when', async ({ agoMs, timers, leftMs }) => {
  const clock = manualClock()
  const api = { servers: async () => ['b:8300'], sessions: async () => timers } as unknown as ConsulApi
  const server = { oneOf: ['a:8300'], ttlMs: 10_000, timer: 't', timerAtMs: clock.wallMs() - agoMs }
  const value64 = encode64(encodeLockValue({ id: 'a', metadata: {}, session: 's', index: null, server }))
  const entry = { key: 'job', flags: 0n, value64, session: undefined, modifyIndex: 7n }
  expect(await new LeftServerWait(api, clock).leftMs(entry, { timeoutMs: 1000 })).toBe(leftMs)
})
