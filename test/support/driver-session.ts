/** A session over a driver that a test makes. */
import { earlyEvents } from '../../src/runtime/session/early-events.ts'
import { ManagedSession, type ManagedSessionOptions } from '../../src/runtime/session/managed-session.ts'
import type { SessionDriver, SessionEvents } from '../../src/runtime/session/store-driver.ts'

/** The driver may still be opening its session. Candidates may enter before it is open. */
export function sessionOver<Driver extends SessionDriver>(
  options: ManagedSessionOptions,
  create: (on: SessionEvents) => Driver,
): { readonly session: ManagedSession; readonly driver: Driver } {
  const sentAt = options.env.clock.holderInstant()
  const { on, deliver } = earlyEvents()
  const driver = create(on)
  const session = new ManagedSession(options, driver, sentAt)
  deliver(session.events)
  return { session, driver }
}
