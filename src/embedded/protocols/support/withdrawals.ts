/** Counts the voters that withdrew from a session, in its newest epoch only. */
import { voteResult } from '../quorum/majority.ts'
import type { Configuration, PeerId, VoteResult } from '../quorum/types.ts'
import type { SessionKey, WithdrawAnswer } from './types.ts'

export interface Withdrawals {
  readonly sessions: Map<SessionKey, { readonly epoch: number; readonly votes: Map<PeerId, boolean> }>
}

export function createWithdrawals(): Withdrawals {
  return { sessions: new Map() }
}

export function withdrew(
  withdrawals: Withdrawals,
  { session, epoch, voter }: Pick<WithdrawAnswer, 'session' | 'epoch' | 'voter'>,
): void {
  let count = withdrawals.sessions.get(session)
  if (count !== undefined && epoch < count.epoch) return
  if (count === undefined || epoch > count.epoch) {
    count = { epoch, votes: new Map() }
    withdrawals.sessions.set(session, count)
  }
  count.votes.set(voter, true)
}

/** Returns `won` if the session may be expired. It is never `lost`, because voters answer only when they agree. */
export function withdrawalResult(
  withdrawals: Withdrawals,
  configuration: Configuration,
  session: SessionKey,
  epoch: number,
): VoteResult {
  const count = withdrawals.sessions.get(session)
  return count?.epoch === epoch ? voteResult(configuration, count.votes) : 'pending'
}

export function forgetWithdrawals(withdrawals: Withdrawals, session: SessionKey): void {
  withdrawals.sessions.delete(session)
}
