import type { BackendCapabilities, Guarantee } from '../contract/backend.ts'
import { deferred } from '../waiting/deferred.ts'
import { answerWithin } from '../waiting/within.ts'
import { createElection } from '../election/election.ts'
import type { Election } from '../election/election.ts'
import type { Leadership } from '../election/leadership.ts'
import { checkKeys, ELECTION_OPTIONS } from '../election/options.ts'
import type { ElectionOptions } from '../election/options.ts'
import { isMandateError, MandateError, formatValue } from '../errors.ts'
import type { Clock } from '../seams/clock.ts'
import { machineDrain } from '../system/drain-folder.ts'
import { CarriedMemo } from './carried-memo.ts'
import { Decisions } from './decisions.ts'
import { GiveWay } from './give-way.ts'
import { Interruptions, mayHaveStopped, type Ending } from './interruptions.ts'
import { OddTicks } from './odd-ticks.ts'

export interface ScheduleOptions extends ElectionOptions {
  /**
   * What happens to a tick whose leader died or lost the leadership during the job. With `skip` it counts as run, so
   * each tick runs at most once. With `repeat` the next leader runs it again, so the job must be idempotent.
   * @default 'skip'
   */
  readonly onInterrupted?: 'skip' | 'repeat' | undefined
  /**
   * How late a tick may begin because there was no leader, in ms, at least 1000. A repetition may begin later.
   * @default 30000, or three leases if that is longer
   */
  readonly catchUpMs?: number | undefined
}

/**
 * One replica of a schedule. Each tick of a job runs on one replica. The methods are bound, so you can destructure
 * them.
 */
export interface Schedule {
  /**
   * Runs `work` if this replica leads, and if no replica has begun this tick of the job or a later one. A replica that
   * does not lead waits until the leader has begun the tick. If it becomes the leader before that, it runs the tick
   * itself. Resolves with the value of `work`, or with undefined if `work` did not run here. With
   * `onInterrupted: 'repeat'`, a run that was interrupted settles when the tick was repeated, here or on another
   * replica.
   *
   * `tick` is the moment for which the run was planned, as a date or in ms since 1970. All replicas must pass the same
   * value, whenever their timers fire.
   * @throws the error of `work`; CLOSED, INVALID_OPTIONS, and the refusals that `Election.lead` throws
   */
  readonly run: <T>(
    job: string,
    tick: Date | number,
    work: (leadership: Leadership) => T | PromiseLike<T>,
  ) => Promise<T | undefined>
  /** Called by node-cron (`setRunCoordinator`): whether a tick runs here. */
  readonly shouldRun: (key: string) => Promise<boolean>
  /** Called by node-cron when the job is done. */
  readonly onComplete: (key: string) => Promise<void>
  /** Undefined while this replica does not lead. */
  readonly leadership: Leadership | undefined
  /**
   * Where the latest ticks are recorded. With `store` they are stored with the election, and outlive all replicas. A
   * custom backend without `memo` uses `replicas`: the leader shares them with the other replicas, so they are lost
   * when the last one stops.
   */
  readonly remembers: 'store' | 'replicas'
  /**
   * Waits up to one lease for running jobs. Then it aborts their signal, waits another lease at most, and lets another
   * replica lead. Idempotent. Never rejects.
   */
  readonly close: () => Promise<void>
  /** The same as `close()`. */
  [Symbol.asyncDispose](): Promise<void>
}

const CATCH_UP_MIN_MS = 1000
const CATCH_UP_MS = 30_000
const CATCH_UP_LEASES = 3
/** The size limit of a memo: the smallest limit of any store for one value, minus a reserve. */
const MEMO_BYTES = 60_000
/** Matches node-cron's key: the job's name, a colon, and the tick in the format of `Date.toISOString()`. */
const KEY = /^(.+):(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z)$/s

/** A tick that runs here. */
interface Run {
  readonly leadership: Leadership
  readonly end: () => void
  readonly ended: Promise<void>
}

/**
 * Joins the election immediately, and leads it whenever it can.
 * @deprecated Use `createJobs` from `mandate/jobs`, which also runs the ticks that a standing leader would lose.
 * @throws INVALID_NAME, INVALID_OPTIONS, LIMIT_EXCEEDED
 */
