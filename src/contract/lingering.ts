import type { Session } from './backend.ts'

/** A session that is costly to replace, because on its server a new one has to wait a lease before it leads. */
export interface Lingering {
  /**
   * From now on, the idle session does not keep the process alive. `giveUp` is called when it is no longer worth keeping,
   * and again until it is closed. Absent if a new session is cheap, or if the client's sockets cannot be unreferenced.
   */
  readonly linger?: ((giveUp: () => void) => void) | undefined
}

export function lingerOf(session: Session | undefined): Lingering['linger'] {
  return (session as Lingering | undefined)?.linger
}
