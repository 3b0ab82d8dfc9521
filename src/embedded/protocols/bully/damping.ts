/**
 * Flap damping (RFC 2439). A candidate id gets a penalty point whenever one of its sessions ends, and the points decay
 * exponentially. An id that reaches SUPPRESS_AT ranks last until it falls below REUSE_AT. This affects only the order
 * of campaigns, never a vote.
 */
interface Penalty {
  points: number
  at: number
  suppressed: boolean
}

export interface Damping {
  readonly halfLifeMs: number
  readonly penalties: Map<string, Penalty>
}

const SUPPRESS_AT = 2.5
const REUSE_AT = 1
const POINTS_MAX = 8
/** No more ids than this are tracked. */
const IDS_MAX = 10_000

export function createDamping(halfLifeMs: number): Damping {
  return { halfLifeMs, penalties: new Map() }
}

export function flapped(damping: Damping, id: string, now: number): void {
  const { penalties } = damping
  const penalty = decayed(damping, id, now) ?? { points: 0, at: now, suppressed: false }
  penalty.points = Math.min(POINTS_MAX, penalty.points + 1)
  if (penalty.points >= SUPPRESS_AT) penalty.suppressed = true
  if (penalties.has(id) || penalties.size < IDS_MAX) penalties.set(id, penalty)
}

export function isSuppressed(damping: Damping, id: string, now: number): boolean {
  return decayed(damping, id, now)?.suppressed === true
}

function decayed({ halfLifeMs, penalties }: Damping, id: string, now: number): Penalty | undefined {
  const penalty = penalties.get(id)
  if (penalty === undefined) return undefined
  penalty.points *= 2 ** ((penalty.at - now) / halfLifeMs)
  penalty.at = now
  if (penalty.points >= REUSE_AT) return penalty
  if (penalty.points > 0.1) {
    penalty.suppressed = false
    return penalty
  }
  penalties.delete(id)
  return undefined
}
