/** Handing the leadership over (Dissertation §3.10). */
import type { PeerId } from '../quorum/types.ts'
import { successorsOf } from './heartbeat.ts'
import { lastIndex } from './log.ts'
import { armTimer, send } from './outbox.ts'
import type { Outbox } from './outbox.ts'
import { membersOf } from './state.ts'
import type { Leader, Raft } from './state.ts'
import { endTransfer } from './transfer-outcome.ts'

/** Starts a transfer. Naming another target while one is in progress fails the earlier transfer. */
export function onTransfer<Data>(raft: Raft<Data>, out: Outbox<Data>, wanted: PeerId | null): void {
  if (raft.role.name !== 'leader') {
    out.effects.push({ type: 'transfer-ended', outcome: 'failed' })
    return
  }
  const { voters } = membersOf(raft)
  const to = wanted ?? successorsOf(raft, raft.role)[0]
  if (to === undefined || to === raft.self || !voters.includes(to)) {
    out.effects.push({ type: 'transfer-ended', outcome: 'failed' })
    return
  }
  if (raft.transfer?.to === to) return
  if (raft.transfer !== null) endTransfer(raft, out, 'failed')
  raft.transfer = { to, asked: false }
  const [min] = raft.options.electionTimeoutMs
  armTimer(out, 'transfer', min, min)
}

/** Asks the target to campaign as soon as it has every entry. Before that it could not win. */
export function advanceTransfer<Data>(raft: Raft<Data>, out: Outbox<Data>, leader: Leader): void {
  const { transfer } = raft
  if (transfer === null || transfer.asked) return
  if (leader.progress.get(transfer.to)?.match !== lastIndex(raft.log)) return
  transfer.asked = true
  send(raft, out, transfer.to, { type: 'timeout-now', term: raft.term })
}

/** A leader hands over after it has completed a change that removes it from the voters (Dissertation §4.2.2). */
export function leaveIfRemoved<Data>(raft: Raft<Data>, out: Outbox<Data>, leader: Leader): void {
  const { voters, outgoing, since } = membersOf(raft)
  if (voters.includes(raft.self) || outgoing !== undefined || since.index > raft.commitIndex) return
  const [best] = successorsOf(raft, leader)
  if (raft.transfer === null && best !== undefined && voters.includes(best)) onTransfer(raft, out, best)
}

/** Abandons the transfer and accepts proposals again. A target that was already asked may still campaign. */
export function onTransferTimer<Data>(raft: Raft<Data>, out: Outbox<Data>): void {
  if (raft.transfer !== null) endTransfer(raft, out, 'failed')
}
