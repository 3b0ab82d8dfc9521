import { isError, messageOf } from '../errors.ts'
import type { AdviceLogger, BackgroundFailure } from '../contract/backend.ts'
import type { Clock } from '../seams/clock.ts'
import { printable } from '../input/control-characters.ts'

/** Errors of these classes are bugs, wherever they come from. */
const BUGS = [TypeError, ReferenceError, RangeError, SyntaxError]
/** An error may be its own cause. */
const CAUSES_MAX = 5
const QUIET_MS = 60_000
const TEXTS_MAX = 100
/** The most warnings a minute with the same error message. One outage may affect thousands of elections. */
const NAMED_MAX = 10

/** An outage may be noticed ten times a second. Each failure is shown once a minute. */
export class Repetitions {
  /** Maps an error message and an activity to the time of their last warning. */
  readonly #shown = new Map<string, Map<string, number>>()

  /** Returns the activity to show before `reason`, or undefined for a repetition. */
  toShow(during: string, reason: string, nowMs: number): string | undefined {
    const shown = this.#shown.get(reason) ?? new Map<string, number>()
    for (const [activity, atMs] of shown) if (nowMs - atMs >= QUIET_MS) shown.delete(activity)
    if (shown.has(during) || shown.size === NAMED_MAX) return undefined
    if (this.#shown.size >= TEXTS_MAX) this.forget()
    this.#shown.set(reason, shown.set(during, nowMs))
    return shown.size === NAMED_MAX ? `${during} (further ones are not shown)` : during
  }

  forget(): void {
    this.#shown.clear()
  }
}

/** Like `warn`, without repetitions. Errors of the user's callbacks are all shown. */
export function warnSparingly(clock: Clock): (failure: BackgroundFailure) => void {
  const repetitions = new Repetitions()
  return (failure) => {
    if (failure.isCounted === true) return
    if (failure.fromCallback === true) return warn(failure)
    const during = repetitions.toShow(failure.during, messageOf(failure.error), clock.monotonicMs())
    if (during !== undefined) warn({ ...failure, during })
  }
}

/** Advice stays away from `onBackgroundFailure`, where programs page somebody or exit. */
export function adviserOf(
  logger: AdviceLogger | false | undefined,
  clock: Clock,
): (advice: BackgroundFailure) => void {
  if (logger === undefined) return warnSparingly(clock)
  if (logger === false) return () => undefined
  return ({ during, error }) => logger.warn(printable(`${during}: ${messageOf(error)}`))
}

/** Reports a failure as a warning, if no listener was given. */
export function warn({ during, error, fromCallback }: BackgroundFailure): void {
  // A bug is found by its stack. The stack of an outage would only hide the message.
  const isBug = fromCallback === true || BUGS.some((kind) => error instanceof kind)
  const detail = isBug && isError(error) ? { detail: stacksOf(error) } : {}
  // Another peer may have written the reason, and Node prints warnings unescaped.
  process.emitWarning(printable(`${during}: ${messageOf(error)}`), { type: 'MandateWarning', ...detail })
}

/** Includes the causes, because `fetch failed` alone does not say what was refused. */
function stacksOf(error: Error): string {
  const stacks: string[] = []
  let next: unknown = error
  while (isError(next) && stacks.length < CAUSES_MAX) {
    const message = messageOf(next)
    // A line break in the message could forge a line of the log.
    stacks.push((next.stack ?? message).replace(message, () => message.replaceAll('\n', '\n    ')))
    next = next.cause
  }
  return stacks.join('\nCaused by: ').split('\n').map(printable).join('\n')
}
