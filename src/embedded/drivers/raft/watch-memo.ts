import type { Memo, ObserveEvents } from '../../../contract/backend.ts'
import type { Observation } from '../../../runtime/session/observations.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'

/** Serves `Memo.watch`. Memos are not in the log, but only a leader writes one, and its release is. */
export function watchByReleases(
  observe: (election: string, on: ObserveEvents) => Observation,
): NonNullable<Memo['watch']> {
  return async (election, changed, { signal }) => {
    const lost = Promise.withResolvers<unknown>()
    let isVacant = false
    const observation = observe(election, {
      // A leader has written nothing yet, but it may have followed another without a vacancy.
      led: () => {
        if (!isVacant) changed()
        isVacant = false
      },
      vacant: () => {
        isVacant = true
        changed()
      },
      unknown: lost.resolve,
    })
    await settledOrAborted(lost.promise, signal).finally(() => observation.close())
  }
}
