/**
 * An operator's word that a spread was stopped on purpose. It is the memo of the plan's election, and a stored format.
 * Only readers care: no key depends on it.
 */
import type { Backend, Guarantee } from '../contract/backend.ts'
import { spreadElectionName } from '../contract/spread-names.ts'
import type { Leadership } from '../election/leadership/leadership.ts'
import { isTransient } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'

export const DISMISSED = 'dismissed'
/** A memo cannot be deleted. */
const RESTARTED = 'restarted'
const RETRY_MS = 5000

export async function isDismissed(
  { memo }: Backend<Guarantee>,
  spread: string,
  signal: AbortSignal,
): Promise<boolean> {
  return (await memo?.read(spreadElectionName(spread, 'plan'), { signal })) === DISMISSED
}

/** Each planner does this, because an old dismissal would hide the next outage. Never rejects. */
export async function withdrawDismissal(
  backend: Backend,
  spread: string,
  { token, signal }: Leadership,
): Promise<void> {
  const change = { from: DISMISSED, to: RESTARTED, token }
  while (!signal.aborted) {
    try {
      if (!(await isDismissed(backend, spread, signal))) return
      await backend.memo?.write(spreadElectionName(spread, 'plan'), change, { signal })
    } catch (error) {
      // A replica needs no permission for memos.
      if (!isTransient(error)) return
    }
    await pauseAtMost(backend.env.clock, RETRY_MS, signal)
  }
}