export function createSchedule(options: ScheduleOptions): Schedule {
  return new ElectedSchedule(options)
}

class ElectedSchedule implements Schedule {
  readonly remembers: Schedule['remembers']
  readonly #election: Election
  readonly #decisions: Decisions
  /** These two are undefined unless interrupted ticks are repeated. */
  readonly #giveWay: GiveWay | undefined
  readonly #interruptions: Interruptions | undefined
  readonly #leading: Promise<void>
  /** How long `close()` lets jobs run before it aborts their signal. */
  readonly #closeTimeout: { readonly clock: Clock; readonly ms: number }
  /** The current runs, by job and tick. */
  readonly #running = new Map<string, Run>()
  /** Why no tick runs here any more. */
  #end: Error | undefined
  /** The error that ended the schedule. Ticks that wait reject with it. */
  #failure: Error | undefined
  readonly #oddTicks: OddTicks

  constructor(options: ScheduleOptions) {
    checkKeys(options, [...ELECTION_OPTIONS, 'onInterrupted', 'catchUpMs'], '')
    const { onInterrupted = 'skip', catchUpMs, ...own } = options
    this.#election = createElection(own, machineDrain())
    const { backend, name, candidate, leaseMs = backend.timing.leaseMs } = own
    check(
      onInterrupted === 'skip' || onInterrupted === 'repeat',
      'onInterrupted',
      onInterrupted,
      "'skip' or 'repeat'",
    )
    const { guarantee } = backend.capabilities as BackendCapabilities<Guarantee>
    check(
      guarantee === 'linearizable',
      'backend',
      guarantee,
      'one with a quorum, or two replicas may run one tick',
    )
    check(
      catchUpMs === undefined || (typeof catchUpMs === 'number' && catchUpMs >= CATCH_UP_MIN_MS),
      'catchUpMs',
      catchUpMs,
      `a number of ms, at least ${CATCH_UP_MIN_MS}`,
    )
    const carried =
      backend.memo === undefined ? new CarriedMemo(backend, name, candidate?.metadata) : undefined
    this.remembers = carried === undefined ? 'store' : 'replicas'
    const isWorking = (): boolean => this.#running.size > 0
    this.#decisions = new Decisions({
      leaseMs,
      isWorking,
      election: name,
      env: backend.env,
      memo: backend.memo ?? carried!,
      bytesMax: carried?.bytesMax ?? MEMO_BYTES,
      catchUpMs: catchUpMs ?? Math.max(CATCH_UP_MS, leaseMs * CATCH_UP_LEASES),
      repeats: onInterrupted === 'repeat',
    })
    this.#giveWay =
      onInterrupted === 'repeat' ? new GiveWay(this.#decisions, backend.env, isWorking) : undefined
    this.#interruptions = onInterrupted === 'repeat' ? new Interruptions(backend.env) : undefined
    this.#oddTicks = new OddTicks(backend.env)
    this.#closeTimeout = { clock: backend.env.clock, ms: leaseMs }
    this.#leading = this.#lead(own, carried)
  }

  get leadership(): Leadership | undefined {
    return this.#decisions.leadership
  }

  readonly run: Schedule['run'] = async (job, tick, work) => {
    checkJob(job)
    const atMs = Number(tick)
    const isTime = tick !== null && !['', 'true', 'false'].includes(String(tick))
    check(isTime && Number.isFinite(atMs), 'tick', tick, 'a Date, or ms since 1970')
    check(typeof work === 'function', 'work', work, 'a function')
    this.#oddTicks.check(job, atMs)
    let leadership = await this.#begin(job, atMs)
    let outcome
    while (leadership !== undefined) {
      outcome = (async (held) => work(held))(leadership)
      const hasFailed = await outcome.then(
        () => false,
        () => true,
      )
      const mayRepeat = await this.#finish(job, atMs, hasFailed ? 'threw' : 'returned')
      // Wait for the tick again, because this replica may be the next leader.
      leadership = mayRepeat && this.#end === undefined ? await this.#begin(job, atMs) : undefined
    }
    return outcome
  }

  readonly shouldRun = async (key: string): Promise<boolean> => {
    const { job, tick } = parsed(key)
    this.#oddTicks.checkTask(job, tick)
    return (await this.#begin(job, tick)) !== undefined
  }

  readonly onComplete = async (key: string): Promise<void> => {
    const { job, tick } = parsed(key)
    // node-cron does not tell whether the job threw an error.
    await this.#finish(job, tick, 'threw')
  }

  readonly close = async (): Promise<void> => {
    this.#end ??= this.#closed()
    // Finish the ticks that are already recorded, because no other replica would begin them.
    const written = this.#decisions.finish()
    if (written.length + this.#running.size > 0) {
      const ended = Promise.all(written).then(() => this.#jobsEnded())
      await answerWithin(ended, 'late', this.#closeTimeout)
    }
    this.#decisions.stop()
    await Promise.all([this.#election.close(), this.#leading])
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #lead({ name, backend }: ElectionOptions, carried: CarriedMemo | undefined): Promise<void> {
    const work = async (leadership: Leadership): Promise<void> => {
      const lost = new Promise((resolve) =>
        leadership.signal.addEventListener('abort', resolve, { once: true }),
      )
      await carried?.inherit(leadership)
      this.#decisions.lead(leadership)
      void this.#giveWay?.watch(leadership)
      await lost
      // Keep the next leader waiting until the running jobs have ended.
      await this.#jobsEnded()
    }
    try {
      await this.#election.lead(work)
    } catch (error) {
      this.#failure = error as Error
      this.#end ??= this.#failure
      const during = `schedule '${name}', which runs nothing any more`
      backend.env.report({ during, error, ...(!isMandateError(error, 'CLOSED') && { stopped: true }) })
    }
    // The backend may have been closed.
    this.#end ??= this.#closed()
    this.#decisions.stop()
    this.#decisions.close()
    await carried?.close()
  }

  #closed(): Error {
    return new MandateError('CLOSED', `schedule '${this.#election.name}' is closed`, { what: 'schedule' })
  }

  #jobsEnded(): Promise<unknown> {
    return Promise.all([...this.#running.values()].map(({ ended }) => ended))
  }

  async #begin(job: string, tick: number): Promise<Leadership | undefined> {
    if (this.#end !== undefined) throw this.#end
    const leadership = await this.#decisions.decide(job, tick)
    if (leadership === undefined)
      return this.#failure === undefined ? undefined : Promise.reject(this.#failure)
    const { promise: ended, resolve: end } = deferred<void>()
    this.#running.set(`${job}:${tick}`, { leadership, end, ended })
    return leadership
  }

  /** Resolves with true if the job was interrupted and may run here again. */
  async #finish(job: string, tick: number, ending: Ending): Promise<boolean> {
    const key = `${job}:${tick}`
    const run = this.#running.get(key)
    if (run === undefined) return false
    const isInterrupted = mayHaveStopped(run.leadership)
    if (!isInterrupted) await this.#decisions.end(job, tick, run.leadership)
    this.#running.delete(key)
    run.end()
    return (
      isInterrupted &&
      this.#interruptions?.add(job, tick, ending) === true &&
      this.#decisions.forget(job, tick)
    )
  }
}

/** @throws INVALID_OPTIONS */
function parsed(key: unknown): { readonly job: string; readonly tick: number } {
  const [, job = '', tick = ''] = KEY.exec(String(key)) ?? []
  check(
    job !== '' && Number.isFinite(Date.parse(tick)),
    'key',
    key,
    'a node-cron key, such as report:2026-12-24T03:00:00.000Z',
  )
  checkJob(job)
  return { job, tick: Date.parse(tick) }
}

/** Checks a job's name, which becomes an object key. @throws INVALID_OPTIONS */
function checkJob(job: unknown): void {
  check(typeof job === 'string' && job !== '', 'job', job, 'the name of the job')
  check(job !== '__proto__', 'job', job, 'another name')
}

/** @throws INVALID_OPTIONS */
function check(isRight: boolean, option: string, value: unknown, expected: string): void {
  if (isRight) return
  const message = `${option} is ${formatValue(value)}: expected ${expected}`
  throw new MandateError('INVALID_OPTIONS', message, { option, value, expected })
}
