import { afterEach, describe, expect, it, vi } from 'vitest'
import { shutdownSignal } from './shutdown-signal.ts'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const
const before = SIGNALS.map((signal) => [signal, process.listeners(signal)] as const)

/** Removes the handlers of the test runner, which would end it. */
function alone(): void {
  for (const signal of SIGNALS) process.removeAllListeners(signal)
}

afterEach(() => {
  vi.unstubAllEnvs()
  for (const [signal, listeners] of before) {
    process.removeAllListeners(signal)
    for (const listener of listeners) process.on(signal, listener)
  }
})

describe('shutdownSignal()', () => {
  it.each(SIGNALS)("aborts on the first %s, and swallows only npm's repetition of it", async (name) => {
    alone()
    vi.stubEnv('npm_lifecycle_event', 'start')
    const signal = shutdownSignal()
    expect(signal.aborted).toBe(false)
    process.emit(name, name)
    expect(signal.aborted).toBe(true)
    expect(String(signal.reason)).toContain(name)
    expect(SIGNALS.filter((each) => process.listenerCount(each) > 0)).toEqual([name])
    await expect.poll(() => process.listenerCount(name), { timeout: 30_000 }).toBe(0)
  })

  it('lets a listener that acts when it is alone, like signal-exit, act only on the second signal', () => {
    alone()
    vi.stubEnv('npm_lifecycle_event', undefined)
    shutdownSignal()
    const counts: number[] = []
    process.on('SIGTERM', () => counts.push(process.listenerCount('SIGTERM')))
    process.emit('SIGTERM', 'SIGTERM')
    process.emit('SIGTERM', 'SIGTERM')
    expect(counts).toEqual([2, 1])
  })

  it('does not swallow a signal that another listener re-raises after removing itself', () => {
    alone()
    vi.stubEnv('npm_lifecycle_event', undefined)
    shutdownSignal()
    shutdownSignal()
    let count: number | undefined
    process.once('SIGTERM', () => (count = process.listenerCount('SIGTERM')))
    process.emit('SIGTERM', 'SIGTERM')
    expect(count).toBe(0)
  })

  it('does not swallow a second signal outside of npm', () => {
    alone()
    vi.stubEnv('npm_lifecycle_event', undefined)
    shutdownSignal()
    process.emit('SIGTERM', 'SIGTERM')
    expect(process.listenerCount('SIGTERM')).toBe(0)
  })
})
