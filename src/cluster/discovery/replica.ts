/**
 * The part of one replica in the founding of its cluster, and in its end. It does nothing but decide: others ask the
 * addresses, and keep what must not be forgotten.
 *
 * The founder alone decides that the cluster begins, once all members have accepted its plan. So a replica may leave a plan
 * or a cluster at any time: under its new storage id it is another replica, and to the others this is one more lost disk.
 */
import { grantorSilenceMs } from '../../lease/deadline.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { credible, type Leaderships } from '../wire/founding.ts'
import { awayWithFolders, decide, hasRunningCluster, type Vacancy } from './decision.ts'
import type { ReplicaOptions, SavedReplica } from './replica-options.ts'
import {
  replicasIn,
  type ClusterPlan,
  type Located,
  type ShownReplica,
  type View,
  type Voter,
  type VoterReplica,
} from '../wire/discovery-messages.ts'
import { foundersOf, learnVoters } from './voter-replicas.ts'
import { VoterWatch } from './voter-watch.ts'

/** The next oldest replica proposes a plan if the one before it does not. */
const NEXT_FOUNDER_MS = 10_000
/** The next spare claims a vote if the one before it does not, which may be cut off. Spares look every 2 s. */
const NEXT_SPARE_MS = 3000
/**
 * The time limit for the founder until all members have accepted. Members wait longer, because the founder may have
 * decided at the last moment.
 */
const ACCEPT_MS = 5000
const MICROS = 1000

export class Replica {
  readonly #options: ReplicaOptions
  readonly #startedAt: number
  #saved: SavedReplica
  /** The cluster without this replica that ran last. */
  #found: ClusterPlan | null = null
  /** The replicas that had its votes. */
  #foundVoters: readonly VoterReplica[] | undefined
  /** The highest token floor of a cluster that this replica has found, and when it found it. */
  #foundFloor: { readonly tokenFloor: number; readonly at: number } | undefined
  /** It ran when this replica looked last. */
  #seesCluster = false
  #waits: string | null = 'it has not looked for the others yet'
  #isForced = false
  /** Since when this replica could found a cluster. */
  #enoughSince: number | undefined
  /** The vote that no spare claims, and since when this replica has seen that. */
  #unclaimed: (Voter & { readonly since: number }) | undefined
  /** When this replica accepted its plan. */
  #acceptedAt: number
  /** For a founder: the members that have accepted its plan, by storage id. */
  readonly #acceptedBy = new Set<string>()
  #completeSince: number | undefined
  /** Undefined: this replica has not looked at the others since it is a voter. */
  #watch: VoterWatch | undefined
  #isLeaving = false
  #claimFailedAt: number | undefined
  /** The highest `claimFailedAt` of all replicas at the last look. Their clocks may be ahead of this one. */
  #lastFailureAt = 0
  /** The last write has failed. Until one succeeds, other replicas take the turn of this one. */
  #cannotWrite = false
  /** A write in the background has failed. */
  #isUnsaved = false
  /** Set once this process stops soon. It takes over nothing any more. */
  isStopping = false

