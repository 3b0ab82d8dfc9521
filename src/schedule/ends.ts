/** Writes down that ticks have ended, so that no later leader repeats them. */
import { deferred } from '../backends/settled.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'
import type { Ticks } from './ticks.ts'

export interface TickRecord {
  read(): Promise<{ readonly from: string | null; readonly ticks: Ticks }>
  /** Has no effect if the record is no longer `from`. */
  write(from: string | null, ticks: Ticks, leadership: Leadership): Promise<void>
  report(error: unknown): void
}

interface End {
  readonly job: string
  readonly tick: number
  readonly leadership: Leadership
  readonly settle: () => void
  tries: number
}

/** How often an end is written, if other writes come first. */
const TRIES = 5

/** All ends that wait go into one write. Each write replaces the whole record, so only one of several would count. */
export class Ends {
  readonly #record: TickRecord
  readonly #waiting = new Set<End>()
  #isWriting = false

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

  async #writeAll(): Promise<void> {
    this.#isWriting = true
    while (this.#waiting.size > 0) {
      const earlier = [...this.#waiting]
      try {
        await this.#writeOnce()
      } catch (error) {
        this.#record.report(error)
        for (const end of earlier) this.#settle(end)
      }
    }
    this.#isWriting = false
  }

  async #writeOnce(): Promise<void> {
    const { from, ticks } = await this.#record.read()
    const changed = { ...ticks }
    let writer: Leadership | undefined
    for (const end of this.#waiting) {
      const { job, tick, leadership } = end
      const begun = ticks[job]
      if (begun?.tick !== tick || begun.token !== leadership.token.toString() || begun.isDone === true)
        this.#settle(end)
      else if (end.tries === TRIES) this.#giveUp(end)
      else if ((writer ??= leadership) === leadership) {
        end.tries++
        changed[job] = { ...begun, isDone: true }
      }
    }
    if (writer !== undefined) await this.#record.write(from, changed, writer)
  }

  #giveUp(end: End): void {
    const message = `the store did not record that the tick ${end.tick} of job '${end.job}' has ended, so the next leader may repeat it`
    this.#record.report(new MandateError('BACKEND_UNAVAILABLE', message, { tried: [] }))
    this.#settle(end)
  }

  #settle(end: End): void {
    this.#waiting.delete(end)
    end.settle()
  }
}
