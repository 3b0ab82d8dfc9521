/**
 * The part of a peer without data in the founding of a cluster (`membership.ts`). Such a peer could have forgotten a vote.
 *
 * 1. It waits until every lease that it may have supported is over, and until members had time to connect. A majority of such
 *    peers founds a cluster. The peer with the lowest id proposes it, and takes part once another peer does. So a proposal
 *    that arrives too late commits nobody.
 * 2. It joins a living cluster if so many members do not know its id that it never voted there with a majority.
 * 3. The members may have changed, and the log that says so is lost. So a list with more peers than the first ones needs all of
 *    them without data: then no majority of any of them is left. The first peers found the cluster, and the others join it.
 */
import { grantorSilenceMs } from '../../lease/deadline.ts'
import { longestClientLeaseMs } from '../../lease/timing-rules.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { credible, type Founding, type Leaderships, type ShownMembership } from '../wire/founding.ts'
import { blankReason, type Rival } from '../wire/refusals.ts'
import type { MembershipEvents, MembershipOptions } from './membership-options.ts'
import type { Seen, SeenPeers, Shown } from './seen-peers.ts'
import type { Problem } from '../../errors/kinds.ts'

/**
 * A blank peer founds no cluster for so long after a member told it that there are other members, or refused it. They may be a
 * majority without those with which the cluster began.
 */
const MOVED_MS = 60_000
/**
 * A blank peer founds no cluster before members that its list lacks had time to dial it. A link pauses for at most 500 ms
 * (`links/peer-link.ts`), and then has to connect. A client that leads pauses for less (`links/client.ts`).
 */
const DIALLED_MS = 600
/** A blank peer of another cluster that was not met for so long was stopped, or has got the right list. */
const RIVAL_MS = 5 * DIALLED_MS
/** A shorter wait for a lease is over before a user has read about it. */
const NOTABLE_WAIT_MS = 3000
const MICROS = 1000

export class BlankMembership {
  readonly #options: MembershipOptions
  readonly #events: MembershipEvents
  readonly #seen: SeenPeers
  readonly #since: number
  /** Members that have accepted this peer, and have written that down. */
  readonly #letInBy = new Map<PeerId, Seen>()
  #proposal: Founding | null = null
  #known: Leaderships
  #isJoining = false
  /** The time since which enough peers have been ready to found a cluster. */
  #enoughSince: number | undefined
  /** When a member showed other members last. */
  #movedAt = -Infinity
  #refusedAt = -Infinity
  #otherClusterAt = -Infinity
  #rival = { id: '', until: -Infinity }
  /** A cluster with this list has run, so a rival is the one with the wrong list. */
  #isListRight: boolean
  /** The user says that the missing peers never return. */
  #othersAreLost = false
  /** The longest lease of the sessions in this process. Probably they had the same lease before. */
  #expectedLeaseMs = 0

