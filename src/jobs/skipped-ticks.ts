import { activePause, wasPaused } from './controls.ts'
import type { JobParts } from './job-parts.ts'
import type { MissReason } from './reports.ts'
import { accountedTick, wasSkipped } from './run-rules.ts'
import { withMissed, withPaused, type StoredJob } from './stored-job.ts'
import type { Timetable } from './timetable.ts'

const KEPT_MAX = 1000
/** No ordinary clock skew explains a recorded tick that is this far ahead. */
const SKEW_MAX_MS = 3_600_000

/** Accounts for the ticks of one job that did not run: each is either paused, or reported as missed. */
export class SkippedTicks {
  readonly #parts: JobParts
  readonly #timetable: () => Timetable | undefined
  /** Ticks that were paused or reported, and have yet to be entered in the record. */
  readonly #unrecorded = new Map<number, 'paused' | 'missed'>()
  /** Ticks that this replica gave up while it could not read the record. Another replica may have run them. */
  readonly #unconfirmed = new Set<number>()

  constructor(parts: JobParts, timetable: () => Timetable | undefined) {
    this.#parts = parts
    this.#timetable = timetable
  }

  /** Whether the record has to be brought up to date. */
  get isPending(): boolean {
    return this.#unrecorded.size + this.#unconfirmed.size > 0
  }

  /** Whether the job was paused at any time at which `tick` could have begun. */
  isPaused(tick: number): boolean {
    const controls = this.#parts.controls.of(this.#parts.job)
    if (controls.length === 0) return false
    const next = this.#timetable()?.next(tick)
    // `run()` may ask for a tick at any time after it.
    if (next === undefined) return activePause(controls) !== undefined || wasPaused(controls, tick, tick + 1)
    return wasPaused(controls, tick, Math.min(tick + this.#parts.settings.catchUpMs, next))
  }

  /** This replica will not begin `tick`. That makes it a missed tick only if the record shows that nobody else has. */
  giveUp(tick: number, reason: MissReason | 'unknown'): void {
    const { backend, record: stored, reports } = this.#parts
    const record = stored.newest
    const hasRoom = this.#unrecorded.size + this.#unconfirmed.size < KEPT_MAX
    if (reason === 'unknown') return void (hasRoom && this.#unconfirmed.add(tick))
    const isBlocked = (record.tick ?? tick) > Math.max(tick, backend.env.clock.wallMs() + SKEW_MAX_MS)
    if (!isBlocked && !wasSkipped(tick, record)) return
    const isPaused = tick === record.pausedTick || this.isPaused(tick)
    if (!isPaused) reports.missed([tick], isBlocked ? 'future' : reason, record)
    if (hasRoom && isUnaccounted(tick, record)) this.#unrecorded.set(tick, isPaused ? 'paused' : 'missed')
  }

  /** Call it after reading the record under the election. */
  confirm(): void {
    const ticks = [...this.#unconfirmed]
    this.#unconfirmed.clear()
    for (const tick of ticks) this.giveUp(tick, 'unreachable')
  }

  /** Enters the skipped ticks before `beforeTick` in the record, and reports those for which no replica has asked. */
  enterIn(record: StoredJob, beforeTick = Infinity): StoredJob {
    const { reports } = this.#parts
    const known = [...this.#unrecorded.keys()].filter(
      (tick) => isUnaccounted(tick, record) && tick < beforeTick,
    )
    const endTick = beforeTick === Infinity ? Math.max(...known) : beforeTick
    const outstanding = this.#timetable()?.outstandingBefore(endTick, record) ?? []
    const ticks = [...new Set([...known, ...outstanding])].toSorted((a, b) => a - b)
    const missed = ticks.filter((tick) => !this.#countsAsPaused(tick))
    const pausedTick = ticks.findLast((tick) => this.#countsAsPaused(tick))
    if (missed.some((tick) => !this.#unrecorded.has(tick))) this.#reportAbsent(outstanding)
    this.#unrecorded.clear()
    const entered = pausedTick === undefined ? record : withPaused(record, pausedTick)
    if (missed.length === 0) return entered
    reports.counted('missed', missed.length)
    return withMissed(entered, missed)
  }

  /** A tick that this replica has given up keeps its verdict, even if the controls have changed since. */
  #countsAsPaused(tick: number): boolean {
    const verdict = this.#unrecorded.get(tick)
    return verdict === undefined ? this.isPaused(tick) : verdict === 'paused'
  }

  /** A report names the first and the last tick of a series, so a pause splits it. */
  #reportAbsent(ticks: readonly number[]): void {
    let series: number[] = []
    for (const tick of [...ticks, undefined]) {
      if (tick !== undefined && !this.#countsAsPaused(tick)) series.push(tick)
      else {
        this.#parts.reports.missed(series, 'absent')
        series = []
      }
    }
  }
}

function isUnaccounted(tick: number, record: StoredJob): boolean {
  return tick > (accountedTick(record) ?? -Infinity)
}
