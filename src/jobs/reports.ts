/** Tells people what became of a job's ticks, through background failures, the logger and diagnostics channels. */
import type { BackendEnv } from '../contract/backend.ts'
import type { ElectionLogger } from '../election/logger.ts'
import { MandateError } from '../errors.ts'
import { formatDuration } from '../input/duration.ts'
import { publish } from '../observability/channels.ts'
import { durationOf, mayBegin, type JobOutcome, type JobRecord } from './record.ts'

const MISS_REASONS = {
  absent: 'no replica was able to begin it in time',
  late: 'it could not begin within catchUpMs',
  superseded: 'a later tick was due before it could begin',
  unreachable: 'this replica could not reach the store in time, although another one may have',
  future: 'its record holds a tick in the future. Check the clocks, and rename the job to start a new record',
}

export type MissReason = keyof typeof MISS_REASONS

const timeOf = (tick: number): string => new Date(tick).toISOString()

export class JobReports {
  readonly #about: { readonly name: string; readonly job: string }
  readonly #env: BackendEnv
  readonly #logger: ElectionLogger | null

  constructor(
    about: { readonly name: string; readonly job: string },
    env: BackendEnv,
    logger: ElectionLogger | null,
  ) {
    this.#about = about
    this.#env = env
    this.#logger = logger
  }

  /** `ticks` is sorted. The message leaves out the time, so that repeated warnings can be throttled. */
  missed(ticks: readonly number[], reason: MissReason): void {
    const { job } = this.#about
    const [tick] = ticks
    if (tick === undefined) return
    const lastTick = ticks.at(-1)!
    const during = tick === lastTick ? `tick ${timeOf(tick)}` : `ticks ${timeOf(tick)} to ${timeOf(lastTick)}`
    const message = `job '${job}' was missed: ${MISS_REASONS[reason]}`
    this.#env.report({
      during,
      error: new MandateError('JOB_MISSED', message, { job, tick, lastTick, reason }),
    })
  }

  /** Reports how the run in `record` ended. */
  ended(record: JobRecord, outcome: JobOutcome, repeats: boolean): void {
    const { job, replica, attempt } = record
    const tick = record.tick ?? 0
    const durationMs = durationOf(record)
    this.counted(outcome, 1, durationMs)
    if (outcome !== 'interrupted')
      return this.#log(
        `job '${job}' ${outcome} after ${formatDuration(durationMs ?? 0)} (tick ${timeOf(tick)})`,
      )
    const sequel = mayBegin(tick, record, repeats) ? 'can be repeated' : 'will not run again'
    const message = `job '${job}' was interrupted on '${replica}' in attempt ${attempt} and may be half done. This tick ${sequel}`
    const error = new MandateError('JOB_INTERRUPTED', message, { job, tick, replica, attempt })
    this.#env.report({ during: `tick ${timeOf(tick)}`, error })
  }

  leftToOthers(tick: number): void {
    this.#log(`closing, so tick ${timeOf(tick)} of job '${this.#about.job}' is left to the other replicas`)
  }

  workFailed(error: unknown): void {
    this.#env.report({ during: `job '${this.#about.job}'`, error, fromCallback: true })
  }

  storeFailed(error: unknown): void {
    this.#env.report({ during: `scheduling job '${this.#about.job}'`, error })
  }

  counted(outcome: JobOutcome, count: number, durationMs: number | null = null): void {
    publish('mandate:job-outcome', () => ({ ...this.#about, outcome, count, durationMs }))
  }

  seen({ lastSuccessAt }: JobRecord): void {
    publish('mandate:job-record', () => ({ ...this.#about, lastSuccessAt }))
  }

  #log(message: string): void {
    // A logger may throw, or return a promise that rejects.
    const logged = (async () => this.#logger?.info(message))()
    logged.catch((error: unknown) =>
      this.#env.report({ during: 'logger of jobs', error, fromCallback: true }),
    )
  }
}
