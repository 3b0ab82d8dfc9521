/**
 * Tracks how long the core has been healthy. The time limits of all liveness checks start at the last fault of a core
 * member or of the Raft leader. Faults of other processes are ignored.
 *
 * The Raft leader may be outside of the core, if a majority can reach it. Some members of the core may then be unable
 * to reach it, as with any Raft, and only the leader itself is certain (`core-is-led`). Engines without a log have no
 * such leader, so a whole core needs no other process.
 */
import type { HistoryEvent } from '../../history/history.ts'
import type { Protocol } from '../../sweep/level.ts'
import { Model, shared } from './shared.ts'

export class Health extends Model {
  /** The true time; null before the heal. */
  since: number | null = null
  core: ReadonlySet<string> = new Set()
  /** The leader of the highest term. */
  #leader: { readonly process: string; readonly run: number; readonly term: number } | null = null
  /** The running processes, with their runs. */
  readonly #running = new Map<string, number>()
  readonly #hasLeader: boolean

  constructor(protocol: Protocol) {
    super()
    this.#hasLeader = protocol === 'raft'
  }

  isRunning(process: string, run: number): boolean {
    return this.#running.get(process) === run
  }

  /** Whether this run is alive and has no faults. */
  isWell(process: string, run: number): boolean {
    return this.core.has(process) && this.isRunning(process, run)
  }

  /** Whether the whole core can reach the Raft leader, or a majority. */
  get isLedFromWithin(): boolean {
    if (!this.#hasLeader) return true
    return this.#leader !== null && this.core.has(this.#leader.process)
  }

  protected override take(event: HistoryEvent): void {
    switch (event.type) {
      case 'healed':
        this.core = new Set(event.core)
        this.since = event.at
        return
      case 'led':
        if (event.term > (this.#leader?.term ?? 0)) this.#leader = event
        return
      case 'started':
        this.#running.set(event.process, event.run)
        break
      case 'crashed':
      case 'stopped':
        this.#running.delete(event.process)
        break
      case 'fault':
        break
      default:
        return
    }
    const isLeader = event.process === this.#leader?.process && event.run === this.#leader.run
    if (this.since !== null && (isLeader || this.core.has(event.process))) this.since = event.at
  }
}

/** The events that this model needs. */
export const healthEvents = ['healed', 'started', 'crashed', 'stopped', 'fault', 'led'] as const

export const healthOf = shared(({ protocol = 'raft' }) => new Health(protocol))
