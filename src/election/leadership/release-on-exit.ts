/**
 * Releases what a process leads while it exits, so that the successor need not wait for the lease. An uncaught
 * exception, an unhandled rejection and `process.exit()` all run `exit` listeners. JavaScript stops after them, but
 * requests in flight and child processes do not, which is why this needs `releaseOnExit`.
 */
import type { Session } from '../../contract/backend.ts'
import type { HeldLeadershipBase } from './leadership-base.ts'

/** The leaderships with `releaseOnExit` that the store has not released yet. */
const held = new Map<HeldLeadershipBase, Session>()
/** How many leaderships of each session must outlast the process. A session ends as a whole, so one is enough. */
const kept = new WeakMap<Session, number>()

/** Tracks a leadership until its release, which includes the time in which its work drains. */
export function trackUntilReleased(
  session: Session,
  leadership: HeldLeadershipBase,
  releaseOnExit: boolean,
): void {
  const untrack = releaseOnExit ? hold(session, leadership) : keep(session)
  void leadership.lost.then(() => leadership.release().then(untrack))
}

/**
 * Ends a session that does not keep the process alive, or a restart with the same candidate id would have to wait for it.
 * `close` is called when the process has nothing left to do, which `process.exit()` skips.
 */
export function closeAtExit(session: Session, close: () => void): { cancel(): void } {
  const endIfUnused = (): void => {
    const leads = (kept.get(session) ?? 0) > 0 || held.values().some((each) => each === session)
    if (!leads) withoutChangingTheExit(() => session.releaseAtExit?.())
  }
  process.once('beforeExit', close).once('exit', endIfUnused)
  return { cancel: () => void process.off('beforeExit', close).off('exit', endIfUnused) }
}

function hold(session: Session, leadership: HeldLeadershipBase): () => void {
  if (held.size === 0) process.on('exit', releaseAll)
  held.set(leadership, session)
  return () => {
    held.delete(leadership)
    if (held.size === 0) process.off('exit', releaseAll)
  }
}

function keep(session: Session): () => void {
  kept.set(session, (kept.get(session) ?? 0) + 1)
  return () => kept.set(session, kept.get(session)! - 1)
}

function releaseAll(): void {
  // Aborting also kills any child processes that were spawned with `signal` or `leaseSignal`.
  for (const leadership of held.keys()) {
    withoutChangingTheExit(() => leadership.end('resigned'))
    withoutChangingTheExit(() => leadership.expire('resigned'))
  }
  for (const session of new Set(held.values()))
    if ((kept.get(session) ?? 0) === 0) withoutChangingTheExit(() => session.releaseAtExit?.())
}

/** Listeners of the signal often call `process.exit()`, which would replace the exit code and skip the release. */
function withoutChangingTheExit(action: () => void): void {
  // oxlint-disable-next-line typescript/unbound-method -- it is only put back
  const { exit, exitCode } = process
  process.exit = () => {
    // Node.js reports a listener's exception in the next tick, which an exiting process never reaches.
    throw new Error('the process is already exiting')
  }
  try {
    action()
  } catch {
    // If the release fails, the elections become free when the lease expires.
  } finally {
    Object.assign(process, { exit, exitCode })
  }
}
