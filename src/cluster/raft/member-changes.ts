/**
 * Changes the members while this peer leads: as operators want it, as most voters were started, and in place of dead voters. What
 * is wanted is in the log, so the next leader goes on with it.
 */
import { isMandateError, MandateError } from '../../errors.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import { changeObstacle, hasCaughtUp, isAnswering } from '../../protocols/raft/members.ts'
import { heartbeatIntervalMs, membersOf } from '../../protocols/raft/state.ts'
import type { Members } from '../../protocols/raft/types.ts'
import type { ClusterMembers } from '../wire/messages.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import { delaysChange, type SilentSession } from './expiry-first.ts'
import type { PiggybackSender } from './piggyback-sender.ts'
import type { RaftRunner } from './raft-runner.ts'
import { nextChange, type MemberHealth, type WantedVoters } from './replacement.ts'

/** As many as a list of peers may have. */
const VOTERS_MAX = 63
/** Handshakes show the peers. */
const TEXT_MAX = 8 * 1024
/** A peer that was started with a new list repeats it as often. */
const TELL_MS = 1000

export interface MembersRequest {
  /** id → address. */
  readonly add: Readonly<Record<PeerId, string>>
  readonly remove: readonly PeerId[]
}

export class MemberChanges {
  readonly #options: Pick<PeerOptions, 'peers' | 'listed' | 'wantedVoters'>
  readonly #first: readonly PeerId[]
  readonly #raft: RaftRunner
  /** Lists that the log does not have, as other peers were started with them. */
  #toldAt = -Infinity
  readonly #lists = new Map<PeerId, Readonly<Record<PeerId, string>>>()
  /** Peers that this process has seen as added by a command. A list that names one does not bring it back. */
  readonly #addedByCommand = new Set<PeerId>()
  /** Since when the leader of this term has had voters to change. */
  #due: { readonly term: number; readonly since: number } | null = null

  /** `first`: the voters with which the cluster began. */
  constructor(
    options: Pick<PeerOptions, 'peers' | 'listed' | 'wantedVoters'>,
    first: readonly PeerId[],
    raft: RaftRunner,
  ) {
    this.#options = options
    this.#first = first
    this.#raft = raft
  }

  get shown(): ClusterMembers {
    const { raft } = this.#raft
    const { voters, learners, outgoing, since } = membersOf(raft)
    const isCommitted = outgoing === undefined && since.index <= raft.commitIndex
    // The log keeps the address with which a peer was added. The list of this process comes first.
    const { listed = {} } = this.#options
    const wanted = Object.entries(this.#wanted).map(
      ([peer, address]) => [peer, listed[peer] ?? address] as const,
    )
    return { voters, learners, wanted: Object.fromEntries(wanted), isCommitted }
  }

