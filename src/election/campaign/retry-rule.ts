/**
 * Fail fast at the start, and never afterwards. Before a backend has worked, an error such as a refused login means a
 * wrong setup, and the caller should see it. Later the same error means a rotated password or a restore in progress,
 * and a candidate that gave up would leave a running process that can never lead again.
 */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { isMandateError, type MandateErrorCode } from '../../errors.ts'
import { isTransient } from '../../waiting/back-off.ts'

/** The candidate was stopped, or another process has taken its place. */
const FINAL: readonly MandateErrorCode[] = ['CLOSED', 'DUPLICATE_ID']

/** These may concern one election's request, so the success of other elections says nothing about them. */
const ABOUT_THE_REQUEST: readonly MandateErrorCode[] = [
  'INVALID_NAME',
  'INVALID_OPTIONS',
  'LIMIT_EXCEEDED',
  'UNSUPPORTED',
]

/** Reading is tracked separately, because read-only credentials must still fail a candidate's start. */
const worked = { campaign: new WeakSet<Backend<Guarantee>>(), observe: new WeakSet<Backend<Guarantee>>() }

/** Decides which errors one election retries, either as a candidate or as an observer. */
export class RetryRule {
  readonly #backend: Backend<Guarantee>
  readonly #use: keyof typeof worked
  #hasWorked = false

  constructor(backend: Backend<Guarantee>, use: keyof typeof worked) {
    this.#backend = backend
    this.#use = use
  }

  /** Whether the store has ever served this election, as opposed to another one on the same backend. */
  get hasWorked(): boolean {
    return this.#hasWorked
  }

  succeeded(): void {
    this.#hasWorked = true
    worked[this.#use].add(this.#backend)
    worked.observe.add(this.#backend)
  }

  retries(error: unknown): boolean {
    if (isTransient(error)) return true
    if (hasCode(error, FINAL)) return false
    if (this.#hasWorked) return true
    return worked[this.#use].has(this.#backend) && !hasCode(error, ABOUT_THE_REQUEST)
  }
}

function hasCode(error: unknown, codes: readonly MandateErrorCode[]): boolean {
  return isMandateError(error) && codes.includes(error.code)
}
