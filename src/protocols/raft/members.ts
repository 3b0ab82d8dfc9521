/**
 * The members of the cluster, and their changes by the leader (Dissertation §4). Voters change in two entries. The
 * first one needs a majority of the old set and of the new one, the second one only of the new set (§4.3). The newest
 * entry of the log applies, committed or not. A change begins only after the one before it, and an entry of the
 * leader's own term, are committed.
 */
import { voteResult, voters } from '../quorum/majority.ts'
import type { PeerId } from '../quorum/types.ts'
import { commitUpTo } from './commit.ts'
import { lastIndex, overwrite } from './log.ts'
import { persistEntries } from './outbox.ts'
import type { Outbox } from './outbox.ts'
import { membersOf, newProgress } from './state.ts'
import type { Leader, Progress, Raft } from './state.ts'
import type { LogBase, LoggedMembers, Members } from './types.ts'

/** Heartbeats without an answer, after which a peer does not count as reachable. */
const SILENT_BEATS = 2

/** Why the leader does not make this change. All but the last two would break a promise. */
export type ChangeObstacle =
  | 'not-the-leader'
  /** The leadership is being handed over. */
  | 'transfer'
  /** An earlier change, or the first entry of this leader, is not committed yet. */
  | 'not-committed'
  | 'no-voters'
  /** The leader would remove itself. It has to hand over first. */
  | 'removes-leader'
  /** A member came back with another disk. The lost one has to be removed first. */
  | 'other-disk'
  /** A new voter is not a learner with nearly the whole log. */
  | 'not-caught-up'
  /** A majority of the old voters or of the new ones does not answer, so the change could not be completed. */
  | 'no-majority'

export function changeObstacle(raft: Raft<unknown>, change: Members): ChangeObstacle | null {
  const safety = safetyObstacle(raft, change)
  if (safety !== null || raft.role.name !== 'leader') return safety
  const { progress } = raft.role
  const present = membersOf(raft)
  const fresh = change.voters.filter((peer) => !present.voters.includes(peer))
  if (!fresh.every((peer) => hasCaughtUp(raft, progress.get(peer)))) return 'not-caught-up'
  const answers = new Map([...progress].map(([peer, one]) => [peer, isAnswering(one)]))
  answers.set(raft.self, true)
  const joint = { voters: change.voters, outgoing: present.voters }
  return voteResult(joint, answers) === 'won' ? null : 'no-majority'
}

function safetyObstacle(raft: Raft<unknown>, change: Members): ChangeObstacle | null {
  const { role, transfer, commitIndex, self } = raft
  if (role.name !== 'leader') return 'not-the-leader'
  if (transfer !== null) return 'transfer'
  const { since, voters: old, outgoing, disks: present = {} } = membersOf(raft)
  const isVoter = (peer: PeerId): boolean => old.includes(peer)
  if (Math.max(since.index, role.firstIndex) > commitIndex || outgoing !== undefined) return 'not-committed'
  if (change.voters.length === 0) return 'no-voters'
  if (!change.voters.includes(self)) return 'removes-leader'
  const stays = (peer: PeerId): boolean =>
    change.voters.includes(peer) || change.learners?.includes(peer) === true
  const isSame = otherMembers(raft).every((peer) => !stays(peer) || present[peer] === change.disks?.[peer])
  if (!isSame) return 'other-disk'
  // Until its log names its disk, a voter is silent, and an election could need its vote.
  const isSilent = (peer: PeerId): boolean =>
    change.disks?.[peer] !== undefined &&
    (present[peer] === undefined || (role.progress.get(peer)?.match ?? 0) < since.index)
  return change.voters.some((peer) => !isVoter(peer) && isSilent(peer)) ? 'not-caught-up' : null
}

/** A new leader has counted no silence yet, so a peer must also have answered in this term. */
export function isAnswering({ round, match, unheardBeats }: Progress): boolean {
  return (round > 0 || match > 0) && unheardBeats <= SILENT_BEATS
}

/** One message would bring it up to date. */
export function hasCaughtUp({ log, options }: Raft<unknown>, progress: Progress | undefined): boolean {
  if (progress === undefined || !isAnswering(progress)) return false
  return progress.match + options.maxEntriesPerAppend >= lastIndex(log)
}

export function onChangeMembers<Data>(raft: Raft<Data>, out: Outbox<Data>, change: Members): void {
  if (safetyObstacle(raft, change) !== null) return
  const { voters: present, disks } = membersOf(raft)
  const { voters: wanted } = change
  const isSame = wanted.length === present.length && wanted.every((peer) => present.includes(peer))
  // Voters that leave still count, with their disks.
  const joint = { ...change, outgoing: present, disks: { ...disks, ...change.disks } }
  appendMembers(raft, out, isSame ? change : joint)
}

/** The second half of a change, perhaps of an earlier leader. */
export function completeChange<Data>(raft: Raft<Data>, out: Outbox<Data>, leader: Leader): void {
  const { since, voters: wanted, outgoing, learners, disks } = membersOf(raft)
  if (outgoing === undefined || Math.max(since.index, leader.firstIndex) > raft.commitIndex) return
  appendMembers(raft, out, { voters: wanted, learners, ...(disks && { disks }) })
}

