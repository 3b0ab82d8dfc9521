import type { ObserveEvents } from '../../contract/backend.ts'
import { isStoredAsLock } from '../../lock-contract/recognition.ts'
import { LeaderUpdates } from '../../runtime/leader-updates.ts'
import type { NamedRow } from './election-table.ts'
import type { DatabaseContext } from './context.ts'
import { lockPollMs } from './lock-line.ts'
import { RowReader } from './row-reader.ts'
import { leaderIn } from './snapshot.ts'

/** Reports to an observer who leads, now and after each change. */
export function observe(context: DatabaseContext, name: string, on: ObserveEvents): { close(): void } {
  const closed = new AbortController()
  const { signal } = closed
  const reader = new RowReader(context, name, signal, () => context.read(name, signal))
  const updates = new LeaderUpdates(on)
  let newest = 0n
  let behindSinceMs: number | undefined
  let vacancy: { readonly token: bigint; readonly sinceMs: number } | undefined

  /** Returns the time after which the state may change without a notification. */
  const emit = (row: NamedRow): number => {
    const nowMs = context.env.clock.monotonicMs()
    const aliveMs = context.aliveForMs(row)
    behindSinceMs = row.token < newest ? (behindSinceMs ?? nowMs) : undefined
    // A store that has lost writes shows an older state, while the newest leader may keep working for another lease.
    const unsureMs = (behindSinceMs ?? -Infinity) + context.timing.leaseMs - nowMs
    if (unsureMs > 0) return unsureMs
    if (aliveMs === 0) {
      updates.vacant()
      if (!isStoredAsLock(name)) return Infinity
      // The win of a lock may not be announced.
      if (vacancy?.token !== row.token) vacancy = { token: row.token, sinceMs: nowMs }
      return lockPollMs(context, vacancy.sinceMs)
    }
    if (behindSinceMs === undefined) {
      newest = row.token
      updates.led(leaderIn(row))
    }
    return aliveMs
  }

  const follow = async (): Promise<void> => {
    while (!signal.aborted) {
      try {
        const row = await reader.read()
        await reader.waitForChange(row, emit(row))
      } catch (error) {
        if (signal.aborted) return
        updates.unknown(error)
        await reader.waitForChange(undefined)
      }
    }
  }
  void follow()
  return { close: () => closed.abort(new Error('the observer was closed')) }
}
