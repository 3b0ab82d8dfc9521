/**
 * The effects of one step. All durable changes become one write, which comes first. A message that depends on
 * it names the write that it waits for (Raft Figure 2: "updated on stable storage before responding").
 */
import type { PeerId } from '../quorum/types.ts'
import { entriesBetween, lastIndex, snapshotBase } from './log.ts'
import { leaderOf } from './state.ts'
import type { Raft } from './state.ts'
import type { RaftEffect, RaftMessage, RaftTimer } from './types.ts'

export interface Outbox<Data> {
  readonly effects: RaftEffect<Data>[]
  write: {
    readonly sequence: number
    hardState: boolean
    /** The snapshot is written before the entries. */
    snapshot: boolean
    firstIndex: number | null
  } | null
}

export function emptyOutbox<Data>(): Outbox<Data> {
  return { effects: [], write: null }
}

/** Schedules a write of the term and the vote. */
export function persistHardState<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  const write = writeOfThisStep(raft, out)
  write.hardState = true
  raft.hardSequence = write.sequence
}

/** Schedules a write of the log's new base, followed by all entries after it. */
export function persistSnapshot<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  persistEntries(raft, out, raft.log.base.index + 1)
  writeOfThisStep(raft, out).snapshot = true
}

/** Schedules a write of the entries from `firstIndex` onwards. */
export function persistEntries<Data>(raft: Raft<Data>, out: Outbox<Data>, firstIndex: number): void {
  const write = writeOfThisStep(raft, out)
  write.firstIndex = Math.min(write.firstIndex ?? firstIndex, firstIndex)
  const newest = raft.pendingWrites.at(-1)
  if (newest?.sequence === write.sequence) newest.firstIndex = write.firstIndex
  else raft.pendingWrites.push({ sequence: write.sequence, firstIndex })
}

function writeOfThisStep<Data>(raft: Raft<Data>, out: Outbox<Data>): NonNullable<Outbox<Data>['write']> {
  if (out.write === null) {
    raft.sequence += 1
    out.write = { sequence: raft.sequence, hardState: false, snapshot: false, firstIndex: null }
  }
  return out.write
}

/** Returns the step's effects in order, beginning with its write. */
export function sealed<Data>(raft: Raft<Data>, out: Outbox<Data>): RaftEffect<Data>[] {
  const { effects, write } = out
  if (write === null) return effects
  const persist: RaftEffect<Data> = {
    type: 'persist',
    sequence: write.sequence,
    ...(write.hardState ? { hardState: { term: raft.term, votedFor: raft.votedFor } } : {}),
    ...(write.snapshot ? { snapshot: snapshotBase(raft.log, raft.log.base.index) ?? raft.log.base } : {}),
    ...(write.firstIndex === null
      ? {}
      : { entries: entriesBetween(raft.log, write.firstIndex, lastIndex(raft.log)) }),
  }
  return [persist, ...effects]
}

/** Sends without waiting for the disk. Only for messages that promise nothing. */
export function sendUnbound<Data>(out: Outbox<Data>, to: PeerId, message: RaftMessage<Data>): void {
  out.effects.push({ type: 'send', to, message })
}

/** Sends once the term and the vote are durable. */
export function send<Data>(
  raft: Raft<Data>,
  out: Outbox<Data>,
  to: PeerId,
  message: RaftMessage<Data>,
): void {
  sendAfter(raft, out, to, message, raft.hardSequence)
}

/** Sends once all entries, the term and the vote are durable. */
export function sendAfterLog<Data>(
  raft: Raft<Data>,
  out: Outbox<Data>,
  to: PeerId,
  message: RaftMessage<Data>,
): void {
  sendAfter(raft, out, to, message, Math.max(raft.hardSequence, raft.pendingWrites.at(-1)?.sequence ?? 0))
}

function sendAfter<Data>(
  raft: Raft<Data>,
  out: Outbox<Data>,
  to: PeerId,
  message: RaftMessage<Data>,
  after: number,
): void {
  if (after > raft.durableSequence) out.effects.push({ type: 'send', to, message, after })
  else out.effects.push({ type: 'send', to, message })
}

export function announce<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  out.effects.push({ type: 'became', role: raft.role.name, term: raft.term, leader: leaderOf(raft) })
}

/** Arms a timer, overriding any earlier effect on it in the same step. */
export function armTimer<Data>(out: Outbox<Data>, timer: RaftTimer, minMs: number, maxMs: number): void {
  forgetTimer(out, timer)
  out.effects.push({ type: 'arm-timer', timer, minMs, maxMs })
}

export function cancelTimer<Data>(out: Outbox<Data>, timer: RaftTimer): void {
  forgetTimer(out, timer)
  out.effects.push({ type: 'cancel-timer', timer })
}

function forgetTimer<Data>(out: Outbox<Data>, timer: RaftTimer): void {
  const earlier = out.effects.findIndex(
    (effect) => (effect.type === 'arm-timer' || effect.type === 'cancel-timer') && effect.timer === timer,
  )
  if (earlier >= 0) out.effects.splice(earlier, 1)
}