  constructor(options: ReplicaOptions) {
    const { clock, random, saved, highestToken = 0 } = options
    this.#options = options
    this.#startedAt = Math.max(0, clock.wallMs())
    this.#acceptedAt = clock.monotonicMs()
    const start = saved ?? { storageId: random.id(), plan: null, isMember: false, longestLeaseMs: 0 }
    this.#saved = { ...start, highestToken: Math.max(highestToken, saved?.highestToken ?? 0) }
    if (saved === null) options.save(this.#saved)
  }

  /** The option `tokenBase`. It applies only to a new cluster. */
  get tokenBase(): number {
    return this.#options.highestToken ?? 0
  }

  get shown(): ShownReplica {
    const { id, cluster, expect, hasDisk, clock, leaseMaxMs } = this.#options
    const { storageId, plan, voter, voters, highestToken, longestLeaseMs } = this.#saved
    return credible({
      id,
      storageId,
      cluster,
      expect,
      startedAt: this.#startedAt,
      hasDisk,
      plan,
      isMember: this.isMember,
      waits: this.#waits,
      voter,
      // A spare whose cluster is gone tells its voters to spares that have restarted.
      voters: voters ?? (this.#seesCluster ? undefined : this.#foundVoters),
      ...(this.isMember && { vacant: this.#watch?.vacant ?? [] }),
      ...(this.#isUnavailable && { isStopping: true }),
      claimFailedAt: this.#claimFailedAt,
      // The clock stays ahead of the tokens, because no cluster gives one each microsecond.
      highestToken: Math.max(highestToken, Math.floor(clock.wallMs()) * MICROS - 1, this.#highestFoundToken),
      longestLeaseMs: Math.max(longestLeaseMs, leaseMaxMs),
    })
  }

  /** The clock of a founder may have been ahead of this one. So this adds the elapsed time to its token floor. */
  get #highestFoundToken(): number {
    if (this.#foundFloor === undefined) return 0
    const { tokenFloor, at } = this.#foundFloor
    return tokenFloor + Math.floor(this.#options.clock.monotonicMs() - at) * MICROS
  }

  /** The cluster in which this replica takes part, or of which it is a client; null: it has seen none. */
  get cluster(): ClusterPlan | null {
    return this.voter === null ? this.#found : this.#saved.plan
  }

  /** The voter that this replica is, or is about to be, in its cluster. Null: none. */
  get voter(): PeerId | null {
    const { isMember, voter } = this.#saved
    if (this.#isLeaving || (!isMember && voter === undefined)) return null
    return voter?.id ?? this.#options.id
  }

  get isMember(): boolean {
    return this.#saved.isMember && !this.#isLeaving
  }

  /** This member has given up its cluster: call `leave` once it does not vote there any more. */
  get isLeaving(): boolean {
    return this.#isLeaving
  }

  /** The plan to offer to the others; null: there is none. */
  get proposal(): ClusterPlan | null {
    const { plan, isMember } = this.#saved
    return plan?.founder === this.#options.id && !isMember ? plan : null
  }

  /** Another replica offers a plan. Accepts it if it is the first one. */
  offered(plan: ClusterPlan): void {
    const { id, cluster, expect } = this.#options
    const isNamed = plan.members.some((each) => each.id === id && each.storageId === this.#saved.storageId)
    const isSame = plan.members.length === expect && plan.cluster === cluster
    if (this.#saved.plan === null && !this.#seesCluster && isNamed && isSame) this.#accept(plan)
  }

  /** The user founds the cluster with the replicas that are seen. */
  found(): void {
    // A later call would found another cluster, whose replicas the user has not seen.
    this.#isForced = this.#saved.plan === null
  }

  /** `named`: the addresses of the look-up. A member also asks where the other members were. */
  saw(view: View, named: ReadonlySet<string>): void {
    const { plan, isMember, voter } = this.#saved
    if (this.#isLeaving) return
    this.#lastFailureAt = Math.max(0, ...replicasIn(view).map(({ replica }) => replica.claimFailedAt ?? 0))
    if (plan === null) this.#look(view)
    else if (!isMember && voter === undefined) this.#await(plan, view)
    else {
      this.#watch ??= new VoterWatch(plan)
      const voters = learnVoters(plan, view, this.#saved.voters)
      const own = { ...this.shown, voters }
      this.#isLeaving = this.#watch.saw(own, view, named, this.#options.clock.monotonicMs())
      if (voters !== this.#saved.voters || this.#isUnsaved) this.#keepLater({ ...this.#saved, voters })
    }
  }

  /** The cluster has let the voter in that this replica took over. */
  wasLetIn(): void {
    if (!this.#saved.isMember) this.#begin()
  }

  /** The cluster does not count this voter any more, or never let it in. */
  wasReplaced(): void {
    this.#isLeaving = this.voter !== null
  }

  /**
   * The user says that the missing voters never return. A spare whose cluster is gone stops waiting for them.
   * True: too few voters are left, so this one leaves the cluster.
   */
  recover(): boolean {
    if (!this.#seesCluster) this.#foundVoters = undefined
    if (this.isMember && this.#watch?.isStuck === true) this.#isLeaving = true
    return this.#isLeaving
  }

  /** Another replica has stopped for good. */
  stopped(storageId: string): void {
    this.#watch?.left(storageId)
  }

  // ---- blank ----------------------------------------------------------------------------------------------------

  #look(view: View): void {
    const { clock, isManual } = this.#options
    if (this.#cannotWrite) this.#tryDisk()
    const now = clock.monotonicMs()
    const decision = decide(this.shown, view, this.#isForced)
    this.#seesCluster = decision.is === 'join'
    this.#waits = decision.is === 'wait' ? decision.reason : null
    const voter = this.#voterToClaim(decision.is === 'join' ? decision.vacancy : undefined, now)
    if (decision.is === 'join') {
      const { plan } = decision
      this.#foundVoters = learnVoters(plan, view, this.#found?.id === plan.id ? this.#foundVoters : undefined)
      this.#found = plan
      if (plan.tokenFloor > this.#highestFoundToken)
        this.#foundFloor = { tokenFloor: plan.tokenFloor, at: now }
      if (voter !== undefined && !this.#isUnavailable)
        this.#keep({ ...this.#saved, plan, voter, voters: learnVoters(plan, view) })
    }
    const isForced = this.#isForced
    this.#isForced = false
    if (decision.is !== 'found') return void (this.#enoughSince = undefined)
    this.#enoughSince ??= now
    const { members, rank } = decision
    const away = isForced ? undefined : awayWithFolders(view, this.#foundVoters)
    if (away !== undefined) this.#waits = away
    else if (isManual && !isForced) this.#waits = 'it waits for `mandate bootstrap`'
    else if (isForced || now - this.#enoughSince >= rank * NEXT_FOUNDER_MS) this.#propose(members)
    else this.#waits = `${members[0]?.replica.id} founds the cluster`
  }

  #voterToClaim(vacancy: Vacancy | undefined, now: number): Voter | undefined {
    const before = this.#unclaimed
    this.#unclaimed = undefined
    if (vacancy === undefined) return undefined
    const { voter, rank } = vacancy
    const since = before?.id === voter.id && before.turn === voter.turn ? before.since : now
    if (now - since >= rank * NEXT_SPARE_MS) return voter
    this.#unclaimed = { ...voter, since }
    return undefined
  }

  #tryDisk(): void {
    try {
      this.#keep(this.#saved)
    } catch {
      // The first failure was thrown. This replica stays a client meanwhile.
    }
  }

  get #isUnavailable(): boolean {
    return this.isStopping || this.#cannotWrite
  }

  #propose(members: readonly Located[]): void {
    const { id, cluster, bounds, random } = this.#options
    const longestLeaseMs = Math.max(...members.map(({ replica }) => replica.longestLeaseMs))
    this.#accept({
      id: random.id(),
      cluster,
      founder: id,
      members: members.map(({ address, replica: { id: peer, storageId, hasDisk } }) => {
        return { id: peer, storageId, address, hasDisk }
      }),
      tokenFloor: Math.max(...members.map(({ replica }) => replica.highestToken + 1)),
      waitMs: grantorSilenceMs(longestLeaseMs, bounds),
    })
  }

  #accept(plan: ClusterPlan): void {
    this.#keep({ ...this.#saved, plan, voters: foundersOf(plan) })
    this.#acceptedAt = this.#options.clock.monotonicMs()
    this.#acceptedBy.clear()
    this.#completeSince = this.#enoughSince = undefined
    this.#found = null
    this.#foundVoters = undefined
    this.#isForced = false
    this.#waits = `the cluster of ${plan.members.map((each) => each.id).join(', ')} begins soon`
  }

  #keep(saved: SavedReplica): void {
    this.#cannotWrite = true
    this.#options.save(saved)
    this.#cannotWrite = this.#isUnsaved = false
    this.#saved = saved
  }

  /** A leader in this process must not wait for the disk. After a failure `#keep` writes, and throws the error. */
  #keepLater(saved: SavedReplica): void {
    const { saveLater } = this.#options
    if (saveLater === undefined || this.#isUnsaved) return this.#keep(saved)
    this.#saved = saved
    saveLater(saved).catch(() => (this.#isUnsaved = true))
  }

  // ---- between a plan and its cluster -----------------------------------------------------------------------------

  #await(plan: ClusterPlan, view: View): void {
    const { id, clock } = this.#options
    const now = clock.monotonicMs()
    const partners = replicasIn(view).filter(({ replica }) => replica.plan?.id === plan.id)
    if (partners.some(({ replica }) => replica.isMember)) return this.#begin()
    if (hasRunningCluster(view)) return this.leave()
    if (plan.founder !== id) {
      if (now - this.#acceptedAt >= 2 * ACCEPT_MS + plan.waitMs) this.leave()
      return
    }
    this.#acceptedBy.add(this.#saved.storageId)
    for (const { replica } of partners) this.#acceptedBy.add(replica.storageId)
    if (plan.members.every(({ storageId }) => this.#acceptedBy.has(storageId))) this.#completeSince ??= now
    if (this.#completeSince === undefined) {
      if (now - this.#acceptedAt >= ACCEPT_MS) this.leave()
    } else if (now - this.#completeSince >= plan.waitMs) this.#begin()
  }

  #begin(): void {
    this.#keep({ ...this.#saved, isMember: true })
    this.#foundVoters = this.#claimFailedAt = undefined
    this.#watch = undefined
    this.#waits = null
  }

  /** Becomes another replica without data. `known`: the leaderships in the cluster that it leaves. */
  leave(known: Leaderships = this.#saved): void {
    const { random, clock } = this.#options
    this.#isLeaving = false
    this.#watch = undefined
    const { highestToken, longestLeaseMs, voter, isMember } = this.#saved
    if (voter !== undefined && !isMember)
      this.#claimFailedAt = Math.max(this.#lastFailureAt + 1, clock.wallMs())
    this.#keep({
      storageId: random.id(),
      plan: null,
      isMember: false,
      highestToken: Math.max(highestToken, known.highestToken),
      longestLeaseMs: Math.max(longestLeaseMs, known.longestLeaseMs),
    })
  }
}
