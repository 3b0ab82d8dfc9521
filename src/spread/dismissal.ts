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
/** A planner has run, and no dismissal applies. A memo cannot be deleted. */
const RESTARTED = 'restarted'
const RETRY_MS = 5000

export async function isDismissed(
  { memo }: Backend<Guarantee>,
  spread: string,
  signal: AbortSignal,
): Promise<boolean> {
  return (await memo?.read(spreadElectionName(spread, 'plan'), { signal })) === DISMISSED
}

/**
 * Each planner does this, because an old dismissal would hide the next outage. The first planner writes the memo too.
 * Stores forget the elections of a spread that has stopped, so only the memo tells its name from a typo. Never rejects.
 */
export async function withdrawDismissal(
  backend: Backend,
  spread: string,
  { token, signal }: Leadership,
): Promise<void> {
  const plan = spreadElectionName(spread, 'plan')
  while (!signal.aborted) {
    try {
      const from = await backend.memo?.read(plan, { signal })
      if (from !== DISMISSED && from !== null) return
      await backend.memo?.write(plan, { from, to: RESTARTED, token }, { signal })
    } catch (error) {
      // A replica needs no permission for memos.
      if (!isTransient(error)) return
    }
    await pauseAtMost(backend.env.clock, RETRY_MS, signal)
  }
}
