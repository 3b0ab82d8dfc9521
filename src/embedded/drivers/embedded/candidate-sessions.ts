/** The sessions of one embedded backend, one for each candidate id. */
import type { MandateError } from '../../../errors.ts'
import type { Cancellable } from '../../../contract/backend.ts'
import { twoLeases } from '../../../runtime/session/failures.ts'
import type { EmbeddedSession } from './session-lifecycle.ts'

interface Asked {
  readonly candidateId: string
  readonly leaseMs: number
}

export class CandidateSessions {
  /** The most recent session of each candidate id. An earlier one that was given up may not have ended yet. */
  readonly #last = new Map<string, Asked>()
  readonly #live = new Set<EmbeddedSession>()

  /** @throws INVALID_OPTIONS for a second lease of one candidate, and any error from opening the session */
  async open<Session extends EmbeddedSession>(
    asked: Asked,
    create: () => Session,
    o: Cancellable,
  ): Promise<Session> {
    const { candidateId: id, leaseMs } = asked
    const other = this.#last.get(id)
    if (other !== undefined && other.leaseMs !== leaseMs) throw twoLeases(id, leaseMs, other.leaseMs)
    const session = create()
    this.#last.set(id, asked)
    this.#live.add(session)
    void session.lifecycle.ended.then(() => {
      this.#live.delete(session)
      if (this.#last.get(id) === asked) this.#last.delete(id)
    })
    try {
      await session.lifecycle.opened(o)
      return session
    } catch (error) {
      await session.close({ signal: o.signal ?? new AbortController().signal })
      throw error
    }
  }

  /** Ends all sessions, because the cluster no longer exists. */
  endAll(error: MandateError): void {
    for (const session of this.#live) session.lifecycle.end(error, 'session-lost')
  }
}
