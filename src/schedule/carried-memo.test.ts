import { expect, it } from 'vitest'
import type { Backend, ObserveEvents } from '../contract/backend.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { CarriedMemo } from './carried-memo.ts'
import { readTicks, tickState } from './ticks.ts'

it("does not rerun a tick that an earlier leader may have begun before this replica's first contact", async () => {
  const clock = manualClock()
  let on!: ObserveEvents
  const observe = (_election: string, events: ObserveEvents) => {
    on = events
    on.unknown(new Error('no contact yet'))
    return { close: () => undefined }
  }
  const backend = {
    env: { clock },
    capabilities: { limits: { metadataBytes: 4096 } },
    shareObserver: () => Promise.resolve({ observer: { observe }, leave: () => Promise.resolve() }),
  } as unknown as Backend
  const startedMs = clock.wallMs()
  const memo = new CarriedMemo(backend, 'jobs')
  await memo.read()
  await clock.advanceAsync(60_000)
  on.vacant()
  const ticks = readTicks(await memo.read())
  const stateAt = (tick: number) =>
    tickState(ticks, 'report', tick, { token: '2', wallMs: clock.wallMs(), repeats: false })
  expect(stateAt(startedMs + 30_000)).toBe('over')
  expect(stateAt(startedMs - 1000)).toBe('due')
  expect(stateAt(clock.wallMs() + 10_000)).toBe('due')
})
