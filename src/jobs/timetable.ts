/** Works out from a job's times and its record which ticks are outstanding. */
import type { JobRecord } from './record.ts'

/** Returns the first tick after a time, or Infinity if there is none. Ticks are at least a second apart. */
export type NextTick = (afterMs: number) => number

/** Counting every tick of a long outage would delay the run that ends it. */
const COUNTED_MAX = 100

export class Timetable {
  readonly next: NextTick
  /** When this process registered the job. A job without a record has no ticks before that. */
  readonly #sinceMs: number

  constructor(next: NextTick, sinceMs: number) {
    this.next = next
    this.#sinceMs = sinceMs
  }

  /** The newest tick from `first` up to `untilMs`, found by bisection. `first` is a tick that is due. */
  latest(first: number, untilMs: number): number {
    let tick = first
    let endMs = untilMs
    while (this.next(tick) <= endMs) {
      const middleMs = Math.floor((tick + endMs) / 2)
      const later = this.next(middleMs)
      if (later <= endMs) tick = later
      else endMs = middleMs
    }
    return tick
  }

  /**
   * The first tick that the record does not account for. Starting from the recorded `nextTick` means that a changed
   * expression invents no missed ticks.
   */
  firstOutstanding({ tick, nextTick }: JobRecord): number {
    return this.next(nextTick === null ? (tick ?? this.#sinceMs) : nextTick - 1)
  }

  /** The outstanding ticks before `tick`. Of a very long series, it gives the first hundred and the last. */
  outstandingBefore(tick: number, record: JobRecord): readonly number[] {
    const ticks: number[] = []
    for (let each = this.firstOutstanding(record); each < tick; each = this.next(each)) {
      if (ticks.length === COUNTED_MAX) return [...ticks, this.latest(each, tick - 1)]
      ticks.push(each)
    }
    return ticks
  }

  withNextTick(record: JobRecord): JobRecord {
    const nextTick = this.firstOutstanding(record)
    return { ...record, nextTick: nextTick === Infinity ? null : nextTick }
  }
}
