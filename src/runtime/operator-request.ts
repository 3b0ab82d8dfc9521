/**
 * Carries an operator's request to the leader. It first checks that the named leadership is current, and stops waiting
 * for an answer when that leadership ends.
 */
import type { Cancellable, Observer, OperatorAnswer, OperatorRequest } from '../contract/backend.ts'
import { cancelled, onAbort } from '../waiting/abort.ts'

export interface OperatorRequestDeps {
  readonly observer: Observer
  /** Sends the request through the driver. */
  ask(request: OperatorRequest, o: Cancellable): Promise<'told' | 'no-such-candidate'>
}

/** @throws CANCELLED, and every error of the driver */
export async function askHolder(
  request: OperatorRequest,
  { signal }: Cancellable,
  { observer, ask }: OperatorRequestDeps,
): Promise<OperatorAnswer> {
  const watch = new TokenWatch(observer, request)
  const stop = new AbortController()
  const unlink = onAbort(signal, () => stop.abort(signal?.reason))
  const aborted = new Promise<never>((_, reject) => {
    onAbort(stop.signal, () => reject(cancelled(stop.signal, 'the request to the leader')))
  })
  // `stop` also aborts during cleanup, when nothing may be awaiting this promise any more.
  aborted.catch(() => undefined)
  try {
    if ((await Promise.race([watch.first, aborted])) === 'over') return 'over'
    const requesting = ask(request, { signal: stop.signal })
    requesting.catch(() => undefined)
    return await Promise.race([requesting, watch.ended, aborted])
  } finally {
    unlink()
    stop.abort()
    watch.close()
  }
}

/** Watches an election until a given leadership has certainly ended. `unknown` states are ignored. */
class TokenWatch {
  /** Whether the leadership was current when the election was first read. */
  readonly first: Promise<'stands' | 'over'>
  readonly ended: Promise<'ended'>
  readonly #observation: { close(): void }

  constructor(observer: Observer, { election, token }: OperatorRequest) {
    let resolveFirst!: (first: 'stands' | 'over') => void
    let end!: (ended: 'ended') => void
    this.first = new Promise((resolve) => (resolveFirst = resolve))
    this.ended = new Promise((resolve) => (end = resolve))
    const over = (): void => {
      // Resolving a promise again has no effect.
      resolveFirst('over')
      end('ended')
    }
    this.#observation = observer.observe(election, {
      led: (leader) => (leader.token === token ? resolveFirst('stands') : over()),
      vacant: over,
      unknown: () => undefined,
    })
  }

  close(): void {
    this.#observation.close()
  }
}