function appendMembers<Data>(
  raft: Raft<Data>,
  out: Outbox<Data>,
  { voters: incoming, outgoing, learners = [], disks = {}, ...change }: Members,
): void {
  const index = lastIndex(raft.log) + 1
  const named = [...incoming, ...(outgoing ?? []), ...learners]
  const { wanted, list } = change.wanted === undefined ? membersOf(raft) : change
  const roster = change.roster ?? membersOf(raft).roster
  const known = Object.entries(disks).filter(([peer]) => named.includes(peer))
  const members = {
    voters: incoming,
    ...(outgoing && { outgoing }),
    ...(learners.length > 0 && { learners }),
    ...(known.length > 0 && { disks: Object.fromEntries(known) }),
    ...(wanted && list && { wanted, list }),
    ...(roster && { roster }),
  }
  overwrite(raft.log, [{ index, term: raft.term, data: { type: 'members', ...members } }])
  persistEntries(raft, out, index)
}

/** The newest change of the members was appended after the one before it was committed. */
export function commitEarlierChanges<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  commitUpTo(raft, out, raft.log.members.at(-2)?.since.index ?? 0)
}

/** The driver reaches other peers from now on, and so does the leader. */
export function followMembers<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  const members = membersOf(raft)
  if (raft.members === members) return
  raft.members = members
  commitEarlierChanges(raft, out)
  out.effects.push({ type: 'members', members })
  if (raft.role.name !== 'leader') return
  const { progress } = raft.role
  const known = new Map(progress)
  progress.clear()
  for (const peer of otherMembers(raft))
    progress.set(peer, known.get(peer) ?? newProgress('probe', lastIndex(raft.log) + 1))
}

/**
 * The next change by which the disk `storageId` of `peer` becomes a voter's; undefined: it is one. A lost disk is removed first:
 * what it promised counts until then.
 */
export function admission(raft: Raft<unknown>, peer: PeerId, storageId: string): Members | undefined {
  const { voters: present, learners, disks = {} } = membersOf(raft)
  const others = (peers: readonly PeerId[]): PeerId[] => peers.filter((one) => one !== peer)
  const isVoter = present.includes(peer)
  const isMember = isVoter || learners.includes(peer)
  if (isMember && disks[peer] !== storageId) {
    const { [peer]: _lost, ...kept } = disks
    return { voters: others(present), learners: others(learners), disks: kept }
  }
  if (isVoter) return undefined
  const named = { ...disks, [peer]: storageId }
  if (!isMember) return { voters: present, learners: [...learners, peer], disks: named }
  return { voters: [...present, peer], learners: others(learners), disks: named }
}

/** Every other member, sorted. */
export function otherMembers(raft: Raft<unknown>): readonly PeerId[] {
  const { voters: incoming, outgoing = [], learners } = membersOf(raft)
  return voters({ voters: [...incoming, ...outgoing, ...learners] }).filter((peer) => peer !== raft.self)
}

/** The other voters, from which this peer requests votes, sorted. */
export function otherVoters(raft: Raft<unknown>): readonly PeerId[] {
  return voters(membersOf(raft)).filter((peer) => peer !== raft.self)
}

/** The members that this peer knows to be committed, and all later ones. */
function undecidedMembers({ log, commitIndex }: Raft<unknown>): readonly LoggedMembers[] {
  const committed = log.members.findLastIndex(({ since }) => since.index <= commitIndex)
  return log.members.slice(Math.max(0, committed))
}

/**
 * A voter may start elections until its removal is committed. Before that, the others may need its log (Dissertation §4.2.2).
 * The log of a joining peer may still name an earlier folder as the only voter, which would win alone.
 */
export function mayCampaign(raft: Raft<unknown>): boolean {
  if (isRemoved(raft) || isJoining(raft)) return false
  return undecidedMembers(raft).some((members) => voters(members).includes(raft.self))
}

/** Another peer said so, and the log of this one knows nothing newer. */
export function isRemoved(raft: Raft<unknown>): boolean {
  const { removedBy } = raft
  return removedBy !== null && !isNewer(membersOf(raft).since, removedBy)
}

/** The log names another disk of `peer` than this one, whose answers count for nothing. Undefined: unknown. */
export function isOtherDisk(raft: Raft<unknown>, peer: PeerId, disk: string | undefined): boolean {
  const named = membersOf(raft).disks?.[peer]
  return named !== undefined && disk !== undefined && named !== disk
}

/** This peer joined a running cluster, and its log does not name its disk yet. It must not vote or acknowledge. */
export function isJoining({ log, options, self }: Raft<unknown>): boolean {
  return options.disk !== undefined && !log.members.some(({ disks }) => disks?.[self] === options.disk)
}

/** The committed entry by which `peer` is not a member any more; undefined: it is one. */
export function removalOf(raft: Raft<unknown>, peer: PeerId): LogBase | undefined {
  const [committed] = undecidedMembers(raft)
  if (committed === undefined || committed.since.index === 0) return undefined
  const isMember = voters(committed).includes(peer) || committed.learners.includes(peer)
  return isMember ? undefined : committed.since
}

export function isNewer(left: LogBase, right: LogBase): boolean {
  return left.term > right.term || (left.term === right.term && left.index > right.index)
}
