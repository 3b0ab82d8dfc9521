/**
 * Lets members in that come back without data. The leader removes the lost folder from the voters, makes the new one a
 * learner, and then a voter. Promises belong to a folder, so the new one makes none until the log names it
 * (`protocols/raft/members.ts`).
 */
import type { PeerId } from '../../protocols/quorum/types.ts'
import { admission, changeObstacle, isJoining, isRemoved } from '../../protocols/raft/members.ts'
import { membersOf } from '../../protocols/raft/state.ts'
import type { RaftMessage } from '../../protocols/raft/types.ts'
import type { Registry } from '../../registry/registry.ts'
import type { Command } from '../../registry/types.ts'
import type { PeerMessage } from '../wire/messages.ts'
import type { EngineHost } from '../peer/peer-engine.ts'
import type { Arbiter } from './arbiter.ts'
import { EXPIRY_LEASES, isOverdue } from './expiry-first.ts'
import type { RaftRunner } from './raft-runner.ts'

interface Waiting {
  readonly storageId: string
  readonly since: number
}

/**
 * After this time without a leader, a peer that came back starts over, because the others may have lost their majority
 * for good.
 */
const STUCK_MS = 10_000
/** With slow timing an election takes longer. */
const STUCK_ELECTIONS = 4

const NOT_LET_IN =
  'it has no data, and no leader has let it vote. A leader first waits for the lease of its earlier process. If it takes longer, check that the others can reach the address that `mandate members` shows for it'
const REPLACED =
  'its directory is no longer valid, because the peer was removed, or ran with another directory'

interface ReturningMembersParts {
  readonly self: PeerId
  readonly peers: Readonly<Record<PeerId, string>>
  readonly host: Pick<
    EngineHost<PeerMessage, never>,
    'transport' | 'contacts' | 'storageId' | 'replacedBy' | 'allKnowSnapshots' | 'startOver' | 'leaderless'
  >
  readonly raft: RaftRunner
  readonly registry: Registry
}

export class ReturningMembers {
  readonly #parts: ReturningMembersParts
  readonly #waiting = new Map<PeerId, Waiting>()
  /** When this peer last knew a leader. */
  #ledAt: number

  constructor(parts: ReturningMembersParts, now: number) {
    this.#parts = parts
    this.#ledAt = now
  }

  /**
   * A peer that came back and does not vote again yet sends a request to the leader, or to all peers if `leader` is
   * null.
   */
  ask(leader: PeerId | null, now: number): void {
    const { self, peers, host } = this.#parts
    const { replacedBy: storageId } = host
    if (isRemoved(this.#parts.raft.raft)) return host.startOver?.(REPLACED)
    if (leader !== null) this.#ledAt = now
    const { electionTimeoutMs } = this.#parts.raft.raft.options
    const isStuck = now - this.#ledAt >= Math.max(STUCK_MS, STUCK_ELECTIONS * electionTimeoutMs[1])
    if (storageId === undefined || this.isReplaced(self, storageId)) {
      if (isStuck) host.leaderless?.()
      return
    }
    // A peer that was removed keeps its log. With an empty folder it could found a second cluster.
    const { wanted = { [self]: '' } } = membersOf(this.#parts.raft.raft)
    if (isStuck && wanted[self] !== undefined) return host.startOver?.(NOT_LET_IN)
    for (const peer of leader === null ? Object.keys(peers) : [leader])
      if (peer !== self) host.transport.send(peer, { kind: 'join', storageId }, 'urgent')
  }

  /**
   * A replaced folder has come back, for example from a volume that was not mounted for a while. The leader names the
   * folder that counts. So this peer starts over, and is let in with a new one.
   */
  leaveIfReplaced(message: RaftMessage<Command>): boolean {
    const { host, raft } = this.#parts
    if (!('disk' in message) || message.disk === undefined || message.disk === host.storageId) return false
    if (isJoining(raft.raft) || message.term < raft.raft.term) return false
    host.startOver?.(REPLACED)
    return true
  }

  /** True if this folder of the peer votes in place of a lost one. During the joint change that is not decided yet. */
  isReplaced(peer: PeerId, storageId: string): boolean {
    const { voters, outgoing, disks } = membersOf(this.#parts.raft.raft)
    return voters.includes(peer) && outgoing?.includes(peer) !== false && disks?.[peer] === storageId
  }

  asked(peer: PeerId, storageId: string, now: number): void {
    if (this.#waiting.get(peer)?.storageId !== storageId) this.#waiting.set(peer, { storageId, since: now })
  }

  /** Without `peer`: forgets all requests. */
  forget(peer?: PeerId): void {
    if (peer === undefined) this.#waiting.clear()
    else this.#waiting.delete(peer)
  }

  /** Called in a turn of the leader. */
  letIn(arbiter: Pick<Arbiter, 'silentSessions'>, now: number): void {
    const { raft } = this.#parts
    for (const [peer, { storageId, since }] of this.#waiting) {
      const members = admission(raft.raft, peer, storageId)
      const { wanted = { [peer]: '' }, voters } = membersOf(raft.raft)
      // A peer that is being replaced is not let in again, but its lost folder must not count as a voter.
      if (members === undefined || (wanted[peer] === undefined && !voters.includes(peer))) {
        this.#waiting.delete(peer)
        continue
      }
      if (now - since < EXPIRY_LEASES * this.#longestDeadLeaseMs(peer)) continue
      if (changeObstacle(raft.raft, members) !== null) continue
      // Otherwise a peer that loses its folder again and again would keep a dead leader in office.
      if (arbiter.silentSessions(now).some(isOverdue)) return
      raft.feed({ type: 'change-members', members })
      return
    }
  }

  /** The longest lease of sessions from an earlier process of `peer`; 0 if all of them have ended. */
  #longestDeadLeaseMs(peer: PeerId): number {
    const { host, registry } = this.#parts
    let longestMs = 0
    for (const { host: process, leaseMs } of registry.sessions.values())
      if (process?.peer === peer && host.contacts.isDead(process)) longestMs = Math.max(longestMs, leaseMs)
    return longestMs
  }

  /**
   * The first time, every peer has to be of a version that knows changes of the members. Later a peer that nobody remembers may
   * have been a member, too, because those who knew it may have lost their folders.
   */
  canReplace(isKnown: boolean): boolean {
    const { host, raft } = this.#parts
    return membersOf(raft.raft).since.index > 0 || (isKnown && host.allKnowSnapshots())
  }
}
