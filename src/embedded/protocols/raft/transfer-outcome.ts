/** Reports the outcome of a leadership transfer, which any change of leader can decide. */
import type { PeerId } from '../quorum/types.ts'
import { cancelTimer } from './outbox.ts'
import type { Outbox } from './outbox.ts'
import type { Raft } from './state.ts'

/** Called when a leader becomes known. The transfer has succeeded if that leader is its target. */
export function settleTransfer<Data>(raft: Raft<Data>, out: Outbox<Data>, leader: PeerId): void {
  if (raft.transfer === null) return
  endTransfer(raft, out, leader === raft.transfer.to ? 'done' : 'failed')
}

export function endTransfer<Data>(raft: Raft<Data>, out: Outbox<Data>, outcome: 'done' | 'failed'): void {
  raft.transfer = null
  cancelTimer(out, 'transfer')
  out.effects.push({ type: 'transfer-ended', outcome })
}
