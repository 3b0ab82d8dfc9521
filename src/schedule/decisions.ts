/** Decides, for each tick that is due in this process, whether it runs here. */
import type { BackendEnv, Memo } from '../contract/backend.ts'
import { deferred, type Deferred } from '../waiting/deferred.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'
import { Ends } from './ends.ts'
import { MemoFailures, READ_BACK_MS, unreadTick, type MemoFailureOptions } from './memo-failures.ts'
import {
  begin,
  isCovered,
  isDamaged,
  neverLeavesGap,
  readTicks,
  tickState,
  unknownUntil,
  writeTicks,
} from './ticks.ts'
import type { Begun, Ticks } from './ticks.ts'

export interface DecisionOptions extends Pick<MemoFailureOptions, 'leaseMs' | 'repeats' | 'isWorking'> {
  readonly election: string
  readonly env: BackendEnv
  readonly memo: Memo
  /** The size limit of the memo, in bytes. */
  readonly bytesMax: number
  readonly catchUpMs: number
}

interface Waiting {
  readonly tick: number
  readonly untilMs: number
  readonly decision: Deferred<Leadership | undefined>
  /** Set once this process has started to record the tick. */
  isBeingWritten?: true
  /** The token with which this process last tried to record it. */
  token?: string
  /**
   * The latest tick that became due in the meantime. It waits, because if it replaced this one, a slow store would
   * run no tick at all.
   */
  next?: Waiting
}

interface Unbegun extends Pick<Waiting, 'tick' | 'untilMs'> {
  /** The job's latest begun tick when we first checked. */
  begunBefore?: number
}

/** How often the memo is read while ticks wait, in ms. */
const POLL_MS = 1000
/** How far an earlier leader's clock may have been ahead. */
const CLOCKS_DIFFER_MS = 600_000
/** How long an interrupted tick is worth resigning for. That of a job that was removed stays interrupted forever. */
const AWAITED_MAX_MS = 86_400_000

