import { expect, it, onTestFinished, vi } from 'vitest'
import { createElection } from '../../index.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { defineRecordStore } from './define-record-store.ts'
import type { RecordStoreOptions } from './define-record-store.ts'

const store = { scope: 'memory', read: () => Promise.resolve(null), write: () => Promise.resolve(null) }

it.each<readonly [object, string]>([
  [{ leaseMs: 999 }, 'leaseMs is 999; this backend accepts 1000 to'],
  [{ pollMs: 0 }, 'pollMs is 0'],
  [{ maxClockDrift: 10 }, 'maxClockDrift'],
  [{ lease: 5000 }, "unknown option 'lease'; did you mean 'leaseMs'?"],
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

/** Creates a leader on a store whose watch always fails, and whose writes fail on demand. */
async function leading() {
  const clock = manualClock()
  const [reports, signals]: [string[], AbortSignal[]] = [[], []]
  const disk = { isFull: false }
  let stored: { text: string; version: string } | null = null
  const backend = defineRecordStore<string>(
    {
      scope: 'memory',
      read: async () => stored,
      write: async (_name, text) => {
        if (disk.isFull) throw new Error('disk full')
        stored = { text, version: text }
        return text
      },
      watch: async (_name, _changed, { signal }) => {
        signals.push(signal)
        throw new Error('no change streams')
      },
    },
    { clock, onBackgroundFailure: ({ during, error }) => reports.push(`${during}: ${String(error)}`) },
  )
  const leadership = await createElection({ name: 'job', backend }).campaign()
  const close = () => Promise.all([backend.close(), clock.advanceAsync(10_000)])
  return { clock, reports, signals, disk, leadership, close }
}

it('aborts the signal of a failed watch before it starts the next one', async () => {
  const { clock, signals, close } = await leading()
  await clock.advanceAsync(60_000)
  expect(signals.length).toBeGreaterThan(2)
  expect(signals.filter(({ aborted }) => !aborted)).toHaveLength(1)
  await close()
  expect(signals.at(-1)?.aborted).toBe(true)
})

it('reports why renewals fail before the lease ends, although reads work', async () => {
  const { clock, reports, disk, leadership, close } = await leading()
  disk.isFull = true
  await clock.advanceAsync(6000)
  expect(reports).toContain('renewal of job: Error: disk full')
  expect(leadership.isValid()).toBe(true)
  await close()
})
