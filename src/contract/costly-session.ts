import type { Session } from './backend.ts'

/** A session that is costly to replace, because on its server a new one has to wait a lease before it leads. */
export interface CostlySession {
  /**
   * From now on, the idle session does not keep the process alive. `giveUp` is called when it is no longer worth keeping,
   * and again until it is closed. Absent if a new session is cheap, or if the client's sockets cannot be unreferenced.
   */
  readonly keepUnreferenced?: ((giveUp: () => void) => void) | undefined
}

export function keepUnreferencedOf(session: Session | undefined): CostlySession['keepUnreferenced'] {
  return (session as CostlySession | undefined)?.keepUnreferenced
}