export class Decisions {
  readonly #options: DecisionOptions
  /** The waiting tick of each job. If several become due, only the latest runs. */
  readonly #waiting = new Map<string, Waiting>()
  /**
   * The latest tick of each job that ran here, which a clock that is set back would make due again. `dueMs` is on the
   * monotonic clock.
   */
  readonly #newest = new Map<string, { readonly tick: number; readonly dueMs: number }>()
  /** The oldest tick of each job that waited here, and that no leader is known to have begun. */
  readonly #unbegun = new Map<string, Unbegun>()
  /** The jobs for which a lost tick was reported, and none has run since. */
  readonly #lost = new Set<string>()
  /** The jobs whose ticks were reported as not being in ms. */
  readonly #inOtherUnit = new Set<string>()
  #leadership: Leadership | undefined
  /** When this process last became leader, in ms since 1970. */
  #leadsSinceMs = 0
  #isDeciding = false
  /** The request that `#poll` sent last. After an error, it is the one that failed. */
  #request: 'read' | 'write' = 'read'
  #wake = new AbortController()
  readonly #failures: MemoFailures
  #hasForgotten = false
  #hadRecord = false
  /** Set while the memo is damaged. Any tick up to this time, in ms since 1970, may have begun. */
  #damagedAtMs: number | undefined
  readonly #closed = new AbortController()
  readonly #ends: Ends = new Ends({
    read: () => this.#read().then((from) => ({ from, ticks: this.#ticksIn(from) })),
    write: (from, ticks, leadership) => this.#write(from, ticks, leadership),
    pause: () => pauseAtMost(this.#options.env.clock, POLL_MS, this.#closed.signal),
    report: (error) => this.#report(error),
  })

  constructor(options: DecisionOptions) {
    this.#options = options
    this.#failures = new MemoFailures({
      ...options,
      clock: options.env.clock,
      report: this.#report.bind(this),
    })
  }

  /** Undefined while this process does not lead. */
  get leadership(): Leadership | undefined {
    return this.#leadership?.isValid() === true ? this.#leadership : undefined
  }

  get hasWaiting(): boolean {
    return this.#waiting.size > 0
  }

  /** Lists the recent ticks that an earlier leadership began but did not finish, as `job:tick`. */
  async interrupted({ token }: Leadership): Promise<readonly string[]> {
    const now = { wallMs: this.#options.env.clock.wallMs(), token: token.toString(), repeats: true }
    const ticks = readTicks(await this.#read())
    return Object.entries(ticks)
      .filter(
        ([job, { tick }]) =>
          job !== '' &&
          now.wallMs - tick < AWAITED_MAX_MS &&
          tickState(ticks, job, tick, now) === 'interruptible',
      )
      .map(([job, { tick }]) => `${job}:${tick}`)
      .toSorted()
  }

  lead(leadership: Leadership): void {
    this.#leadership = leadership
    this.#leadsSinceMs = this.#options.env.clock.wallMs()
    this.#wake.abort()
  }

  /** Resolves with the leadership under which the tick runs here, or with undefined if it does not. */
  decide(job: string, tick: number): Promise<Leadership | undefined> {
    // An interrupted tick is decided again, perhaps after the next one.
    const older = this.#waiting.get(job)
    if (older !== undefined && (older.next ?? older).tick > tick) return Promise.resolve(undefined)
    const untilMs = this.#options.env.clock.monotonicMs() + this.#options.catchUpMs
    const decision = deferred<Leadership | undefined>()
    older?.next?.decision.resolve(undefined)
    if (older?.isBeingWritten === true && tick > older.tick) older.next = { tick, untilMs, decision }
    else {
      older?.decision.resolve(undefined)
      this.#waiting.set(job, { tick, untilMs, decision })
    }
    if (!this.#unbegun.has(job)) this.#unbegun.set(job, { tick, untilMs })
    // Only a leader checks at once. Other processes first give it time to begin.
    if (this.leadership !== undefined) this.#wake.abort()
    if (!this.#isDeciding) void this.#decideAll()
    return decision.promise
  }

  /** Forgets that an interrupted tick ran here, and returns whether it may run here again. */
  forget(job: string, tick: number): boolean {
    return this.#options.repeats && this.#newest.get(job)?.tick === tick && this.#newest.delete(job)
  }

  /** Records that a tick has finished, so that no later leader repeats it. */
  async end(job: string, tick: number, leadership: Leadership): Promise<void> {
    if (this.#options.repeats) await this.#ends.add(job, tick, leadership)
  }

  /** Drops all waiting ticks except those that this leader is already recording, and returns their decisions. */
  finish(): readonly Promise<unknown>[] {
    for (const [job, waiting] of this.#waiting) {
      waiting.next?.decision.resolve(undefined)
      delete waiting.next
      if (waiting.isBeingWritten !== true || this.leadership === undefined) this.#settle(job, undefined)
    }
    return [...this.#waiting.values()].map(({ decision }) => decision.promise)
  }

  /** Drops all waiting ticks. */
  stop(): void {
    for (const job of this.#waiting.keys()) this.#settle(job, undefined)
    this.#wake.abort()
  }

  /** Cancels the requests that are still in flight. */
  close(): void {
    this.#closed.abort()
  }

  async #decideAll(): Promise<void> {
    this.#isDeciding = true
    while (this.#waiting.size > 0) {
      await pauseAtMost(this.#options.env.clock, POLL_MS, this.#wake.signal)
      this.#wake = new AbortController()
      try {
        // Read again after a write, and trust only that. The write may have failed, or its answer may have been lost.
        if (await this.#poll()) await this.#poll()
        if (this.leadership !== undefined) this.#failures.clear()
      } catch (error) {
        const { leadership } = this
        // Only the leader counts failures. The others just wait for it, and their election reports an unreachable
        // backend.
        if (leadership !== undefined)
          this.#failures.add(error, leadership, [...this.#waiting.values()], this.#request)
        this.#settleOverdue()
      }
    }
    this.#isDeciding = false
  }

  /** Drops overdue ticks without asking the store. A tick that this leader may have recorded gets more time. */
  #settleOverdue(): void {
    const { env, repeats, leaseMs, catchUpMs } = this.#options
    if (repeats) return
    for (const [job, { tick, untilMs, isBeingWritten }] of this.#waiting) {
      const mayBeOwn = isBeingWritten === true && this.leadership !== undefined
      const extraMs = mayBeOwn ? Math.max(READ_BACK_MS, leaseMs) : 0
      if (env.clock.monotonicMs() < untilMs + extraMs) continue
      this.#settle(job, undefined)
      if (!mayBeOwn) continue
      this.#report(unreadTick(tick, catchUpMs + extraMs, `skips job '${job}'`))
      if (!this.hasWaiting) this.#failures.pause(catchUpMs)
    }
  }

  /**
   * Reports a tick that no replica has begun. It waits until the next tick is due, because the leader's timer may
   * fire long after ours.
   */
  #noticeLoss(job: string, tick: number, newestBegun = -Infinity): void {
    const unbegun: Unbegun = this.#unbegun.get(job) ?? { tick, untilMs: Infinity }
    const { tick: oldest, untilMs } = unbegun
    unbegun.begunBefore ??= newestBegun
    // If the leader is beginning older ticks, its clock is behind ours, and it will reach this tick later.
    if (newestBegun >= oldest || newestBegun > unbegun.begunBefore) {
      this.#unbegun.delete(job)
      this.#lost.delete(job)
    } else if (tick > oldest && this.#options.env.clock.monotonicMs() >= untilMs && !this.#lost.has(job)) {
      this.#lost.add(job)
      const message = `the tick ${oldest} of job '${job}' ran nowhere: no replica led, or the leader skipped it or does not have this job`
      this.#report(new MandateError('TIMEOUT', message, { afterMs: this.#options.catchUpMs }))
    }
  }

  /** Reports a tick that counts as over although no replica ran it. */
  #noticeSkip(job: string, { tick, token }: Waiting, ticks: Ticks): void {
    const newest = ticks[job]?.tick ?? 0
    if (neverLeavesGap(ticks, job, tick))
      this.#reportUnit(
        job,
        tick,
        `runs no more, because its tick ${tick} is before a time at which the record of ticks was incomplete`,
      )
    // The job has changed its unit, or has restarted its count, because no clock is this far behind.
    else if (tick < newest / 2 && this.leadership !== undefined)
      this.#reportUnit(
        job,
        tick,
        `does not run the tick ${tick}, which is far below the newest one, ${newest}`,
      )
    if (token === undefined || ticks[job]?.tick !== tick || ticks[job].token !== token) return
    const message = `the tick ${tick} of job '${job}' ran nowhere, because the leadership ended while the tick was being recorded: run the job by hand, or use onInterrupted: 'repeat'`
    const { election } = this.#options
    this.#report(
      new MandateError('LEADERSHIP_LOST', message, { election, token, reason: 'ended before the job' }),
    )
  }

  /**
   * Reads the memo, and settles the ticks whose outcome is known. A leader records the others as begun, in which case
   * this resolves with true.
   */
  async #poll(): Promise<boolean> {
    const { env, repeats } = this.#options
    this.#request = 'read'
    const from = await this.#read()
    const ticks = this.#ticksIn(from)
    const { leadership } = this
    const token = leadership?.token.toString()
    const now = { wallMs: env.clock.wallMs(), token, repeats }
    const nowMs = env.clock.monotonicMs()
    const begun: Record<string, Begun> = {}
    for (const [job, waiting] of this.#waiting) {
      const { tick, untilMs, next } = waiting
      const newest = this.#newest.get(job) ?? { tick: -Infinity, dueMs: nowMs }
      const ranHere = tick === newest.tick || isCovered(tick, newest.tick, now.wallMs)
      const state = ranHere ? 'over' : tickState(ticks, job, tick, now)
      this.#noticeLoss(job, tick, state === 'due' ? ticks[job]?.tick : Infinity)
      if (state === 'over' && !ranHere) this.#noticeSkip(job, waiting, ticks)
      if (state === 'own') this.#newest.set(job, { tick, dueMs: nowMs - Math.max(0, now.wallMs - tick) })
      if (state === 'own' || state === 'over') this.#settle(job, state === 'own' ? leadership : undefined)
      else if (next !== undefined || (state === 'due' && nowMs >= untilMs)) this.#settle(job, undefined)
      // Leaderships do not overlap, so any other leader that has begun this tick is gone.
      else if (token !== undefined) {
        const elapsedMs = ticks[job]?.tick === newest.tick ? nowMs - newest.dueMs : 0
        begun[job] = begin(ticks[job], { tick, token, elapsedMs })
        waiting.isBeingWritten = true
        waiting.token = token
      }
    }
    // A damaged record is replaced at once. Otherwise each new process would skip its first tick.
    if (leadership === undefined || (Object.keys(begun).length === 0 && this.#damagedAtMs === undefined))
      return false
    this.#request = 'write'
    await this.#write(from, { ...begun, ...ticks, ...begun }, leadership)
    return true
  }

  #read(): Promise<string | null> {
    return this.#options.memo.read(this.#options.election, this.#closed)
  }

  #ticksIn(text: string | null): Ticks {
    // A store that was restarted without its data has forgotten the ticks.
    const hasVanished = text === null && this.#hadRecord
    if (!isDamaged(text) && !hasVanished) {
      this.#hadRecord = text !== null
      this.#damagedAtMs = undefined
      return readTicks(text)
    }
    if (this.#damagedAtMs === undefined) {
      const { election, env, repeats } = this.#options
      // We know which ticks ran under this leadership without the record, so only earlier ones are in doubt.
      const othersUntilMs = this.leadership === undefined ? Infinity : this.#leadsSinceMs + CLOCKS_DIFFER_MS
      this.#damagedAtMs = Math.min(env.clock.wallMs(), othersUntilMs)
      const reason = hasVanished ? 'it has vanished' : 'it is not a JSON object, or has a wrong checksum'
      const result = repeats ? 'a tick may run again' : 'no tick runs that another leader may have begun'
      const message = `the record of the ticks that ran is damaged (${reason}), so ${result}; later ticks run`
      this.#report(
        new MandateError('DATA_CORRUPT', message, { file: `memo of '${election}'`, offset: 0, reason }),
      )
    }
    // Put the ticks that ran here into the new record, because the next leader has no other way to learn of them.
    const ranHere = this.#options.repeats ? [] : [...this.#newest]
    const known = ranHere.map(([job, { tick }]) => [job, { tick, token: '0' }] as const)
    return { ...Object.fromEntries(known), ...unknownUntil(this.#damagedAtMs) }
  }

  async #write(from: string | null, ticks: Ticks, { token }: Leadership): Promise<void> {
    const { memo, election, bytesMax } = this.#options
    const to = writeTicks(this.#ends.markedIn(ticks), bytesMax, (job) => this.#reportForgotten(job))
    await memo.write(election, { from, to, token }, this.#closed)
  }

  #reportUnit(job: string, tick: number, problem: string): void {
    if (this.#inOtherUnit.has(job)) return
    this.#inOtherUnit.add(job)
    const message = `job '${job}' ${problem}: pass a Date, or ms since 1970`
    this.#report(new MandateError('INVALID_OPTIONS', message, { option: 'tick', value: tick }))
  }

  #reportForgotten(job: string): void {
    if (this.#hasForgotten) return
    this.#hasForgotten = true
    const { bytesMax: max, repeats } = this.#options
    const result = repeats ? 'may run the same tick again' : 'runs no tick that is as old'
    const message = `there are too many jobs to remember a tick of each (${max} bytes), so one that ran long ago, such as '${job}', ${result}: divide them among several schedules`
    this.#report(
      new MandateError('LIMIT_EXCEEDED', message, { limit: 'bytes of all ticks', value: max + 1, max }),
    )
  }

  /**
   * Settles a job's waiting tick. Its `next` tick moves to the end of the map, so that a running loop still visits
   * it.
   */
  #settle(job: string, leadership: Leadership | undefined): void {
    const { decision, next, isBeingWritten } = this.#waiting.get(job) ?? {}
    if (isBeingWritten) this.#failures.hasLostTick = leadership === undefined && this.leadership !== undefined
    decision?.resolve(leadership)
    this.#waiting.delete(job)
    if (next !== undefined) this.#waiting.set(job, next)
  }

  #report(error: unknown): void {
    this.#options.env.report({ during: `schedule '${this.#options.election}'`, error })
  }
}
