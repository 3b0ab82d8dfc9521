import type { Cancellable, Session, SessionShare } from '../../contract/backend.ts'
import type { DeadSessions } from './dead-sessions.ts'

type EndingSession = Session & { readonly ended: Promise<unknown> | undefined }

/**
 * This is a class because every election has one, and an object literal with a getter takes several times the memory.
 */
export class Share implements SessionShare {
  readonly session: EndingSession
  readonly leave: (o: Cancellable) => Promise<void>
  readonly #deadSessions: DeadSessions | undefined

  constructor(
    session: EndingSession,
    deadSessions: DeadSessions | undefined,
    leave: (o: Cancellable) => Promise<void>,
  ) {
    this.session = session
    this.leave = leave
    this.#deadSessions = deadSessions
  }

  get hasEnded(): boolean {
    return this.session.ended !== undefined
  }

  won(): void {
    this.#deadSessions?.won()
  }
}
