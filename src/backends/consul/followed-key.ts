/** Holds the latest state of one key, and lets a caller wait for the next one. */
import { isError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import { isRefusal } from '../../runtime/session/failures.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { answerWithin } from '../../waiting/within.ts'
import type { KeyState, KeyWatches } from './key-watches.ts'

export class FollowedKey {
  /** The latest known state, which may be outdated. */
  latest: KeyState | undefined
  /** Set if this process may not read the key. */
  refusal: Error | undefined
  readonly #watch: { close(): void }
  #changed = Promise.withResolvers<void>()

  /** `on` is called with each state, before a caller of `next` is woken. */
  constructor(watches: KeyWatches, key: string, on: (state: KeyState) => void) {
    this.#watch = watches.follow(
      key,
      {
        state: (state) => {
          const known = this.latest
          this.latest = state
          on(state)
          if (!isSame(known, state)) this.#wake()
        },
        failed: (error) => {
          if (isError(error) && isRefusal(error)) this.refusal = error
          this.#wake()
        },
      },
      { isFresh: false },
    )
  }

  close(): void {
    this.#watch.close()
  }

  /** Resolves when there is a newer state than `known`, or after `ms` if that is given. @throws CANCELLED */
  async next(
    known: KeyState | undefined,
    ms: number | undefined,
    { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
  ): Promise<void> {
    if (!isSame(this.latest, known) || this.refusal !== undefined) return
    const { promise } = this.#changed
    if (ms === undefined) await settledOrAborted(promise, signal)
    else await answerWithin(promise, undefined, { clock, ms, signal })
  }

  #wake(): void {
    this.#changed.resolve()
    this.#changed = Promise.withResolvers()
  }
}

function isSame(one: KeyState | undefined, other: KeyState | undefined): boolean {
  return (
    (one === undefined) === (other === undefined) && one?.entry?.modifyIndex === other?.entry?.modifyIndex
  )
}