  constructor(options: MembershipOptions, events: MembershipEvents, seen: SeenPeers) {
    const { clock, left, leaseMs } = options
    this.#options = options
    this.#events = events
    this.#seen = seen
    this.#since = clock.monotonicMs()
    this.#isListRight = left !== null
    if (left?.hasOtherMembers === true) this.#movedAt = this.#since
    this.#known = {
      highestToken: left?.highestToken ?? 0,
      longestLeaseMs: Math.max(leaseMs, left?.longestLeaseMs ?? 0),
    }
  }

  get shown(): ShownMembership {
    // The clock stays ahead of the tokens, because no cluster grants one each microsecond. The latest clock of the
    // founders counts.
    const micros = Math.floor(this.#options.clock.wallMs()) * MICROS
    const highestToken = Math.max(micros - 1, this.#known.highestToken)
    const isReady = this.readyInMs <= 0
    return credible({ ...this.#known, founding: null, isReady, proposal: this.#proposal, highestToken })
  }

  /** With which peers a cluster begins. Empty: this process does not know them. */
  get #first(): readonly PeerId[] {
    return this.#options.firstPeers ?? this.#options.peers
  }

  get #joinsOnly(): boolean {
    return !this.#first.includes(this.#options.self)
  }

  /**
   * How long this peer still waits for members that may dial it, and for the leases that it may have supported. If all peers
   * have no data, none of them leads, and a client that leads shows its lease when it connects.
   */
  get readyInMs(): number {
    if (this.#joinsOnly || this.#hasMetOtherCluster || this.hasRival || this.#mayHaveMoved) return Infinity
    return Math.max(
      this.#since + DIALLED_MS - this.#options.clock.monotonicMs(),
      this.#untilOver(this.#awaitedLeaseMs),
    )
  }

  get #awaitedLeaseMs(): number {
    return Math.max(this.#known.longestLeaseMs, this.#allAreBlank ? 0 : this.#expectedLeaseMs)
  }

  get #allAreBlank(): boolean {
    const blank = new Set(this.#seen.blank.map(([peer]) => peer))
    const { self, peers } = this.#options
    return [...this.#first, ...peers].every((peer) => peer === self || blank.has(peer))
  }

  /** A majority may run without most of the first peers. */
  get #mayHaveMoved(): boolean {
    if (this.#othersAreLost) return this.#seen.hasMember
    if (this.#isRecent(this.#refusedAt)) return true
    return (this.#isLaterList || this.#isRecent(this.#movedAt)) && !this.#allAreBlank
  }

  get #hasMetOtherCluster(): boolean {
    return this.#isRecent(this.#otherClusterAt)
  }

  get hasRival(): boolean {
    return !this.#othersAreLost && !this.#isListRight && this.#options.clock.monotonicMs() < this.#rival.until
  }

  #isRecent(at: number): boolean {
    return this.#options.clock.monotonicMs() - at < MOVED_MS
  }

  /** A member does not know this peer: a cluster runs. */
  refused(): void {
    this.#refusedAt = this.#options.clock.monotonicMs()
  }

  /**
   * One of the peers belongs to a running cluster with another id. Probably this process was started with a wrong list, and
   * would found a second cluster.
   */
  metOtherCluster(): void {
    this.#otherClusterAt = this.#options.clock.monotonicMs()
  }

  /** One of the two lists is wrong. The first rival is remembered, so that the reason for the wait does not change. */
  metRival({ id, hasData }: Rival): void {
    const until = Math.max(
      this.#rival.until,
      this.#options.clock.monotonicMs() + (hasData ? MOVED_MS : RIVAL_MS),
    )
    this.#rival = { id: this.hasRival ? this.#rival.id : id, until }
  }

  /** The user says that the peers that are missing never return. */
  giveUpOthers(): void {
    this.#othersAreLost = true
    this.found()
  }

  #untilOver(leaseMs: number): number {
    const { clock, bounds } = this.#options
    return this.#since + grantorSilenceMs(leaseMs, bounds) - clock.monotonicMs()
  }

  /** A session in this process has this lease, and probably had it before. */
  expectLease(leaseMs: number): void {
    this.#expectedLeaseMs = Math.max(this.#expectedLeaseMs, leaseMs)
  }

  /**
   * A client that connects may lead by an earlier cluster. Leases that are too long for clients were never granted to
   * it.
   */
  foundLease(leaseMs: number): void {
    if (leaseMs <= longestClientLeaseMs(this.#options))
      this.#learn({ highestToken: 0, longestLeaseMs: leaseMs })
  }

  #learn({ highestToken, longestLeaseMs }: Leaderships): void {
    this.#known = {
      highestToken: Math.max(this.#known.highestToken, highestToken),
      longestLeaseMs: Math.max(this.#known.longestLeaseMs, longestLeaseMs),
    }
  }

  /** Another peer shows itself. `letsIn`: it has accepted this one. Returns why the two cannot work together yet. */
  met(peer: PeerId, shown: Shown, letsIn: boolean): string {
    const seen = this.#seen.note(peer, shown, () => false)
    const { self, storageId, peers } = this.#options
    const { founding, address = '' } = seen
    if (seen.peers !== undefined || (founding !== null && !peers.includes(peer))) {
      this.#movedAt = seen.at
      this.#events.meet?.({ [peer]: address, ...seen.peers })
    }
    this.#learn(seen)
    this.#isListRight ||= founding !== null
    if (founding !== null && letsIn) this.#letInBy.set(peer, seen)
    const letIn = [...this.#letInBy.values()].filter((by) => by.founding?.id === founding?.id)
    // Another peer may have accepted the proposal of this one. Then this peer accepts no other proposal.
    const accepts = this.#proposal === null && this.readyInMs <= 0
    const offered = founding ?? (accepts ? seen.proposal : null)
    const isFounder = offered?.members[self] === storageId
    // Once the members have changed, the log says who votes.
    const isNew = this.#isLaterList || [this.#movedAt, this.#refusedAt].some((at) => this.#isRecent(at))
    // This peer has shown that it is ready. Since then, a client may have shown a longer lease.
    if (offered !== null && isFounder && this.#untilOver(this.#known.longestLeaseMs) <= 0)
      this.#join(offered, false)
    else if (
      founding !== null &&
      // A new peer does not vote before the log names it, so one member may let it in. There may be only one.
      letIn.length >= (isNew ? 1 : peers.length - majoritySize(peers.length) + 1)
    )
      // Some of them may not know the earlier folder.
      this.#join(founding, isNew || letIn.some(({ replaces }) => replaces === true))
    else this.found()
    return this.problem.reason
  }

  get #isLaterList(): boolean {
    const first = this.#first
    return this.#options.peers.some((peer) => !first.includes(peer))
  }

  /** The reason why this peer does not answer. */
  get problem(): Problem {
    const blank = blankReason(this.#options.self)
    const obstacle = this.#obstacle
    if (obstacle === undefined && this.waitsForLongLease) {
      const reason = `${blank} from its start for the longest lease (${this.#awaitedLeaseMs / 1000} s), because an earlier leader may still be valid`
      return { kind: 'blank-peer-awaits-lease', reason }
    }
    const voters = this.#isLaterList ? `the initial peers: ${this.#first.join(', ')}` : 'the peers'
    return { kind: 'blank-peer', reason: `${blank} ${obstacle ?? `for a majority of ${voters}`}` }
  }

  /** What this peer waits for, other than a majority and the end of earlier leases. */
  get #obstacle(): string | undefined {
    const hasMoved = this.#isRecent(this.#movedAt)
    if (this.#seen.hasOldVersion)
      return `until the others admit it. A peer of version 0.1.0 can prevent that: upgrade it`
    if (this.#seen.hasMember)
      return `until the others admit it or reinitialize with it${hasMoved ? '. A removed peer that still runs can prevent that' : ''}`
    if (this.#hasMetOtherCluster) return `for a minute after it met another cluster at the address of a peer`
    if (this.hasRival)
      return `for up to a minute after it met peer '${this.#rival.id}' of another cluster: give all processes the same peers`
    if (this.#first.length === 0)
      return `for a member of its cluster. If no member has its directory any more, add the initial peers to the list again, or bootstrap a new cluster: see "Adding and removing peers" in docs/backends/raft.md`
    if (this.#isLaterList && !this.#othersAreLost && !this.#allAreBlank)
      return `for all peers of its list. If some never return, run \`mandate recover\``
    if (this.#mayHaveMoved)
      return `for a minute after it met a cluster with other members. If they never return, run \`mandate recover\``
    return undefined
  }

  get waitsForLongLease(): boolean {
    return this.#untilOver(this.#awaitedLeaseMs) > NOTABLE_WAIT_MS
  }

  /** True if this peer only waits for a cluster that runs. */
  get isShutOut(): boolean {
    return this.#first.length === 0 || this.#seen.hasMember
  }

  /** `replaces`: an earlier folder of this peer belonged to a member. */
  #join(founding: Founding, replaces: boolean): void {
    if (this.#isJoining) return
    this.#isJoining = true
    this.#events.join(founding, replaces)
  }

  /** Among enough ready peers, the one with the lowest id proposes a founding. */
  found(): void {
    const { self, storageId, clock, random, bounds } = this.#options
    if (this.#isJoining || this.#seen.hasOldVersion) return
    const now = clock.monotonicMs()
    const first = this.#first
    const blank = [[self, { ...this.shown, storageId }] as const, ...this.#seen.blank]
    const ready = blank.filter(([peer, { isReady }]) => isReady && first.includes(peer))
    const members = Object.fromEntries(ready.map(([peer, shown]) => [peer, shown.storageId]))
    const isEnough = ready.length >= majoritySize(first.length)
    this.#enoughSince = isEnough ? (this.#enoughSince ?? now) : undefined
    // Other peers may have accepted the proposal. It is kept as long as all its members are there.
    const proposed = Object.entries(this.#proposal?.members ?? {})
    if (proposed.length > 0 && proposed.every(([peer, storage]) => members[peer] === storage)) return
    this.#proposal = null
    if (this.#enoughSince === undefined) return
    // Waits for peers that are almost ready, because two groups might found a cluster each. Peers that only join are never
    // ready, and may have supported a lease until now.
    const isWaiting = this.#isLaterList || ready.length < blank.length
    if (isWaiting && now - this.#enoughSince < grantorSilenceMs(this.#known.longestLeaseMs, bounds)) return
    if (Object.keys(members).toSorted()[0] !== self) return
    const tokenFloor = Math.max(...blank.map(([, { highestToken }]) => highestToken + 1))
    this.#proposal = { id: random.id(), tokenFloor, members }
    if (first.length === 1) this.#join(this.#proposal, false)
    else this.#events.show()
  }
}
