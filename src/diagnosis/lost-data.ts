/**
 * What a reader makes of the wait after lost data, in which a database holds back every lock and every new leader. Each
 * failover is followed by one, so it is a note. It is a problem only if it is longer than the reader's own lease.
 */
import type { Backend, Guarantee } from '../contract/backend.ts'
import type { DataLossWait, ElectionListing } from '../contract/election-list.ts'
import { isHeldBack } from '../lock-contract/stored-names.ts'
import { roughDuration } from '../input/duration.ts'
import { isHeldAsLock } from '../lock-contract/recognition.ts'
import type { Problem } from './problems.ts'

/** The bid that reveals a loss has won just before the wait is written down. */
const BEFORE_WAIT_MS = 500

export const HELD_BACK = 'locks and new leaders are held back'

/** The writer of a wait may have rounded its length up. */
export function isLong({ leaseMs }: DataLossWait, { timing }: Backend<Guarantee>): boolean {
  return leaseMs > timing.leaseMs + 1
}

/** Only the winner of a lock says that it may not work yet. Any other may not if it has won during the wait. */
export function hasHeldBackWinner(
  { leader, heldMs }: ElectionListing,
  wait: DataLossWait | undefined,
): boolean {
  if (leader === null) return false
  if (isHeldAsLock(leader.metadata)) return isHeldBack(leader.metadata)
  return wait !== undefined && heldMs !== null && heldMs < wait.leaseMs - wait.leftMs + BEFORE_WAIT_MS
}

/**
 * The application that seems to use this election. Its list of jobs normally tells that for certain, but a list that was
 * lost can be written again only after the wait.
 */
export function likelyApplicationOf(election: string): string | undefined {
  return /^(.+?)\.(?:jobs$|(?:jobs|job|loop|keys|lock)\.)/.exec(election)?.[1]
}

/** As in `2027-01-09 03:00:00 UTC`. */
export function endOfWait({ endsAt }: DataLossWait): string {
  return new Date(Math.ceil(endsAt / 1000) * 1000).toISOString().replace(/T(.+)\.\d+Z$/, ' $1 UTC')
}

export function describeWait(wait: DataLossWait): string {
  const end = `${roughDuration(wait.leftMs)}, until ${endOfWait(wait)}`
  return `The store holds back every lock and every new leader for another ${end}, because it may have lost data`
}

export function longWaitProblem(wait: DataLossWait): Problem {
  const whose = wait.candidateId === undefined ? 'a replica' : `the candidate '${wait.candidateId}'`
  return {
    kind: 'backend',
    headline: HELD_BACK,
    description: `${describeWait(wait)}, and ${whose} has a lease of ${roughDuration(wait.leaseMs)}`,
    advice:
      'The wait ends by itself, and a restart does not shorten it. To make the next one shorter, shorten that lease. If only some of your work needs it, give that work a backend with its own prefix.',
    command: null,
  }
}
