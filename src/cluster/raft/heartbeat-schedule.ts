/**
 * Runs the periodic work of a peer together with the heartbeat of the Raft leader, so that all messages to one peer
 * leave in one write. A peer without a leader uses a timer.
 */
import type { Clock } from '../../seams/clock.ts'
import type { NamedTimers } from '../peer/timers.ts'

/**
 * The leader sends its heartbeat by this share sooner than the timer of any peer would fire. Keepalives, answers and
 * the periodic work of all peers follow it, and share turns and frames.
 */
export const LEADER_INTERVAL_FACTOR = 15 / 16

interface ScheduleOptions {
  readonly clock: Clock
  readonly timers: NamedTimers
  readonly heartbeatMs: number
  /** Runs a task in a turn. */
  enqueue(task: () => void): void
}

interface ScheduleCallbacks {
  /** This peer is the Raft leader. */
  isLeader(): boolean
  /** This peer leads, and no session is silent. */
  isQuiet(): boolean
  /** The interval between the heartbeats of a tuned leader, in ms; null: as configured. */
  intervalMs(): number | null
  /** Called just before the heartbeat leaves, so that the keepalives of this process leave with it. */
  beatHolders(): void
  /** Does the periodic work. */
  run(now: number): void
}

export class HeartbeatSchedule {
  readonly #options: ScheduleOptions
  readonly #callbacks: ScheduleCallbacks
  /** When the periodic work was done last, by `monotonicMs()`. */
  #ranAt: number

  constructor(options: ScheduleOptions, callbacks: ScheduleCallbacks) {
    this.#options = options
    this.#callbacks = callbacks
    this.#ranAt = options.clock.monotonicMs()
  }

  /** For a peer that does not lead. Each heartbeat of the leader postpones the timer. */
  startTimer(): void {
    const { timers, heartbeatMs, enqueue } = this.#options
    timers.setAccusation('beat', heartbeatMs, () => enqueue(() => this.#run()))
  }

  /**
   * This peer leads, and its heartbeat is due. It reads all messages that have arrived before it looks for silent
   * sessions.
   */
  heartbeatDue(): void {
    if (this.#isEarly) return
    if (this.#callbacks.isQuiet()) return this.#run()
    this.#callbacks.beatHolders()
    const { timers, enqueue } = this.#options
    timers.setAfterPoll('beat', () => enqueue(() => this.#run()))
  }

  heartbeatReceived(): void {
    // A new leader, or a link that was lost before, causes extra heartbeats.
    if (this.#sinceMs >= this.#options.heartbeatMs / 2 && !this.#isEarly) this.#run()
  }

  get #sinceMs(): number {
    return this.#options.clock.monotonicMs() - this.#ranAt
  }

  /** A tuned leader sends heartbeats more often. Only those near the configured interval count here. */
  get #isEarly(): boolean {
    const intervalMs = this.#callbacks.intervalMs()
    const dueMs = this.#options.heartbeatMs * LEADER_INTERVAL_FACTOR
    return intervalMs !== null && this.#sinceMs < dueMs - intervalMs / 2
  }

  #run(): void {
    this.#ranAt = this.#options.clock.monotonicMs()
    if (!this.#callbacks.isLeader()) this.startTimer()
    this.#callbacks.run(this.#ranAt)
  }
}
