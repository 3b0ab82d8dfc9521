/**
 * Closes sessions, and notifies each link that requested this once the session has ended. That link need not be
 * attached to the session, because one process may be closing the session of a dead one.
 */
import type { SessionKey } from '../../protocols/support/types.ts'
import type { Registry } from '../../protocols/registry/registry.ts'
import type { ErrorReply, GatewayMessage } from '../wire/messages.ts'
import type { Link as HolderLink } from '../peer/peer-engine.ts'

type Link = HolderLink<GatewayMessage>

/** The errors that tell a process why its session has ended. */
export const ENDS = {
  closed: { code: 'CLOSED', message: 'the session was closed', details: { what: 'session' } },
  expired: {
    code: 'LEADERSHIP_LOST',
    message: 'the session expired, because a majority of the voters received no renewal within its lease',
  },
  unknown: { code: 'CLOSED', message: 'there is no such session', details: { what: 'unknown session' } },
} as const satisfies Record<string, ErrorReply>

interface ClosingDuties {
  /** Proposes the end of the session. The proposal may be lost. */
  propose(session: SessionKey): void
  /** Calls `done` once the state of this peer is at least as new as every commit before the call. */
  read(done: (ok: boolean) => void): void
  /** Notifies all links of the session that it has ended. */
  ended(session: SessionKey, error: ErrorReply): void
}

export class SessionClosings {
  readonly #registry: Registry
  readonly #duties: ClosingDuties
  readonly #links = new Map<SessionKey, Set<Link>>()

  constructor(registry: Registry, duties: ClosingDuties) {
    this.#registry = registry
    this.#duties = duties
  }

  close(link: Link, session: SessionKey): void {
    this.#links.getOrInsertComputed(session, () => new Set()).add(link)
    if (this.#registry.sessions.has(session)) return this.#duties.propose(session)
    this.#duties.read((ok) => {
      if (this.#links.get(session)?.has(link) !== true) return
      if (!ok) this.close(link, session)
      else if (this.#registry.sessions.has(session)) this.#duties.propose(session)
      else this.#duties.ended(session, ENDS.unknown)
    })
  }

  retry(): void {
    for (const session of this.#links.keys()) this.#duties.propose(session)
  }

  /** Called when a snapshot has replaced the applied state, and may have skipped the ends of sessions. */
  restored(): void {
    for (const [session, links] of this.#links)
      if (!this.#registry.sessions.has(session)) for (const link of links) this.close(link, session)
  }

  detached(link: Link): void {
    for (const [session, links] of this.#links)
      if (links.delete(link) && links.size === 0) this.#links.delete(session)
  }

  /** The session has ended. Returns the links that have to be notified. */
  forget(session: SessionKey): ReadonlySet<Link> {
    const links = this.#links.get(session)
    this.#links.delete(session)
    return links ?? new Set()
  }
}
