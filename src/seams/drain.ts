/** An operator may drain this machine (`mandate drain`). Then no candidate of it leads. */
export interface Drain {
  /** The machine is drained while this folder exists. */
  readonly folder: string
  /** Up to date only while it is being watched. */
  readonly isDrained: boolean
  /** Calls `changed` when `isDrained` has changed, until the returned function is called. */
  watch(changed: () => void): () => void
  /** Why `isDrained` may be wrong. Gives each reason once, so that one candidate of this process reports it. */
  takeProblem(): Error | undefined
  /** Notes that this process leads an election. `mandate drain` waits until the returned function is called. */
  lead(election: string): () => void
}
