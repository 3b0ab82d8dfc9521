/** Counts what goes wrong on the links of a peer, and reports it without flooding the log. */
import { MandateError } from '../../../errors.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { ErrorReply } from '../wire/messages.ts'
import { toError } from '../wire/error-reply.ts'

/** The minimum time between two reports of the same kind of failure. */
const REPORT_PAUSE_MS = 10_000

/** Counted since the start of the peer. */
export interface LinkCounts {
  /** Messages to peers and clients that were not sent: no link, a full queue, or too large. */
  dropped: number
  /** Connections that were ended because of bytes that are not a frame, or a frame that is not a message. */
  garbage: number
  /** Connections that did not complete the handshake. */
  turnedAway: number
}

export interface ReportedFailure {
  readonly during: string
  readonly error: unknown
}

export class LinkFailures {
  readonly counts: LinkCounts = { dropped: 0, garbage: 0, turnedAway: 0 }
  readonly #clock: Clock
  readonly #report: (failure: ReportedFailure) => void
  readonly #reportedAtMs = new Map<string, number>()

  constructor(clock: Clock, report: (failure: ReportedFailure) => void) {
    this.#clock = clock
    this.#report = report
  }

  dropped(): void {
    this.counts.dropped += 1
  }

  tooLarge(what: string, value: number, max: number): void {
    this.dropped()
    const message = `${what} has ${value} bytes, at most ${max} can be sent`
    this.report('sending', new MandateError('LIMIT_EXCEEDED', message, { limit: 'frame bytes', value, max }))
  }

  garbage(during: string, reason: string): void {
    this.counts.garbage += 1
    this.report(during, new MandateError('PROTOCOL_ERROR', reason, { reason }))
  }

  turnedAway(remote: string, error: ErrorReply): void {
    this.counts.turnedAway += 1
    // Port scanners and health checks connect without a hello, and blank peers have to wait: neither is a failure.
    if (error.code === 'TIMEOUT' || error.code === 'BACKEND_UNAVAILABLE') return
    if (error.code === 'PROTOCOL_ERROR') this.counts.garbage += 1
    // The port differs at each attempt, and would hide that the report is a repetition.
    const host = remote.replace(/:\d+$/, '')
    this.report('handshakes', toError({ ...error, message: `${host}: ${error.message}` }))
  }

  report(during: string, error: unknown): void {
    const nowMs = this.#clock.monotonicMs()
    const before = this.#reportedAtMs.get(during)
    if (before !== undefined && nowMs - before < REPORT_PAUSE_MS) return
    this.#reportedAtMs.set(during, nowMs)
    this.#report({ during, error })
  }
}
