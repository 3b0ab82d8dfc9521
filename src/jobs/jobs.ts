import { createElection, type Election } from '../election/election.ts'
import { checkKeys, ELECTION_OPTIONS, electionSettings } from '../election/options.ts'
import type { ElectionOptions, ElectionSettings } from '../election/options.ts'
import { MandateError } from '../errors.ts'
import { prometheusText } from '../observability/prometheus-text.ts'
import { machineDrain } from '../system/drain-folder.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { CronExpressions } from './cron-expression.ts'
import { startCron } from './cron.ts'
import { JobList } from './job-list.ts'
import { Job } from './job.ts'
import type { MemoBackend } from './memos.ts'
import { jobMetrics } from './metrics.ts'
import { jobElection, listElection } from './names.ts'
import { NodeCronCoordinator } from './node-cron.ts'
import { OldSchedule } from './old-schedule.ts'
import {
  CATCH_UP_MS,
  check,
  checkDuration,
  checkedBackend,
  checkedTick,
  checkJobName,
  JOB_OPTIONS,
  jobSettings,
} from './options.ts'
import type { CronOptions, JobOptions, JobSettings, JobsOptions } from './options.ts'
import { readJob, readJobs } from './read-jobs.ts'
import type { JobRecord } from './record.ts'
import { JobReports } from './reports.ts'
import { stayConnected } from './stay-connected.ts'
import { StoredRecord } from './stored-record.ts'
import type { JobRun, JobWork, TickPlan } from './tick-request.ts'
import { Timetable } from './timetable.ts'

/**
 * The scheduled jobs of one replica. A tick runs if any healthy replica asks for it. It begins at most once, unless the
 * job has `onInterrupted: 'repeat'`. Runs of one job do not overlap while the lease holds.
 *
 * The methods are bound, so you can destructure them.
 */
export interface Jobs {
  /**
   * Runs `work` at the times of a cron expression, until `close()`. A tick that was missed during a deploy or an outage is
   * caught up within `catchUpMs`. An error of `work` is recorded, and reported as a background failure.
   * @throws INVALID_OPTIONS for a bad expression or time zone, or a job that is already registered; INVALID_NAME, CLOSED
   */
  readonly cron: (job: string, expression: string, work: JobWork, options?: CronOptions) => void
  /**
   * Asks for one tick on behalf of another scheduler. `tick` is the planned time, as a date or in ms since 1970, and must
   * be the same on all replicas. Resolves with the value of `work`, or with undefined if the tick did not run here.
   * A job keeps the options of its first call.
   * @throws the error of `work`; the store's error if it has refused access from the start, or still fails after
   * `catchUpMs`; INVALID_OPTIONS, INVALID_NAME, CLOSED
   */
  readonly run: <T>(
    job: string,
    tick: Date | number,
    work: JobWork<T>,
    options?: JobOptions,
  ) => Promise<T | undefined>
  /** Called by node-cron (`setRunCoordinator`) to ask whether a tick runs here. */
  readonly shouldRun: (key: string) => Promise<boolean>
  /** Called by node-cron when the task has ended. */
  readonly onComplete: (key: string) => Promise<void>
  /** The signal and token of a job while it runs on this replica, for node-cron tasks. */
  readonly leadershipOf: (job: string) => JobRun | undefined
  /**
   * Reads the job's record from the store. Resolves with undefined if it has none.
   * @throws BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, INVALID_OPTIONS, CLOSED
   */
  readonly last: (job: string) => Promise<JobRecord | undefined>
  /**
   * Reads the records of all jobs of this name, and formats them as Prometheus metrics.
   * @throws BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, CLOSED
   */
  readonly metrics: () => Promise<string>
  /**
   * Removes a retired job from `mandate status`, the dashboard and the metrics. Its record stays.
   * @throws BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, INVALID_OPTIONS, CLOSED
   */
  readonly forget: (job: string) => Promise<void>
  /**
   * Starts nothing new, and keeps renewing until this replica's runs have ended or `drainMs` has elapsed. Other jobs
   * continue on other replicas meanwhile. Idempotent. Never rejects.
   */
  readonly close: () => Promise<void>
  /** The same as `close()`. */
  [Symbol.asyncDispose](): Promise<void>
}

/**
 * Creates this replica's side of the jobs called `name`, and connects to the backend in the background.
 * @throws INVALID_NAME, INVALID_OPTIONS, LIMIT_EXCEEDED; UNSUPPORTED for a custom backend without `memo`
 */
export function createJobs(options: JobsOptions): Jobs {
  return new ReplicaJobs(options)
}

