/** Asks for the ticks of a `cron()` or `every()` job: each one as it falls due, and whatever was outstanding at the start. */
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { JobWork } from './attempt.ts'
import { isGone, withoutForgottenTicks } from './forgetting.ts'
import type { Job } from './job.ts'
import { RETRY_MS } from './memos.ts'
import { hasBegun, openKind, type StoredJob } from './stored-job.ts'
import { SLEEP_MAX_MS, type Timetable } from './timetable.ts'

/** How long a rolling deploy may take, during which old replicas still record the next tick of the old expression. */
const DEPLOY_MS = 3_600_000
/** The share of the time in which a tick can still begin that it may spend waiting for its wave. */
const WAVE_SHARE = 1 / 4
/** Most runs are over within this time, and need no standby. */
const STAND_BY_AFTER_MS = 1000

export class CronTicks {
  readonly #job: Job
  readonly #timetable: Timetable
  readonly #work: JobWork

  constructor(job: Job, timetable: Timetable, work: JobWork) {
    this.#job = job
    this.#timetable = timetable
    this.#work = work
  }

  /** Continues until the job is closed. */
  start(): void {
    this.#job.schedule(this.#timetable, this.#work)
    void this.#keepTime()
    void this.#catchUp()
  }

  async #keepTime(): Promise<void> {
    const { parts, closing } = this.#job
    const { clock } = parts.backend.env
    let nowMs = clock.wallMs()
    while (!closing.aborted) {
      const tick = this.#timetable.next(nowMs)
      await pauseAtMost(clock, Math.min(Math.ceil(tick - clock.wallMs()), SLEEP_MAX_MS), closing)
      nowMs = clock.wallMs()
      if (tick <= nowMs) await this.#askInWave(this.#timetable.latest(tick, nowMs))
    }
  }

  async #catchUp(): Promise<void> {
    const { backend, reports, list, controls, job } = this.#job.parts
    const record = await this.#readPatiently()
    if (record === undefined) return
    reports.seen(record)
    list.add(job, { mayBeMissing: true })
    const current = withoutForgottenTicks(record, controls.of(job), this.#timetable)
    // If ticks are dropped, the mark stays for replicas that have read the record before the new next tick is stored.
    if (current === record && isGone(record, controls.of(job))) this.#job.endForgetting()
    const { nextTick } = current
    const nowMs = backend.env.clock.wallMs()
    const outstanding = this.#timetable.firstOutstanding(current)
    if (outstanding <= nowMs) await this.#askInWave(this.#timetable.latest(outstanding, nowMs))
    this.#job.advance()
    if (nextTick !== null && nextTick !== outstanding) await this.#defendNextTick()
  }

  /** A tick that another replica has begun while this one waited for its wave needs no bid. */
  async #askInWave(tick: number): Promise<void> {
    const { backend, settings, waves } = this.#job.parts
    const leftMs =
      Math.min(tick + settings.catchUpMs, this.#timetable.next(tick)) - backend.env.clock.wallMs()
    const place = await waves.enter(leftMs * WAVE_SHARE)
    const record = place.hasWaited ? await this.#peek() : undefined
    if (record !== undefined && hasBegun(tick, record)) {
      place.pass()
      void this.#standBySoon(record)
    } else {
      this.#ask(tick)
      place.holdWhile(() => this.#job.isBidding)
    }
  }

  async #standBySoon(record: StoredJob): Promise<void> {
    if (openKind(record) !== undefined) {
      await pauseAtMost(this.#job.parts.backend.env.clock, STAND_BY_AFTER_MS, this.#job.closing)
      await this.#peek()
    }
    this.#job.advance()
  }

  #ask(tick: number): void {
    const deadline = tick + this.#job.parts.settings.catchUpMs
    void this.#job.ask({ tick, work: this.#work, source: 'cron', deadline })
  }

  /** After the expression has changed, corrects the next tick until no replica with the old one has written it for a while. */
  async #defendNextTick(): Promise<void> {
    const { clock } = this.#job.parts.backend.env
    for (let untilMs = clock.monotonicMs() + DEPLOY_MS; clock.monotonicMs() < untilMs;) {
      await pauseAtMost(clock, SLEEP_MAX_MS, this.#job.closing)
      const record = await this.#readPatiently()
      if (record === undefined) return
      if (record.nextTick === this.#timetable.withNextTick(record).nextTick) continue
      this.#job.advance()
      untilMs = clock.monotonicMs() + DEPLOY_MS
    }
  }

  /** Resolves with undefined after an error, which the bid that follows will meet and report. */
  async #peek(): Promise<StoredJob | undefined> {
    const { parts, closing } = this.#job
    return closing.aborted ? undefined : parts.record.read(closing).catch(() => undefined)
  }

  /** Retries until the store answers. Resolves with undefined if the job is closed first. */
  async #readPatiently(): Promise<StoredJob | undefined> {
    const job = this.#job
    const { clock, random } = job.parts.backend.env
    for (let attempt = 1; !job.closing.aborted; attempt++) {
      try {
        return await job.read()
      } catch (error) {
        job.storeFailed(error)
        await pauseAtMost(clock, backOffMs(random, attempt, ...RETRY_MS), job.closing)
      }
    }
    return undefined
  }
}
