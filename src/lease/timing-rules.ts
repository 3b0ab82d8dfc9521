import type { ClockBounds } from './deadline.ts'

/** All durations of an embedded cluster and its leases, in ms. */
export interface Timing {
  /** The time between two keepalives of a session, and between two heartbeats of a Raft leader. */
  readonly heartbeatMs: number
  /** The range of the random timeout after which an unresponsive Raft leader is replaced, in ms. */
  readonly electionTimeoutMs: readonly [min: number, max: number]
  /** How long a session's leaderships last without a renewal, in ms. */
  readonly leaseMs: number
  /** The maximum error of a clock's rate, as a ratio. @default 0.001 */
  readonly maxClockDrift: number
  /** The resolution of a clock reading, in ms. @default 1 */
  readonly tickMs: number
}

/** setTimeout would use 1 ms for a longer delay, and Kubernetes stores a lease in 32 bits. */
const MAX_DURATION_MS = 2 ** 31 - 1

/** A larger drift is almost certainly a mistyped percentage. */
const MAX_DRIFT = 0.1

/** Returns every problem of a lease and its clock bounds, with the value and the fix. */
export function leaseProblems(lease: ClockBounds & { readonly leaseMs: number }): string[] {
  const problems = durationProblems('leaseMs', lease.leaseMs)
  const { maxClockDrift, tickMs } = lease
  if (!isNumber(maxClockDrift) || maxClockDrift <= 0 || maxClockDrift >= MAX_DRIFT) {
    problems.push(
      `maxClockDrift is ${show(maxClockDrift)}: use a ratio above 0 and below ${MAX_DRIFT}, such as 0.001 for 0.1 %`,
    )
  }
  if (!isNumber(tickMs) || tickMs < 0 || tickMs > MAX_DURATION_MS) {
    problems.push(`tickMs is ${show(tickMs)}: use the clock's resolution in ms, 0 or more, such as 1`)
  }
  return problems
}

/** Returns every problem of a timing: first those of single values, and if there are none, those of their relations. */
export function timingProblems(timing: Timing): string[] {
  const [minMs, maxMs, ...rest]: readonly unknown[] = Array.isArray(timing.electionTimeoutMs)
    ? timing.electionTimeoutMs
    : []
  const problems = durationProblems('heartbeatMs', timing.heartbeatMs)
  if (!isNumber(minMs) || !isNumber(maxMs) || rest.length > 0) {
    problems.push(
      `electionTimeoutMs is ${show(timing.electionTimeoutMs)}: use [min, max] in ms, such as [500, 1000]`,
    )
  } else {
    problems.push(...durationProblems('electionTimeoutMs[0]', minMs))
    problems.push(...durationProblems('electionTimeoutMs[1]', maxMs))
  }
  problems.push(...leaseProblems(timing))
  return problems.length > 0 ? problems : relationProblems(timing)
}

function relationProblems(timing: Timing): string[] {
  const { heartbeatMs, leaseMs, maxClockDrift, tickMs } = timing
  const [minMs, maxMs] = timing.electionTimeoutMs
  const problems: string[] = []
  if (!(2 * heartbeatMs < minMs)) {
    // A single lost heartbeat must not start an election.
    problems.push(
      `electionTimeoutMs[0] is ${minMs} with heartbeatMs ${heartbeatMs}: ` +
        `raise it above ${2 * heartbeatMs} (two heartbeats), or lower heartbeatMs below ${minMs / 2}`,
    )
  }
  if (!(minMs < maxMs)) {
    // With a fixed timeout, peers would keep campaigning at the same time (Raft §5.2).
    problems.push(
      `electionTimeoutMs is [${minMs}, ${maxMs}]: raise the second above the first, such as [${minMs}, ${2 * minMs}]`,
    )
  }
  const fixMs = shortestLeaseMs(timing)
  if (!(leaseMs >= fixMs)) {
    problems.push(
      `leaseMs is ${leaseMs} with heartbeatMs ${heartbeatMs}, maxClockDrift ${maxClockDrift} and tickMs ${tickMs}: ` +
        `a single lost keepalive would end a leadership; raise leaseMs to ${fixMs} or more, or lower heartbeatMs`,
    )
  }
  return problems
}

/** Client leases are limited because a client that disappears blocks its elections for its whole lease. */
export const CLIENT_LEASE_MAX_MS = 600_000

/** The longest lease that an embedded cluster grants to clients: ten minutes, or its own lease if that is longer. */
export function longestClientLeaseMs({ leaseMs }: Pick<Timing, 'leaseMs'>): number {
  return Math.max(CLIENT_LEASE_MAX_MS, leaseMs)
}

/** The error for a client with a longer lease. */
export function clientLeaseRefusal(leaseMs: number, max: number) {
  const message =
    `the lease is ${leaseMs} ms, but this cluster grants clients at most ${max}; ` +
    `use a shorter one, or restart the peers one by one with a timing.leaseMs of ${leaseMs} ` +
    '(--lease of `mandate peer`, and of replicas with `discover`)'
  return { code: 'LIMIT_EXCEEDED', message, details: { limit: 'leaseMs', value: leaseMs, max } } as const
}

/**
 * The shortest lease with which one lost keepalive does not end a leadership. The validity must cover two heartbeats
 * and a tick.
 */
export function shortestLeaseMs({
  heartbeatMs,
  maxClockDrift,
  tickMs,
}: Omit<Timing, 'leaseMs' | 'electionTimeoutMs'>): number {
  return Math.ceil((2 * heartbeatMs + 2 * tickMs) / (1 - maxClockDrift))
}

function durationProblems(name: string, value: unknown): string[] {
  if (isNumber(value) && value > 0 && value <= MAX_DURATION_MS) return []
  return [`${name} is ${show(value)}: use a number of ms above 0 and at most ${MAX_DURATION_MS}`]
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value)
}

function show(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`
  return Array.isArray(value) ? `[${value.map(show).join(', ')}]` : String(value)
}
