import type { Cancellable, LeaderRecord, ObserveEvents } from '../../contract/backend.ts'
import { LeaderUpdates } from '../../runtime/leader-updates.ts'
import type { Notifier } from './notifier.ts'

export interface Readings {
  readonly notifier: Notifier
  /**
   * Resolves with undefined if the result is older than an earlier one. `isNoticed` is true if there may be a new
   * leader.
   */
  read(o: Cancellable, isNoticed: boolean): Promise<LeaderRecord | null | undefined>
  /** The time until the next read if no notification arrives. */
  againInMs(): number
}

/** Reads who leads now and after each notification. */
export function followLeader(
  name: string,
  on: ObserveEvents,
  { notifier, read, againInMs }: Readings,
): { close(): void } {
  const closed = new AbortController()
  const reader = notifier.reader(name, closed.signal)
  const updates = new LeaderUpdates(on)
  const follow = async (): Promise<void> => {
    let isNoticed = true
    while (!closed.signal.aborted) {
      try {
        const leader = await read(closed, isNoticed)
        if (leader === null) updates.vacant()
        else if (leader !== undefined) updates.led(leader)
      } catch (error) {
        updates.unknown(error)
        await reader.backOff()
      }
      isNoticed = (await reader.next(againInMs())) !== undefined
    }
  }
  void follow()
  return { close: () => closed.abort(new Error('the observer was closed')) }
}
