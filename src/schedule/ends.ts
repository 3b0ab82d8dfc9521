/** Records that ticks have finished, so that no later leader repeats them. */
import { deferred } from '../waiting/deferred.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'
import type { Ticks } from './ticks.ts'

export interface TickRecord {
  read(): Promise<{ readonly from: string | null; readonly ticks: Ticks }>
  /** Writes the ticks, adding the pending ends with `markedIn`. Has no effect if the record is no longer `from`. */
  write(from: string | null, ticks: Ticks, leadership: Leadership): Promise<void>
  /** Waits before a retry. Never rejects. */
  pause(): Promise<void>
  report(error: unknown): void
}

interface End {
  readonly job: string
  readonly tick: number
  readonly leadership: Leadership
  readonly settle: () => void
  tries: number
}

/** How many times to try recording an end, if other writes come first or requests fail. */
const TRIES = 5

/**
 * Batches the ends. Each write replaces the whole record, and only one of several concurrent writes succeeds, so each
 * includes all pending ends.
 */
export class Ends {
  readonly #record: TickRecord
  readonly #waiting = new Set<End>()
  #isWriting = false
  /** The leadership for which giving up an end was last reported, so that it is reported only once. */
  #reportedOf: Leadership | undefined

  constructor(record: TickRecord) {
    this.#record = record
  }

  /** Never rejects: a failure is reported. */
  add(job: string, tick: number, leadership: Leadership): Promise<void> {
    const { promise, resolve: settle } = deferred<void>()
    this.#waiting.add({ job, tick, leadership, settle, tries: 0 })
    if (!this.#isWriting) void this.#writeAll()
    return promise
  }

  /** Returns the ticks with all pending ends marked. Every write of the record calls this. */
  markedIn(ticks: Ticks): Ticks {
    const marked = { ...ticks }
    for (const end of this.#waiting) {
      const begun = ticks[end.job]
      if (begun !== undefined && isOpen(ticks, end)) marked[end.job] = { ...begun, isDone: true }
    }
    return marked
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true
    while (this.#waiting.size > 0) {
      try {
        await this.#writeOnce()
      } catch (error) {
        for (const end of this.#waiting)
          if (end.tries++ >= TRIES || !end.leadership.isValid()) this.#giveUp(end, error)
        if (this.#waiting.size > 0) await this.#record.pause()
      }
    }
    this.#isWriting = false
  }

  async #writeOnce(): Promise<void> {
    const { from, ticks } = await this.#record.read()
    for (const end of this.#waiting) {
      if (!isOpen(ticks, end)) this.#settle(end)
      else if (end.tries++ >= TRIES) this.#giveUp(end)
    }
    const newest = [...this.#waiting].at(-1)
    if (newest !== undefined) await this.#record.write(from, ticks, newest.leadership)
  }

  #giveUp(end: End, cause?: unknown): void {
    const message = `the end of the tick ${end.tick} of job '${end.job}' could not be recorded, so the next leader may repeat it`
    if (this.#reportedOf !== end.leadership)
      this.#record.report(new MandateError('BACKEND_UNAVAILABLE', message, {}, { cause }))
    this.#reportedOf = end.leadership
    this.#settle(end)
  }

  #settle(end: End): void {
    this.#waiting.delete(end)
    end.settle()
  }
}

function isOpen(ticks: Ticks, { job, tick, leadership }: End): boolean {
  const begun = ticks[job]
  return begun?.tick === tick && begun.token === leadership.token.toString() && begun.isDone !== true
}
