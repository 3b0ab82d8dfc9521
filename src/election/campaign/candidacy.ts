import { rankOf } from '../../contract/backend.ts'
import type {
  Candidacy,
  CandidacyEvents,
  CandidacyRequest,
  Guarantee,
  LossReason,
  OngoingFailure,
  Session,
} from '../../contract/backend.ts'
import { HeldAdvisoryLeadership } from '../leadership/advisory-leadership.ts'
import { leaderOf, type LeaderOf } from '../observe/leader.ts'
import type { HandoverListeners } from '../leadership/handover-requests.ts'
import { leave } from '../leadership/leave.ts'
import type { HeldLeadershipBase, Win } from '../leadership/leadership-base.ts'
import { HeldLeadership } from '../leadership/leadership.ts'
import type { ElectionSettings } from '../options.ts'
import { trackUntilReleased } from '../leadership/release-on-exit.ts'
import { deadlinesOf } from '../leadership/session-deadline.ts'

export type Outcome =
  | { readonly is: 'won'; readonly leadership: HeldLeadershipBase }
  | { readonly is: 'ended'; readonly reason: LossReason; readonly cause: unknown }

/** What a campaign tells the backend about how soon it may win again after a release. */
export type Hints = Pick<CandidacyRequest, 'takesTurns' | 'memos'>

type EntryOptions = Required<Pick<CandidacyEvents, 'waiting' | 'rivalIsAlive'>> &
  HandoverListeners & { readonly hints?: Hints | undefined }

/** One candidacy, from entering the election to `release()`. */
export class Entry {
  /** Resolves with the win or the end, whichever comes first. A win's lease may already have expired in transit. */
  readonly outcome: Promise<Outcome>
  /** Undefined before the win. */
  leadership: HeldLeadershipBase | undefined
  readonly #settings: ElectionSettings
  readonly #session: Session
  readonly #candidacy: Candidacy
  /** The token of the win. An advisory leader has its rank here, which may change. */
  #token = 0n
  #decide!: (outcome: Outcome) => void
  #hasEnded = false
  #releasing: Promise<void> | undefined

  constructor(settings: ElectionSettings, session: Session, options: EntryOptions) {
    const { backend, name, exclusivity, priority, metadata } = settings
    const { waiting, rivalIsAlive, hints, onHandoverRequest, onDrain } = options
    const deadlines = deadlinesOf(session, backend.env.clock, backend.timing)
    this.#settings = settings
    this.#session = session
    this.outcome = new Promise((resolve) => (this.#decide = resolve))
    this.#candidacy = session.enter(
      { election: name, exclusivity, priority, metadata, ...hints },
      {
        waiting,
        rivalIsAlive,
        won: ({ token, renewal }) => {
          // A win that arrives after `release()` is ignored, because that call gives it back.
          if (this.leadership !== undefined || this.#hasEnded || this.#releasing !== undefined) return
          const tokenScope = session.scopeOf?.(name) ?? session.scope
          const deadline = deadlines.of(renewal)
          const win = {
            settings,
            tokenScope,
            candidacy: this.#candidacy,
            deadline,
            onHandoverRequest,
            onDrain,
          }
          const leadership = (this.leadership = leadershipOf(win, token))
          this.#token = token
          trackUntilReleased(session, leadership, settings.releaseOnExit)
          this.#decide({ is: 'won', leadership })
        },
        renewed: (renewal) => this.leadership?.extend(renewal),
        rankChanged: (order) => {
          this.#token = order
          if (this.leadership instanceof HeldAdvisoryLeadership) this.leadership.rankChanged(rankOf(order))
        },
        handoverRequested: (request) => this.leadership?.requestHandover(request),
        ended: ({ reason, cause }) => {
          this.#hasEnded = true
          this.leadership?.endedByStore(reason, cause)
          this.#decide({ is: 'ended', reason, cause })
        },
      },
    )
  }

  /** The winner as others see it. Undefined before the win. */
  get leader(): LeaderOf<Guarantee> | undefined {
    if (this.leadership === undefined) return undefined
    const { candidateId: id, proclaimed: metadata } = this.leadership
    return leaderOf({ id, token: this.#token, metadata }, this.#settings, this.#session)
  }

  /** The failure that keeps the candidacy from reaching the store. Undefined once it has won or been released. */
  get failure(): OngoingFailure | undefined {
    return this.leadership === undefined && this.#releasing === undefined
      ? this.#candidacy.failure
      : undefined
  }

  /** Whether an open transaction keeps this candidate's previous leadership in the store. */
  get isBehindTransaction(): boolean {
    return this.#candidacy.isBehindTransaction === true
  }

  /** Ends the candidacy, and releases what it won or may still win. Never rejects. */
  release(): Promise<void> {
    if (this.leadership !== undefined) return this.leadership.release()
    return (this.#releasing ??= this.#hasEnded ? Promise.resolve() : leave(this.#candidacy, this.#settings))
  }

  /** The machine is drained until `calledOff` aborts, so this leaves the queue, or tells the leadership. */
  drainBegins(calledOff: AbortSignal): void {
    if (this.leadership !== undefined) this.leadership.drainBegins(calledOff)
    else void this.release().then(() => this.#decide({ is: 'ended', reason: 'resigned', cause: undefined }))
  }
}

function leadershipOf(win: Win, token: bigint): HeldLeadershipBase {
  const isAdvisory = win.settings.backend.capabilities.guarantee === 'advisory'
  return isAdvisory ? new HeldAdvisoryLeadership(win, rankOf(token)) : new HeldLeadership(win, token)
}
