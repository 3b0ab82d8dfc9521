/**
 * When the holder of a lease record renews, and when it gives up. The three numbers are those of client-go
 * (LeaseDuration, RenewDeadline, RetryPeriod), but they count from before a request is sent.
 */
import { grantorSilenceMs, holderValidityMs } from './deadline.ts'
import type { ClockBounds } from './deadline.ts'

/** In ms. */
export interface LeasePace {
  /** How long candidates wait for a silent holder. */
  readonly leaseMs: number
  /** A holder stops so long after it sent its last successful write. */
  readonly renewDeadlineMs: number
  /** The longest pause between two attempts, and between two reads if watching is forbidden. */
  readonly retryMs: number
}

/** As in client-go, so that its settings are valid here. */
const RETRY_JITTER = 1.2

/** A renewal is due after a third of the deadline, and may last a third. If it hangs, there is time for another one. */
const SHARE = 1 / 3

export interface LeaseIntervals extends LeasePace {
  readonly renewMs: number
  readonly attemptMs: number
}

export function intervalsOf(pace: LeasePace): LeaseIntervals {
  return {
    ...pace,
    renewMs: pace.renewDeadlineMs * SHARE,
    attemptMs: pace.renewDeadlineMs * SHARE,
  }
}

/** Each problem with its value and the fix. */
export function paceProblems({ leaseMs, renewDeadlineMs, retryMs }: LeasePace): string[] {
  const problems: string[] = []
  for (const [name, value] of Object.entries({ leaseMs, renewDeadlineMs, retryMs })) {
    if (!(Number.isFinite(value) && value > 0))
      problems.push(`${name} is ${String(value)}: use a number of ms above 0`)
  }
  if (problems.length > 0) return problems
  if (!(leaseMs > renewDeadlineMs)) {
    problems.push(
      `renewDeadlineMs is ${renewDeadlineMs} with leaseMs ${leaseMs}: lower it below ${leaseMs}, so that work has ended ` +
        'before a successor begins',
    )
  }
  if (!(renewDeadlineMs > retryMs * RETRY_JITTER)) {
    const least = Math.ceil(retryMs * RETRY_JITTER) + 1
    problems.push(
      `renewDeadlineMs is ${renewDeadlineMs} with retryMs ${retryMs}: raise it to ${least} or more, or lower retryMs, so ` +
        'that one attempt may fail',
    )
  }
  return problems
}

/** The limits and the cost of a pace. Round trips are extra. */
export interface PaceFigures {
  /** The store may refuse requests for so long without the end of a leadership. */
  readonly toleratedRefusalMs: number
  /** The same if requests hang. */
  readonly toleratedSilenceMs: number
  /** The leader's event loop may stall for so long. */
  readonly toleratedStallMs: number
  /** From a leader's deadline to the earliest takeover. The work must stop within it. */
  readonly marginMs: number
  /** After a crash, counted from the last renewal. */
  readonly worstTakeoverMs: number
  readonly renewalsPerMinute: number
}

export function paceFigures(pace: LeasePace, clocks: ClockBounds): PaceFigures {
  const { leaseMs, renewDeadlineMs, retryMs, renewMs, attemptMs } = intervalsOf(pace)
  const validityMs = holderValidityMs(renewDeadlineMs, clocks)
  // In the worst case, an outage begins just when a renewal is due.
  const leftMs = Math.max(0, validityMs - renewMs)
  return {
    toleratedRefusalMs: Math.max(0, leftMs - retryMs),
    // The second attempt follows the first one at once, and may hang until the deadline.
    toleratedSilenceMs: leftMs > attemptMs ? attemptMs : 0,
    toleratedStallMs: leftMs,
    marginMs: holderValidityMs(leaseMs, clocks) - validityMs,
    worstTakeoverMs: grantorSilenceMs(leaseMs, clocks),
    renewalsPerMinute: 60_000 / renewMs,
  }
}
