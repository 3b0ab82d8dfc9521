import { beforeEach, expect, it, vi } from 'vitest'
import { moduleFrom } from './module.ts'

beforeEach(() => {
  vi.useFakeTimers()
  return () => void vi.useRealTimers()
})

it.each([
  ['while it is loaded', 'await new Promise(() => {})'],
  ['in createBackend', 'export const createBackend = () => new Promise(() => {})'],
])('a module that hangs %s causes a warning, and fails only after the time limit', async (_, source) => {
  const module = `data:text/javascript,${source}`
  const warnings: string[] = []
  const failures: unknown[] = []
  for (const moduleLimitMs of [40_000, Infinity])
    moduleFrom(
      { type: 'module', module, options: {} },
      { moduleLimitMs, warn: (text) => warnings.push(text), onBackgroundFailure: () => undefined },
    ).catch((error: unknown) => failures.push({ moduleLimitMs, error }))
  await vi.advanceTimersByTimeAsync(39_000)
  expect(warnings).toHaveLength(2)
  expect(failures).toEqual([])
  await vi.runAllTimersAsync()
  expect(failures).toMatchObject([{ moduleLimitMs: 40_000, error: { code: 'BACKEND_UNAVAILABLE' } }])
})
