/** Answers requests while this peer has no data. */
import type { Membership } from '../membership/membership.ts'
import type { PeerStatus } from '../wire/messages.ts'
import type { Link } from './peer-engine.ts'
import type { Problem } from '../../../errors/kinds.ts'

/**
 * Only requests for the status are answered. Clients repeat all others, and get an answer once this peer takes part in
 * a cluster.
 */
export function answerOfBlank<ToHolder>(
  link: Link<ToHolder>,
  message: unknown,
  membership: Membership | undefined,
  status: PeerStatus | Problem | undefined,
): void {
  const { type, id } = message as Readonly<Record<string, unknown>>
  for (const leaseMs of leasesIn(message)) membership?.blank.foundLease(leaseMs)
  const reply: unknown = { type: 'status', id, status }
  if (type === 'status' && status !== undefined && 'peer' in status) link.send(reply as ToHolder)
}

/** The leases of sessions that may still lead under a cluster that this peer has forgotten. */
function leasesIn(message: unknown): readonly number[] {
  const { reattach, request, isNew, requests } = message as {
    readonly reattach?: boolean
    readonly request?: { readonly leaseMs?: number }
    readonly isNew?: boolean
    readonly requests?: readonly { readonly leaseMs?: number }[]
  }
  const pending =
    reattach === true && request !== undefined ? [request] : isNew === true ? [] : (requests ?? [])
  return pending.flatMap(({ leaseMs }) => leaseMs ?? [])
}
