/**
 * Releases what a process leads while it exits. An uncaught exception, an unhandled rejection and `process.exit()` all
 * run `exit` listeners, and the work cannot continue after them, so the successor need not wait for the lease.
 */
import type { Session } from '../contract/backend.ts'
import type { HeldLeadershipBase } from './leadership-base.ts'

/** The leaderships that the store has not released yet, each with its `releaseOnExit`. */
const held = new Map<Session, Map<HeldLeadershipBase, boolean>>()

/** Tracks a leadership until its release, which includes the time in which its work drains. */
export function trackUntilReleased(
  session: Session,
  leadership: HeldLeadershipBase,
  releaseOnExit: boolean,
): void {
  if (session.releaseAtExit === undefined) return
  if (held.size === 0) process.on('exit', releaseAll)
  const leaderships = held.get(session) ?? new Map<HeldLeadershipBase, boolean>()
  held.set(session, leaderships.set(leadership, releaseOnExit))
  void leadership.lost.then(async () => {
    await leadership.release()
    leaderships.delete(leadership)
    if (leaderships.size === 0) held.delete(session)
    if (held.size === 0) process.off('exit', releaseAll)
  })
}

function releaseAll(): void {
  for (const [session, leaderships] of held) {
    // A session ends as a whole, so one leadership that must outlast the process keeps all of them.
    if ([...leaderships.values()].includes(false)) continue
    try {
      for (const leadership of leaderships.keys()) leadership.invalidate()
      session.releaseAtExit?.()
    } catch {
      // An exception would change the exit code. The lease still frees the elections.
    }
  }
}
