/** How failures that no caller awaits are reported. */
import type { LogFields } from './log-fields.ts'

/** A failure in the background, which cannot be thrown to any caller. */
export interface BackgroundFailure {
  /** The activity that failed, as a noun phrase: `renewal`, `connection to b`. */
  readonly during: string
  /** Identifies the activities that a program may want to treat specially. The wording of `during` can change. */
  readonly activity?:
    | 'connect'
    | 'open-session'
    | 'await-lease'
    | 'await-quorum'
    | 'release'
    | 'close-session'
  readonly error: unknown
  /** A function that you passed in threw the error, such as the work of `lead()`. */
  readonly fromCallback?: true
  /** The candidate's health check has failed, and not the backend. */
  readonly fromHealthCheck?: true
  /** The failure has permanently stopped this process's peer or `election.start()`. */
  readonly stopped?: true
  /** Nothing has failed, but something looks like a mistake. It goes to the logger, not to `onBackgroundFailure`. */
  readonly isAdvice?: true
  /** One of many similar failures. `onBackgroundFailure` gets each of them, but the log only gets their number. */
  readonly isCounted?: true
  /** Which work has failed, for a failure of a job, of a spread's key or of the work of `lead()`. */
  readonly about?: Omit<LogFields, 'code'>
}

/** Compatible with `console`, pino, winston and NestJS. */
export interface AdviceLogger {
  warn(message: string): void
}

/** An error that is being retried. `since` is when the current run of failures began, in ms since 1970. */
export interface OngoingFailure {
  readonly error: unknown
  readonly since: number
}
