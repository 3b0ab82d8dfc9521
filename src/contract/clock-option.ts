// oxlint-disable typescript/no-deprecated -- this file defines the old names
import type { Clock, Instant } from '../seams/clock.ts'

/** A clock with the method names of the first release. `BackendClock` has the current ones. */
export interface DeprecatedClock extends Omit<Clock, 'holderInstant' | 'monotonicMs'> {
  /** @deprecated Use `holderInstant()`. */
  upper(): Instant
  /** @deprecated Use `monotonicMs()`. */
  lower(): number
}

/** A clock that a program passes to a backend, with either set of method names. */
export type ClockOption = Clock | DeprecatedClock

/** Gives a clock both sets of names, because a custom backend may call either. */
export function withBothNames(clock: ClockOption): Clock & DeprecatedClock {
  const isCurrent = 'holderInstant' in clock
  const holderInstant = isCurrent ? () => clock.holderInstant() : () => clock.upper()
  const monotonicMs = isCurrent ? () => clock.monotonicMs() : () => clock.lower()
  return {
    holderInstant,
    upper: holderInstant,
    monotonicMs,
    lower: monotonicMs,
    elapsedMs: (since) => clock.elapsedMs(since),
    wallMs: () => clock.wallMs(),
    setTimer: (delayMs, fire) => clock.setTimer(delayMs, fire),
    afterPoll: (run) => clock.afterPoll(run),
  }
}
