import { rankOf } from '../contract/backend.ts'
import type { CandidacyEvents, Guarantee, LossReason, OngoingFailure, Session } from '../contract/backend.ts'
import { HeldAdvisoryLeadership } from './advisory-leadership.ts'
import { leaderOf, type LeaderOf } from './leader.ts'
import { leave } from './leadership-base.ts'
import type { HeldLeadershipBase, Win } from './leadership-base.ts'
import { HeldLeadership } from './leadership.ts'
import type { ElectionSettings } from './options.ts'
import { trackUntilReleased } from './release-on-exit.ts'
import { deadlinesOf } from './session-deadline.ts'

export type Outcome =
  | { readonly is: 'won'; readonly leadership: HeldLeadershipBase }
  | { readonly is: 'ended'; readonly reason: LossReason; readonly cause: unknown }

/** One candidacy, from `enter()` to `release()`. */
export interface Entry {
  /** Resolves with the win or the end, whichever comes first. The lease of a win may have run out on the way. */
  readonly outcome: Promise<Outcome>
  /** Undefined before the win. */
  readonly leadership: HeldLeadershipBase | undefined
  /** The winner as others see it. Undefined before the win. */
  readonly leader: LeaderOf<Guarantee> | undefined
  /** What keeps the candidacy from reaching the store. Undefined after its win or release. */
  readonly failure: OngoingFailure | undefined
  /** Ends the candidacy, and releases what it won or may still win. Never rejects. */
  release(): Promise<void>
  /** Leaves the queue, or gives up the leadership as if an operator had asked for it. */
  giveWay(): void
}

type EntryEvents = Required<Pick<CandidacyEvents, 'waiting' | 'rivalIsAlive'>> &
  Pick<Win, 'onHandoverRequest'>

export function enter(
  settings: ElectionSettings,
  session: Session,
  { waiting, rivalIsAlive, onHandoverRequest }: EntryEvents,
): Entry {
  const { backend, name, exclusivity, priority, metadata } = settings
  const deadlines = deadlinesOf(session, backend.env.clock, backend.timing)
  let decide!: (outcome: Outcome) => void
  const outcome = new Promise<Outcome>((resolve) => (decide = resolve))
  let leadership: HeldLeadershipBase | undefined
  let leader: LeaderOf<Guarantee> | undefined
  let end: LossReason | undefined
  let releasing: Promise<void> | undefined
  const candidacy = session.enter(
    { election: name, exclusivity, priority, metadata },
    {
      waiting,
      rivalIsAlive,
      won: ({ token, renewal }) => {
        // `release()` gives back a win that arrives after it.
        if (leadership !== undefined || end !== undefined || releasing !== undefined) return
        const deadline = deadlines.of(renewal)
        leadership = leadershipOf(
          {
            settings,
            tokenScope: session.scopeOf?.(name) ?? session.scope,
            candidacy,
            deadline,
            onHandoverRequest,
          },
          token,
        )
        leader = leaderOf({ id: settings.candidateId, token, metadata }, settings, session)
        trackUntilReleased(session, leadership, settings.releaseOnExit)
        decide({ is: 'won', leadership })
      },
      renewed: (renewal) => leadership?.extend(renewal),
      rankChanged: (order) => {
        if (leadership instanceof HeldAdvisoryLeadership) leadership.rankChanged(rankOf(order))
      },
      handoverRequested: (request) => leadership?.requestHandover(request),
      ended: ({ reason, cause }) => {
        end = reason
        leadership?.endedByStore(reason, cause)
        decide({ is: 'ended', reason, cause })
      },
    },
  )
  const release = (): Promise<void> => {
    if (leadership !== undefined) return leadership.release()
    return (releasing ??= end === undefined ? leave(candidacy, settings) : Promise.resolve())
  }
  return {
    outcome,
    get leadership() {
      return leadership
    },
    get leader() {
      return leader
    },
    get failure() {
      return leadership === undefined && releasing === undefined ? candidacy.failure : undefined
    },
    release,
    giveWay: () => {
      if (leadership !== undefined) leadership.requestHandover({ to: null })
      else void release().then(() => decide({ is: 'ended', reason: 'resigned', cause: undefined }))
    },
  }
}

function leadershipOf(win: Win, token: bigint): HeldLeadershipBase {
  const isAdvisory = win.settings.backend.capabilities.guarantee === 'advisory'
  return isAdvisory ? new HeldAdvisoryLeadership(win, rankOf(token)) : new HeldLeadership(win, token)
}
