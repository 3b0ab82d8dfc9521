import { isError, messageOf } from '../errors.ts'
import type { BackgroundFailure } from './backend.ts'
import type { Clock } from '../seams/clock.ts'
import { printable } from '../system/control-characters.ts'

/** Errors of these classes are bugs, wherever they come from. */
const BUGS = [TypeError, ReferenceError, RangeError, SyntaxError]
/** An error may be its own cause. */
const CAUSES_MAX = 5
const QUIET_MS = 60_000
const TEXTS_MAX = 100

/** An outage may be noticed ten times a second. Each text passes once a minute. */
export class Repetitions {
  readonly #passedAtMs = new Map<string, number>()

  passes(text: string, nowMs: number): boolean {
    if (nowMs - (this.#passedAtMs.get(text) ?? -Infinity) < QUIET_MS) return false
    if (this.#passedAtMs.size >= TEXTS_MAX) this.forget()
    this.#passedAtMs.set(text, nowMs)
    return true
  }

  forget(): void {
    this.#passedAtMs.clear()
  }
}

/** Like `warn`, without repetitions. Errors of the user's callbacks are all shown. */
export function warnSparingly(clock: Clock): (failure: BackgroundFailure) => void {
  const repetitions = new Repetitions()
  return (failure) => {
    if (failure.fromCallback === true || repetitions.passes(textOf(failure), clock.monotonicMs()))
      warn(failure)
  }
}

function textOf({ during, error }: BackgroundFailure): string {
  return `${during}: ${messageOf(error)}`
}

/** Reports a failure as a warning, if no listener was given. */
export function warn(failure: BackgroundFailure): void {
  const { error, fromCallback } = failure
  // A bug is found by its stack. The stack of an outage would only hide the message.
  const isBug = fromCallback === true || BUGS.some((kind) => error instanceof kind)
  const detail = isBug && isError(error) ? { detail: stacksOf(error) } : {}
  // Another peer may have written the reason, and Node prints warnings unescaped.
  process.emitWarning(printable(textOf(failure)), { type: 'MandateWarning', ...detail })
}

/** Includes the causes, because `fetch failed` alone does not say what was refused. */
function stacksOf(error: Error): string {
  const stacks: string[] = []
  let next: unknown = error
  while (isError(next) && stacks.length < CAUSES_MAX) {
    stacks.push(next.stack ?? next.message)
    next = next.cause
  }
  return stacks.join('\nCaused by: ').split('\n').map(printable).join('\n')
}
