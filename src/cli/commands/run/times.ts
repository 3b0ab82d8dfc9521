/** The lease, the grace and the margin of `run`. */
import type { BackgroundFailure } from '../../../contract/backend.ts'
import { isMandateError, MandateError } from '../../../errors.ts'
import { isEmbedded, type BackendDescription } from '../../../url/description.ts'
import { timingIn } from '../../../url/embedded.ts'
import { defaultLeaseMs, leaseTimes } from '../../../url/kinds.ts'
import type { Resolved } from '../../config/config.ts'
import { formatDuration } from '../../../input/duration.ts'
import { CLIENT_LEASE_HEARTBEATS } from '../../config/pitfalls.ts'
import type { RunPlan } from './run-plan.ts'

type Times = Pick<RunPlan, 'leaseMs' | 'graceMs' | 'marginMs'>

const LEASE_MS = 3000

/** The grace must fit into the lease. Otherwise the command could outlive the leadership. */
export function checkTimes({ lease, grace, wait }: Resolved, description: BackendDescription): Times {
  const leaseMs = lease.value ?? defaultLeaseMs(description) ?? Math.max(LEASE_MS, clientLeaseMs(description))
  const graceMs = grace.value
  const marginMs = killMarginMs(leaseMs)
  if (wait.value === 0)
    throw invalid(
      'wait',
      `wait is 0: it would always give up. Wait for more than a lease, such as ${formatDuration(2 * leaseMs)}.`,
    )
  // Right before a renewal: without room there, one lost message would stop the command.
  const leftMs = leaseTimes(description, leaseMs).leastRemainingMs
  if (graceMs + marginMs <= leftMs) return { leaseMs, graceMs, marginMs }
  const graceMaxMs = Math.floor(leftMs - marginMs)
  const shorter = graceMaxMs < 0 ? '' : `a grace of at most ${formatDuration(graceMaxMs)}, or `
  throw invalid(
    'grace',
    `The grace of ${formatDuration(graceMs)} (${grace.source}) and the margin of ${formatDuration(marginMs)} ` +
      `for killing do not fit into the lease of ${formatDuration(leaseMs)} (${lease.source}): the command could outlive ` +
      `the leadership. Choose ${shorter}a longer lease.`,
  )
}

/** 0 unless this is a client of listed peers. Replicas that find each other may refuse a longer lease. */
function clientLeaseMs(backend: BackendDescription): number {
  if (!isEmbedded(backend) || backend.self !== undefined || backend.discover !== undefined) return 0
  return CLIENT_LEASE_HEARTBEATS * timingIn(backend).heartbeatMs
}

/** ZooKeeper may grant a shorter session than was asked for. Returns an error if the grace does not fit into that. */
export function refusalOfGrant(
  { error }: BackgroundFailure,
  { leaseMs, graceMs, marginMs }: Times,
  description: BackendDescription,
): MandateError<'INVALID_OPTIONS'> | undefined {
  if (!isMandateError(error, 'INVALID_OPTIONS') || error.details.option !== 'sessionMs') return undefined
  const grantedMs = Number(error.details.expected)
  if (!(grantedMs < leaseMs)) return undefined
  const graceMaxMs = Math.floor(leaseTimes(description, grantedMs).leastRemainingMs - marginMs)
  if (graceMs <= graceMaxMs) return undefined
  const shorter = graceMaxMs < 0 ? '' : `, or choose a grace of at most ${formatDuration(graceMaxMs)}`
  return invalid(
    'grace',
    `The grace of ${formatDuration(graceMs)} does not fit into the lease of ${formatDuration(grantedMs)} that the servers grant. ` +
      `Raise their maxSessionTimeout${shorter}.`,
  )
}

function invalid(option: string, message: string): MandateError<'INVALID_OPTIONS'> {
  return new MandateError('INVALID_OPTIONS', message, { option })
}

/**
 * Between SIGKILL and the end of the leadership, for a guard that wakes up late on a busy machine. A killed process stops
 * within a few ms; only freeing its memory takes longer (138 ms for 1 GB).
 */
function killMarginMs(leaseMs: number): number {
  return Math.min(200, Math.max(20, leaseMs / 10))
}
