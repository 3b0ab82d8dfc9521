import { holderValidityMs, type ClockBounds } from '../../lease/deadline.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Renewal } from '../../contract/backend.ts'

/** True if the leader may still act on this renewal. */
export function isUnexpired({ sentAt, grantedMs }: Renewal, clock: Clock, bounds: ClockBounds): boolean {
  return clock.elapsedMs(sentAt) < holderValidityMs(grantedMs, bounds)
}

export function unexpired(renewal: Renewal | null, clock: Clock, bounds: ClockBounds): Renewal | null {
  return renewal !== null && isUnexpired(renewal, clock, bounds) ? renewal : null
}
