import { expect, it, onTestFinished, vi } from 'vitest'
import { createElection } from '../../index.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { defineRecordStore } from './define-record-store.ts'
import type { RecordStoreOptions } from './define-record-store.ts'

const store = { scope: 'memory', read: () => Promise.resolve(null), write: () => Promise.resolve(null) }

it.each<readonly [object, string]>([
  [{ leaseMs: 999 }, 'leaseMs is 999; this backend takes 1000 to'],
  [{ pollMs: 0 }, 'pollMs is 0'],
  [{ maxClockDrift: 10 }, 'clock drift 10'],
  [{ lease: 5000 }, 'no such option; the options are leaseMs,'],
])('refuses %o at once', (options, message) => {
  expect(() => defineRecordStore(store, options as RecordStoreOptions)).toThrow(message)
})

it('reports a silent store as BACKEND_UNAVAILABLE', async () => {
  const clock = manualClock()
  const onBackgroundFailure = vi.fn<NonNullable<RecordStoreOptions['onBackgroundFailure']>>()
  const backend = defineRecordStore(
    { ...store, read: () => new Promise<null>(() => undefined) },
    { clock, onBackgroundFailure },
  )
  const ticks = setInterval(() => clock.advance(100), 1)
  onTestFinished(() => backend.close().finally(() => clearInterval(ticks)))
  void createElection({ name: 'job', backend })
    .campaign()
    .catch(() => undefined)
  await expect
    .poll(() => onBackgroundFailure.mock.calls[0], { timeout: 20_000 })
    .toMatchObject([{ error: { code: 'BACKEND_UNAVAILABLE' } }])
})
