import type { ObserveEvents } from '../../contract/backend.ts'
import { LeaderNews } from '../../runtime/leader-updates.ts'
import type { NamedRow } from './election-table.ts'
import type { DatabaseHost } from './host.ts'
import { RowReader } from './row-reader.ts'
import { leaderIn } from './snapshot.ts'

/** Tells an observer who leads, now and after each change. */
export function observe(host: DatabaseHost, name: string, on: ObserveEvents): { close(): void } {
  const closed = new AbortController()
  const { signal } = closed
  const reader = new RowReader(host, name, signal, () => host.read(name, signal))
  const news = new LeaderNews(on)
  let newest = 0n
  let behindSinceMs: number | undefined

  /** Returns the time after which the state may change without a notice. */
  const tell = (row: NamedRow): number => {
    const nowMs = host.env.clock.monotonicMs()
    const aliveMs = host.aliveForMs(row)
    behindSinceMs = row.token < newest ? (behindSinceMs ?? nowMs) : undefined
    // A store that has lost writes shows an older state, while the newest leader may keep working for another lease.
    const unsureMs = (behindSinceMs ?? -Infinity) + host.timing.leaseMs - nowMs
    if (unsureMs > 0) return unsureMs
    if (aliveMs === 0) {
      news.vacant()
      return Infinity
    }
    if (behindSinceMs === undefined) {
      newest = row.token
      news.led(leaderIn(row))
    }
    return aliveMs
  }

  const follow = async (): Promise<void> => {
    while (!signal.aborted) {
      try {
        const row = await reader.read()
        await reader.change(row, tell(row))
      } catch (error) {
        if (signal.aborted) return
        news.unknown(error)
        await reader.change(undefined)
      }
    }
  }
  void follow()
  return { close: () => closed.abort(new Error('the observer was closed')) }
}
