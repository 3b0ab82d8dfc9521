/** On a busy machine, a stall can cost a leader its lease in a case that expects it to last. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { TestContext } from 'vitest'
import { messageOf } from '../../src/errors.ts'
import { SafetyBreach } from '../../src/testing/conformance/safety-breach.ts'
import type { ConformanceCase } from '../../src/testing/conformance/setup.ts'
import { refuseSkip } from '../conformance/play.ts'

declare module 'vitest' {
  interface TaskMeta {
    /** The failures that were retried, for the summary of the run. */
    retriedAfterStall?: readonly string[]
  }
}

const ATTEMPTS_MAX = 5
const POLL_MS = 5
let lookedAt = performance.now()
/** The pauses of this process: the end and the length of each. */
let pauses: { readonly endedAt: number; readonly ms: number }[] = []
setInterval(() => {
  const now = performance.now()
  const ms = now - lookedAt
  lookedAt = now
  if (ms > 20) pauses = [...pauses.slice(-999), { endedAt: now, ms }]
}, POLL_MS).unref()

/**
 * Returns a test that repeats a failed case if this process was paused for longer than `toleratedMs` meanwhile, or if
 * its server answered no client for that long. A breach of safety is never repeated, because a stall is exactly when a
 * bug in the handling of leases would show.
 */
export function unlessStalled(
  run: ConformanceCase['run'],
  toleratedMs: number,
  server?: { slowestMs(since: number): number },
): (context: { readonly task: Pick<TestContext['task'], 'meta'> }) => Promise<void> {
  return async ({ task: { meta } }) => {
    for (let attempt = 1; ; attempt += 1) {
      const since = performance.now()
      try {
        return await run(refuseSkip)
      } catch (error) {
        if (error instanceof SafetyBreach || attempt === ATTEMPTS_MAX) throw error
        // The stall may be over without being noticed yet.
        await sleep(2 * POLL_MS)
        const stalled = pauses.some(({ endedAt, ms }) => endedAt >= since && ms > toleratedMs)
        const isSilent = server !== undefined && server.slowestMs(since) > toleratedMs
        if (!stalled && !isSilent) throw error
        meta.retriedAfterStall = [...(meta.retriedAfterStall ?? []), messageOf(error).split('\n')[0] ?? '']
      }
    }
  }
}