  /**
   * Until an operator asks for others, the first voters are wanted. One that lost its folder comes back. A peer that joined later
   * does not know them, and a log that passed through an older version may name voters without saying that they are wanted.
   */
  get #wanted(): Readonly<Record<PeerId, string>> {
    const { peers } = this.#options
    const { wanted, voters } = membersOf(this.#raft.raft)
    const present = [...new Set([...this.#first, ...voters])]
    return wanted ?? Object.fromEntries(present.map((peer) => [peer, peers[peer] ?? '']))
  }

  /**
   * True: it is decided, and peers that are only removed do not vote. Until then the operator asks again.
   * @throws INVALID_OPTIONS
   */
  request({ add, remove }: MembersRequest, list = this.#list): boolean {
    const { raft } = this.#raft
    const { listed = {} } = this.#options
    const before = this.#wanted
    const wanted = Object.fromEntries(
      Object.entries({ ...before, ...add }).filter(([peer]) => !remove.includes(peer)),
    )
    const count = Object.keys(wanted).length
    if (count === 0 || count > VOTERS_MAX || textOf(wanted).length > TEXT_MAX) {
      const message = `the cluster would have ${count} voters: leave 1 to ${VOTERS_MAX}, with short addresses`
      throw new MandateError('INVALID_OPTIONS', message, { option: 'members', value: count })
    }
    const moved = Object.keys(add).find((peer) => (listed[peer] ?? add[peer]) !== add[peer])
    if (moved !== undefined) {
      const message = `the peers were started with '${moved}' at ${listed[moved]}: give the new peer another id, or restart them with its new address and then repeat this change`
      throw new MandateError('INVALID_OPTIONS', message, { option: 'members', value: add[moved] })
    }
    if (raft.role.name !== 'leader') return false
    const { voters, learners, disks } = membersOf(raft)
    if (textOf(wanted) !== textOf(before) || !isSame(list, this.#list)) {
      this.#change({ voters, learners, ...(disks && { disks }), wanted, list })
      return false
    }
    const isReplaced = Object.keys(add).length > 0
    return this.shown.isCommitted && (isReplaced || !remove.some((peer) => voters.includes(peer)))
  }

  // ---- lists of peers ---------------------------------------------------------------------------------------------

  get #list(): readonly PeerId[] {
    return membersOf(this.#raft.raft).list ?? this.#first
  }

  #noteAdded(): void {
    const { wanted = {} } = membersOf(this.#raft.raft)
    for (const peer of Object.keys(wanted)) if (!this.#list.includes(peer)) this.#addedByCommand.add(peer)
  }

  /** With which peers this process was started, if the log has another list. */
  get #newList(): Readonly<Record<PeerId, string>> | undefined {
    const { listed } = this.#options
    return listed === undefined || isSame(Object.keys(listed), this.#list) ? undefined : listed
  }

  /** Tells the leader with which peers this process was started, until the log has that list. */
  tellLeader(leader: PeerId, sender: PiggybackSender, now: number): void {
    this.#noteAdded()
    const peers = this.#newList
    if (peers === undefined || now - this.#toldAt < TELL_MS) return
    this.#toldAt = now
    sender.send(leader, { kind: 'started-with', peers })
  }

  /** Another peer was started with this list. Undefined: it was restarted, and tells its list anew. */
  startedWith(peer: PeerId, peers: Readonly<Record<PeerId, string>> | undefined): void {
    if (peers === undefined) this.#lists.delete(peer)
    else this.#lists.set(peer, peers)
  }

  /** Once most voters were started with a new list, it counts, also if this peer was not. */
  adoptList(): void {
    this.#noteAdded()
    const { raft } = this.#raft
    const { voters } = membersOf(raft)
    const others = voters.filter((peer) => peer !== raft.self).map((peer) => this.#lists.get(peer))
    // The addresses of this peer's own list come first.
    const lists = [voters.includes(raft.self) ? this.#newList : undefined, ...others].filter(
      (list) => list !== undefined,
    )
    const agreeing = (list: object): number =>
      lists.filter((other) => isSame(Object.keys(other), Object.keys(list))).length
    const newList = lists.find((list) => agreeing(list) >= this.#votersNeededFor(list))
    if (newList === undefined) return
    const ids = Object.keys(newList)
    if (isSame(ids, this.#list)) return
    // Only what is new in the list counts. An operator may have removed some of the others since.
    const [wanted, before] = [this.#wanted, this.#list]
    const add = Object.entries(newList).filter(
      ([peer]) => wanted[peer] !== undefined || !(before.includes(peer) || this.#addedByCommand.has(peer)),
    )
    const remove = before.filter((peer) => newList[peer] === undefined)
    try {
      this.request({ add: Object.fromEntries(add), remove }, ids.toSorted())
    } catch (error) {
      // The list of other peers may name other addresses. It counts when this peer was started with it, too.
      if (!isMandateError(error, 'INVALID_OPTIONS')) throw error
    }
  }

  /**
   * Peers that still have an earlier list may become a majority when others are removed or lose their disks. So a list
   * that removes a peer needs as many voters as a majority of the present list has, or all members.
   */
  #votersNeededFor(list: Readonly<Record<PeerId, string>>): number {
    const { voters, learners } = membersOf(this.#raft.raft)
    const wanted = this.#wanted
    const removes = this.#list.some((peer) => wanted[peer] !== undefined && list[peer] === undefined)
    const count = Math.max(voters.length, removes ? this.#list.length : 0)
    return Math.min(majoritySize(count), voters.length + learners.length)
  }

  // ---- voters -----------------------------------------------------------------------------------------------------

  /** Once a heartbeat. */
  replaceVoters(silentSessions: readonly SilentSession[], now: number): void {
    const { raft } = this.#raft
    const { role } = raft
    const { voters, outgoing, learners, disks, wanted } = membersOf(raft)
    const names = wanted && Object.keys(wanted)
    const aim: WantedVoters | undefined = names ? { count: names.length, names } : this.#options.wantedVoters
    if (aim === undefined || role.name !== 'leader') return
    const present = [...voters, ...learners]
    const healthOf = (peer: PeerId): MemberHealth => {
      const progress = role.progress.get(peer)
      const silentMs = (progress?.unheardBeats ?? 0) * heartbeatIntervalMs(raft)
      return {
        name: peer,
        heardAt: now - silentMs,
        isAnswering: progress !== undefined && isAnswering(progress),
        isLeaving: false,
        hasCaughtUp: hasCaughtUp(raft, progress),
      }
    }
    const due = nextChange(
      { voters, ...(outgoing && { outgoing }) },
      aim,
      { self: raft.self, members: new Map(present.map((peer) => [peer, healthOf(peer)])) },
      now,
    )
    this.#due = due && (this.#due?.term === raft.term ? this.#due : { term: raft.term, since: now })
    const dueMs = now - (this.#due?.since ?? now)
    const change = silentSessions.some((session) => delaysChange(session, dueMs)) ? null : due
    if (change?.type === 'hand-over') return this.#raft.feed({ type: 'transfer', to: change.to })
    const next = change?.voters ?? voters
    // Peers that are removed are not members any more.
    const rest = present.filter((peer) => !next.includes(peer) && names?.includes(peer) !== false)
    if (change !== null || rest.length < learners.length)
      this.#change({ voters: next, learners: rest, ...(disks && { disks }) })
  }

  #change(members: Members): void {
    if (changeObstacle(this.#raft.raft, members) === null)
      this.#raft.feed({ type: 'change-members', members })
  }
}

const textOf = (peers: Readonly<Record<PeerId, string>>): string =>
  JSON.stringify(Object.entries(peers).toSorted(([a], [b]) => (a < b ? -1 : 1)))

function isSame(one: readonly PeerId[], other: readonly PeerId[]): boolean {
  return one.length === other.length && one.every((peer) => other.includes(peer))
}
