/**
 * Runs the periodic work of a peer together with the heartbeat of the Raft leader, so that all messages to one peer
 * leave in one write. A peer without a leader uses a timer.
 */
import type { Clock } from '../../../seams/clock.ts'
import type { NamedTimers } from '../peer/timers.ts'

/**
 * The leader's interval as a fraction of the configured one. Its heartbeat thus arrives just before any peer's own
 * timer would fire, and triggers keepalives, answers and periodic work, which then share event batches and frames.
 */
export const LEADER_INTERVAL_FACTOR = 15 / 16

interface ScheduleOptions {
  readonly clock: Clock
  readonly timers: NamedTimers
  readonly heartbeatMs: number
  /** Runs a task on the peer's event queue. */
  enqueue(task: () => void): void
}

interface ScheduleCallbacks {
  /** Whether this peer is the Raft leader. */
  isLeader(): boolean
  /** Whether this peer leads and no session is silent. */
  isQuiet(): boolean
  /** The interval between the heartbeats of a tuned leader, in ms, or null if the configured one applies. */
  intervalMs(): number | null
  /** Called just before the heartbeat is sent, so that this process's keepalives are sent with it. */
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

  /** Starts a follower's fallback timer, which each heartbeat from the leader postpones. */
  startTimer(): void {
    const { timers, heartbeatMs, enqueue } = this.#options
    timers.setAccusation('beat', heartbeatMs, () => enqueue(() => this.#run()))
  }

  /** Called on the leader when its heartbeat is due. Pending messages are read before it looks for silent sessions. */
  heartbeatDue(): void {
    if (this.#isEarly) return
    if (this.#callbacks.isQuiet()) return this.#run()
    this.#callbacks.beatHolders()
    const { timers, enqueue } = this.#options
    timers.setAfterPoll('beat', () => enqueue(() => this.#run()))
  }

  heartbeatReceived(): void {
    // Ignore the extra heartbeats that a new leader or a restored link causes.
    if (this.#sinceMs >= this.#options.heartbeatMs / 2 && !this.#isEarly) this.#run()
  }

  get #sinceMs(): number {
    return this.#options.clock.monotonicMs() - this.#ranAt
  }

  /** Whether it is too early for the periodic work. A tuned leader sends extra heartbeats, which do not trigger it. */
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