class ReplicaJobs implements Jobs {
  readonly #options: ElectionOptions
  readonly #settings: ElectionSettings
  readonly #backend: MemoBackend
  readonly #defaults: JobSettings
  readonly #drainMs: number
  readonly #list: JobList
  readonly #oldSchedule: OldSchedule
  readonly #jobs = new Map<string, Job>()
  readonly #expressions = new CronExpressions()
  readonly #nodeCron = new NodeCronCoordinator((job, tick, work) =>
    this.#ask(this.#job(job, {}), tick, work, 'node-cron'),
  )
  readonly #closed = new AbortController()
  readonly #connected: Promise<void>
  #closing: Promise<void> | undefined

  constructor(options: JobsOptions) {
    checkKeys(options, [...ELECTION_OPTIONS, 'onInterrupted', 'catchUpMs', 'drainMs'], '')
    const { onInterrupted, catchUpMs, drainMs = Infinity, ...electionOptions } = options
    checkDuration('drainMs', drainMs, 0)
    this.#drainMs = drainMs
    this.#options = { ...electionOptions, logger: false }
    this.#settings = electionSettings(electionOptions)
    const { name, backend, leaseMs } = this.#settings
    this.#backend = checkedBackend(backend)
    this.#defaults = jobSettings(
      { onInterrupted, catchUpMs },
      { repeats: false, catchUpMs: CATCH_UP_MS, leaseMs },
    )
    this.#list = new JobList(this.#backend, this.#lock(listElection(name)))
    this.#oldSchedule = new OldSchedule(this.#backend, this.#lock(name))
    this.#connected = stayConnected(this.#settings, {
      signal: allowManyListeners(this.#closed.signal),
      beforeClose: () => {
        this.#interrupt()
        return this.close()
      },
    })
  }

  readonly cron: Jobs['cron'] = (name, expression, work, options = {}) => {
    checkKeys(options, [...JOB_OPTIONS, 'timezone'], '')
    check(typeof work === 'function', 'work', work, 'a function')
    const nowMs = this.#backend.env.clock.wallMs()
    const next = this.#expressions.parse(expression, options.timezone, nowMs)
    const job = this.#job(name, options)
    check(job.timetable === undefined, 'job', name, 'a name that no other call of cron() has')
    startCron(job, new Timetable(next, nowMs), work)
  }

  readonly run = async <T>(job: string, tick: Date | number, work: JobWork<T>, options: JobOptions = {}) => {
    checkKeys(options, JOB_OPTIONS, '')
    check(typeof work === 'function', 'work', work, 'a function')
    return (await this.#ask(this.#job(job, options), tick, work, 'run')) as T | undefined
  }

  readonly shouldRun = this.#nodeCron.shouldRun
  readonly onComplete = this.#nodeCron.onComplete
  readonly leadershipOf: Jobs['leadershipOf'] = (job) => this.#jobs.get(job)?.run

  readonly last: Jobs['last'] = async (job) => {
    checkJobName(job)
    this.#closed.signal.throwIfAborted()
    return readJob(this.#backend, jobElection(this.#settings.name, job), this.#closed.signal)
  }

  readonly metrics: Jobs['metrics'] = async () => {
    const { name } = this.#settings
    this.#closed.signal.throwIfAborted()
    return prometheusText(jobMetrics(name, await readJobs(this.#backend, name, this.#closed.signal)))
  }

  readonly forget: Jobs['forget'] = async (job) => {
    checkJobName(job)
    this.#closed.signal.throwIfAborted()
    await this.#list.remove(job)
  }

  readonly close = (): Promise<void> => (this.#closing ??= this.#close());

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  #ask(job: Job, tick: Date | number, work: JobWork, source: TickPlan['source']): Promise<unknown> {
    const nowMs = this.#backend.env.clock.wallMs()
    const { catchUpMs, repeats } = job.parts.settings
    return job.ask({ tick: checkedTick(tick, nowMs), work, source, deadline: nowMs + catchUpMs, repeats })
  }

  #job(name: string, options: JobOptions): Job {
    if (this.#closing !== undefined) throw this.#closedError()
    checkJobName(name)
    const job = this.#jobs.get(name) ?? this.#createJob(name, jobSettings(options, this.#defaults))
    const { settings } = job.parts
    const isUnchanged = JSON.stringify(jobSettings(options, settings)) === JSON.stringify(settings)
    check(isUnchanged, 'options', JSON.stringify(options), `the same options in every call for job '${name}'`)
    this.#jobs.set(name, job)
    return job
  }

  #createJob(job: string, settings: JobSettings): Job {
    const { name, logger, candidateId } = this.#settings
    const { leaseMs } = settings
    const backend = this.#backend
    // A candidate id has one lease, so a job with another lease needs another id.
    const id = leaseMs === this.#defaults.leaseMs ? candidateId : `${candidateId}-${leaseMs}ms`
    const candidate = { ...this.#options.candidate, id }
    const options = { ...this.#options, name: jobElection(name, job), leaseMs, candidate }
    return new Job({
      settings,
      backend,
      election: createElection(options, machineDrain()),
      record: new StoredRecord(backend, options.name, job),
      reports: new JobReports({ name, job }, backend.env, logger),
      list: this.#list,
      oldSchedule: this.#oldSchedule,
    })
  }

  /** An election that is held only to write its memo, which an unhealthy or drained replica may do as well. */
  #lock(name: string): Election {
    return createElection({ ...this.#options, name, candidate: { id: this.#settings.candidateId } })
  }

  #interrupt(): void {
    for (const job of this.#jobs.values()) job.interrupt()
  }

  async #close(): Promise<void> {
    const { clock } = this.#backend.env
    const limit =
      this.#drainMs === Infinity ? undefined : clock.setTimer(this.#drainMs, () => this.#interrupt())
    await Promise.all([...this.#jobs.values()].map((job) => job.close()))
    limit?.cancel()
    await Promise.all([this.#list.close(), this.#oldSchedule.close()])
    this.#closed.abort(this.#closedError())
    await this.#connected
    this.#settings.releaseId()
  }

  #closedError(): MandateError {
    return new MandateError('CLOSED', `the jobs '${this.#settings.name}' are closed`, { what: 'jobs' })
  }
}
