/** Limits how often one replica runs a tick. A job that blocks for longer than the lease is interrupted every time. */

export type Ending = 'returned' | 'threw'

/** A job that returned may have done all its work, so it gets fewer runs. */
const RUNS_MAX = { returned: 2, threw: 5 }

export class Interruptions {
  /** By job, for its newest interrupted tick. A timer may ask for one tick in many calls. */
  readonly #counts = new Map<string, { readonly tick: number; returned: number; threw: number }>()

  /** Counts an interrupted run. Returns false if the tick has had its runs. */
  add(job: string, tick: number, ending: Ending): boolean {
    const known = this.#counts.get(job)
    const counts = known?.tick === tick ? known : { tick, returned: 0, threw: 0 }
    this.#counts.set(job, counts)
    return ++counts[ending] < RUNS_MAX[ending]
  }
}
