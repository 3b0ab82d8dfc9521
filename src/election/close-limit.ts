/**
 * Gives the store one lease in all to answer during `close()`, counted from the end of the work.
 *
 * Closing takes several requests in a row: the record of a job's run, the releases and the end of the session. Each has
 * its own time limit, and with a silent or slow store these would add up to more than a deploy allows. Waiting beyond a
 * lease gains little, because the store frees the elections of a silent candidate by then.
 */
import type { BackendEnv, Cancellable } from '../contract/backend.ts'
import { MandateError } from '../errors.ts'
import { formatDuration } from '../input/duration.ts'
import type { Timer } from '../seams/clock.ts'
import { ownerOf } from '../waiting/work-owner.ts'

export class CloseLimit implements Cancellable {
  readonly #parent: CloseLimit | undefined
  #signal: AbortSignal | undefined

  /** An election that belongs to jobs or to a spread follows their limit, once they are closing. */
  constructor(parent?: CloseLimit) {
    this.#parent = parent
  }

  /** Aborts when the lease is over. Undefined before `close()`. */
  get signal(): AbortSignal | undefined {
    return this.#parent?.signal ?? this.#signal
  }

  /** Runs `close`. `key` stands for what is being closed, as in `UserWorkOptions.owners`. */
  async during(
    key: object,
    { name, env, leaseMs }: { readonly name: string; readonly env: BackendEnv; readonly leaseMs: number },
    close: () => Promise<void>,
  ): Promise<void> {
    const owner = ownerOf(key)
    const over = new AbortController()
    this.#signal = over.signal
    const giveUp = (): void => {
      if (this.#parent?.signal === undefined)
        env.report({ during: `close of '${name}'`, error: noAnswer(leaseMs) })
      over.abort()
    }
    let timer: Timer | undefined
    // Work can still begin, if the start of a job's run was being recorded.
    owner.onChange = () => {
      timer?.cancel()
      timer = owner.isWorking ? undefined : env.clock.setTimer(leaseMs, giveUp)
    }
    owner.onChange()
    try {
      await close()
    } finally {
      owner.onChange = undefined
      timer?.cancel()
    }
  }
}

function noAnswer(afterMs: number): MandateError<'TIMEOUT'> {
  const message = `the store has not answered everything within ${formatDuration(afterMs)}, so what is still held expires with its lease`
  return new MandateError('TIMEOUT', message, { afterMs })
}
