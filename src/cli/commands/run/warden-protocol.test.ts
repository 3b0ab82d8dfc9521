import { expect, it, onTestFinished, vi } from 'vitest'
import { deadlineAfter, readClocks, remainingUntil } from './warden-protocol.ts'

it.each(['Bun', 'Deno'])(
  'on %s, a deadline stays correct in a warden whose monotonic clock started later',
  (runtime) => {
    vi.stubGlobal(runtime, {})
    onTestFinished(() => void vi.unstubAllGlobals().restoreAllMocks())
    const monotonic = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(5_000_000_000n)
    const wall = vi.spyOn(Date, 'now').mockReturnValue(80_000)
    const deadline = deadlineAfter(readClocks(), 1000)
    monotonic.mockReturnValue(0n)
    wall.mockReturnValue(80_400)
    expect(remainingUntil(deadline)).toBe(600)
  },
)
