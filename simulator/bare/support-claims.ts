/** Claims about voters that support sessions and withdraw from silent ones (`embedded/protocols/support`). */
import { majoritySize } from '../../src/embedded/protocols/quorum/majority.ts'
import type {
  KeepaliveAck,
  KeepaliveRefusal,
  SessionKey,
  WithdrawAnswer,
  Withdrawal,
} from '../../src/embedded/protocols/support/types.ts'
import type { CorePlan } from '../core/core-plan.ts'
import { about, LeadershipClaims, leasesOf } from './leadership-claims.ts'

const ofSupport = [
  'no-support-after-withdrawal',
  'withdrawal-before-answer',
  'withdrawal-after-silence',
  'withdrawn-is-over',
] as const
type SupportClaim = (typeof ofSupport)[number]

/** The state of one voter over all its runs. */
interface VoterMemory {
  /** By session, the highest withdrawn epoch, which is durable or being written by this run. */
  withdrawn: Map<SessionKey, number>
  /** By session, the epochs whose withdrawal is durable. */
  readonly durable: Map<SessionKey, number[]>
  /** By session, the true time of its last message. */
  readonly heardAt: Map<SessionKey, number>
  startedAt: number
}

export abstract class SupportClaims<Own extends string = never> extends LeadershipClaims<Own | SupportClaim> {
  /** The clocks of the voters. */
  protected readonly majority: number
  readonly #voters: readonly VoterMemory[]
  readonly #leaseMsOf: (session: SessionKey) => number
  /** By session and epoch, the voters with a durable withdrawal. */
  readonly #withdrawnBy = new Map<string, Set<number>>()

  constructor(own: readonly Own[], plan: CorePlan, now: () => number) {
    super([...ofSupport, ...own], now)
    const { peers } = plan
    this.majority = majoritySize(peers.length)
    this.#leaseMsOf = leasesOf(plan)
    this.#voters = peers.map(() => ({
      withdrawn: new Map(),
      durable: new Map(),
      heardAt: new Map(),
      startedAt: 0,
    }))
  }

  /** A majority has let the session continue in a later epoch. */
  protected abstract hasMovedOn(withdrawal: Withdrawal): boolean

  /** Another session has the candidate id. This one may be dropped without having been silent. */
  protected isSuperseded(_session: SessionKey): boolean {
    return false
  }

  /** The places of voters. */
  withdrawnBy({ session, epoch }: Withdrawal): ReadonlySet<number> {
    return this.#withdrawnBy.get(`${session} ${epoch}`) ?? new Set()
  }

  /** Enough voters have withdrawn for an expiry, so the session must not be valid any more. */
  protected isWithdrawn(withdrawal: Withdrawal): boolean {
    return this.withdrawnBy(withdrawal).size >= this.majority
  }

  started(voter: number): void {
    const memory = this.#of(voter)
    memory.startedAt = this.now()
    memory.heardAt.clear()
    // A record that was being written, and that no message mentioned, may be forgotten.
    memory.withdrawn = new Map([...memory.durable].map(([session, epochs]) => [session, Math.max(...epochs)]))
  }

  heard(voter: number, session: SessionKey): void {
    this.#of(voter).heardAt.set(session, this.now())
  }

  /** Called when a record is passed to the disk. */
  withdraws(voter: number, { session, epoch }: Withdrawal): void {
    const { startedAt, heardAt, withdrawn } = this.#of(voter)
    withdrawn.set(session, Math.max(epoch, withdrawn.get(session) ?? 0))
    const heard = this.isSuperseded(session) ? -Infinity : (heardAt.get(session) ?? -Infinity)
    const silentMs = this.now() - Math.max(startedAt, heard)
    const leaseMs = this.#leaseMsOf(session)
    this.ensure(silentMs >= leaseMs, 'withdrawal-after-silence', () => {
      return `peer ${voter + 1} withdraws from ${session} at ${this.now()}, silent for ${silentMs} of ${leaseMs} ms`
    })
  }

  /** Called when a record is durable. */
  withdrew(voter: number, withdrawal: Withdrawal): void {
    const { session, epoch } = withdrawal
    const { durable } = this.#of(voter)
    durable.set(session, [...(durable.get(session) ?? []), epoch])
    const key = `${session} ${epoch}`
    this.#withdrawnBy.set(key, (this.#withdrawnBy.get(key) ?? new Set()).add(voter))
    if (!this.isWithdrawn(withdrawal) || this.hasMovedOn(withdrawal)) return
    for (const leadership of this.leading) {
      if (leadership.session !== session) continue
      this.ensure(!leadership.isValid(), 'withdrawn-is-over', () => {
        return `${about(leadership)} is valid at ${this.now()}, although a majority withdrew epoch ${epoch} of ${session}`
      })
    }
  }

  /** Called before a message is sent. */
  tells(voter: number, message: KeepaliveAck | KeepaliveRefusal | WithdrawAnswer): void {
    const { withdrawn, durable } = this.#of(voter)
    const { type, session, epoch } = message
    if (type === 'keepalive-ack') {
      const last = withdrawn.get(session) ?? 0
      this.ensure(epoch > last, 'no-support-after-withdrawal', () => {
        return `peer ${voter + 1} acknowledges ${session} in epoch ${epoch} at ${this.now()}, and withdrew ${last} before`
      })
      return
    }
    const isRefusal = type === 'keepalive-refusal'
    if (isRefusal && message.reason !== 'withdrawn') return
    // A refusal means that the voter withdrew from this epoch or a later one.
    const isDurable =
      durable.get(session)?.some((one) => one === epoch || (isRefusal && one > epoch)) === true
    this.ensure(isDurable, 'withdrawal-before-answer', () => {
      return `peer ${voter + 1} sends ${type} for ${session} in epoch ${epoch}; that is not on its disk`
    })
  }

  #of(voter: number): VoterMemory {
    return this.#voters[voter] as VoterMemory
  }
}
