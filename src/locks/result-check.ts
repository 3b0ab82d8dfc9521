/** A lock is released when its work returns, so it does not protect work that the result only describes or has begun. */
import type { BackendEnv } from '../contract/backend.ts'
import { lazyWorkIn } from '../election/work/lazy-results.ts'
import { pendingPromisesIn, runningProcessIn } from '../election/work/running-results.ts'
import { MandateError } from '../errors.ts'
import { REDACTED } from '../input/invalid-option.ts'
import { titleOf } from './messages.ts'

const ON_PURPOSE = 'To hand it out on purpose, return it inside an object, as in `{ result }`'

export class ResultCheck {
  readonly #env: BackendEnv
  /** The same mistake would show in every call, so an application gives each warning once. */
  readonly #warned = new Set<string>()

  constructor(env: BackendEnv) {
    this.#env = env
  }

  /**
   * Lazy work has not begun, so failing the call keeps it from running without the lock. It is too late for that if the
   * work is already running, which only gets a warning.
   * @throws INVALID_OPTIONS
   */
  check(name: string, result: unknown): void {
    const lazy = lazyWorkIn(result)
    if (lazy !== undefined) {
      const message = `${titleOf(name)} would be released too early, because its work returned ${lazy}. ${ON_PURPOSE}`
      throw new MandateError('INVALID_OPTIONS', message, { option: 'work', value: REDACTED })
    }
    const running = runningProcessIn(result) ?? pendingPromisesIn(result)
    if (running === undefined || this.#warned.has(running)) return
    this.#warned.add(running)
    const error = new Error(`the lock is released although its work returned ${running}. ${ON_PURPOSE}`)
    this.#env.report({ during: titleOf(name), error, isAdvice: true })
  }
}
