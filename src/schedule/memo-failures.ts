/**
 * Decides when a leader that cannot use the memo resigns. It can run no tick, whereas another replica may have the
 * permission or the connection that it lacks.
 */
import { isForbidden } from '../runtime/session/failures.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'
import type { Clock } from '../seams/clock.ts'

export interface MemoFailureOptions {
  readonly clock: Clock
  readonly leaseMs: number
  /** Whether a tick runs again if its leader did not end it. */
  readonly repeats: boolean
  readonly isWorking: () => boolean
  readonly report: (error: unknown) => void
}

interface WaitingTick {
  readonly tick: number
  readonly untilMs: number
  readonly isBeingWritten?: true
  readonly next?: WaitingTick
}

const TIMEOUT_MIN_MS = 5000
/** How long a recorded tick may delay others while we try to read it back. This is below the default `catchUpMs`. */
export const READ_BACK_MS = 25_000
/** The time that a successor needs to begin a tick. */
const HAND_OVER_MS = 5000
/**
 * The first pause between two resignations for the same ticks. It doubles, because all replicas may have the same
 * fault.
 */
const PAUSE_FIRST_MS = 2000

export class MemoFailures {
  /** True if the last tick that this process tried to record ran nowhere. */
  hasLostTick = false
  readonly #options: MemoFailureOptions
  /** The first failure of the current run of failures. */
  #first: { readonly leadership: Leadership; readonly atMs: number } | undefined
  #isReported = false
  #resigned: { readonly tick: number; readonly atMs: number; readonly pauseMs: number } | undefined

  constructor(options: MemoFailureOptions) {
    this.#options = options
  }

  /** Called when this process has used the memo as the leader. */
  clear(): void {
    this.#first = undefined
    this.#resigned = undefined
    this.#isReported = false
  }

  /**
   * Resets the count while no tick is waiting, because the memo may recover unnoticed. It does so only if the next
   * tick has time to wait through a new run of failures.
   */
  pause(catchUpMs: number): void {
    if (catchUpMs >= Math.max(this.#options.leaseMs, TIMEOUT_MIN_MS) + HAND_OVER_MS) this.clear()
  }

  /** Counts a failure. It resigns only if another replica could still begin a tick, and no job is running here. */
  add(
    error: unknown,
    leadership: Leadership,
    waiting: readonly WaitingTick[],
    failed: 'read' | 'write',
  ): void {
    const { clock, leaseMs, repeats, isWorking, report } = this.#options
    const nowMs = clock.monotonicMs()
    // Ignore a first failure. The next read comes soon, and may reach a store that has just started.
    if (this.#first?.leadership !== leadership) return void (this.#first = { leadership, atMs: nowMs })
    if (!this.#isReported) report(error)
    this.#isReported = true
    const open = waiting
      .flatMap((tick) => [tick, tick.next ?? tick])
      .filter(({ untilMs }) => repeats || nowMs < untilMs)
    if (open.length === 0 || isWorking()) return
    const failedMs = nowMs - this.#first.atMs
    // Wait at least a lease, because an outage of the whole backend would have ended the leadership by then.
    const lasts = failedMs > Math.max(leaseMs, TIMEOUT_MIN_MS)
    // A failed write may still reach the memo, and a successor would then skip its tick, unless ticks repeat.
    // So the leader resigns for failed writes only after one tick was lost.
    const written = repeats ? [] : open.filter(({ isBeingWritten }) => isBeingWritten)
    const delaysOthers = open.some(
      ({ isBeingWritten, untilMs }) =>
        !isBeingWritten && (failedMs > READ_BACK_MS || untilMs - nowMs < HAND_OVER_MS),
    )
    const mayBeOwn = written.length > 0 && !(failed === 'read' ? delaysOthers : this.hasLostTick)
    if (!isForbidden(error) && (!lasts || mayBeOwn)) return
    const tick = Math.max(...open.map((each) => each.tick))
    const last = this.#resigned?.tick === tick ? this.#resigned : undefined
    if (last !== undefined && nowMs < last.atMs + last.pauseMs) return
    this.#resigned = { tick, atMs: nowMs, pauseMs: last === undefined ? PAUSE_FIRST_MS : 2 * last.pauseMs }
    const unread = waiting.find(({ isBeingWritten }) => isBeingWritten)
    if (failed === 'read' && !repeats && unread !== undefined)
      report(unreadTick(unread.tick, Math.round(failedMs), 'resigns'))
    leadership.resign().catch(() => undefined)
  }
}

export function unreadTick(tick: number, afterMs: number, result: string): MandateError<'TIMEOUT'> {
  const message = `the tick ${tick} may run nowhere: this leader cannot read back its record, and ${result}`
  return new MandateError('TIMEOUT', message, { afterMs })
}
