import type { Backend, Guarantee } from '../../../contract/backend.ts'
import { MandateError } from '../../../errors.ts'
import { createElection } from '../../../index.ts'
import { withFlags } from '../../../input/shell-command.ts'
import { controlsOf, triggersIn } from '../../../jobs/controls.ts'
import { JobList, parseList } from '../../../jobs/job-list.ts'
import type { MemoBackend } from '../../../jobs/memos.ts'
import { jobCommand, jobElection, listElection } from '../../../jobs/names.ts'
import { JobOperator } from '../../../jobs/operator.ts'
import { checkedBackend, checkJobName } from '../../../jobs/options.ts'
import { readControls, readJob } from '../../../jobs/read-jobs.ts'
import type { JobRecord } from '../../../jobs/record.ts'
import { StoredControls } from '../../../jobs/stored-controls.ts'
import type { JobOutcome } from '../../../jobs/stored-job.ts'
import { isTransient } from '../../../waiting/back-off.ts'
import { timeLimit } from '../../../waiting/within.ts'
import { answerLimitOf, silence } from '../../diagnosis/read-only-backend.ts'

/** The pause between two reads while a command waits. */
export const LOOK_MS = 250
const JOBS_NAMED_MAX = 10

export interface JobResult {
  readonly outcome:
    | JobOutcome
    | 'shown'
    | 'paused'
    | 'resumed'
    | 'cancelled'
    | 'dismissed'
    | 'not-taken'
    | 'late'
  readonly code: number
  readonly text: string
}

/** A job as seen by a process that does not run it. Closing the backend releases everything. */
export class RemoteJob {
  readonly name: string
  readonly job: string
  readonly operator: JobOperator
  readonly #backend: MemoBackend
  readonly #flags: readonly string[]
  #triggers: readonly number[] = []

  /** @throws INVALID_OPTIONS, UNSUPPORTED */
  constructor(given: Backend<Guarantee>, name: string, job: string, flags: readonly string[]) {
    checkJobName(job)
    const backend = checkedBackend(given)
    // The command may run on the same host as a replica, so it must not take that replica's default id.
    const candidate = { id: `operator-${backend.env.random.id()}` }
    const lock = (election: string) => createElection({ name: election, backend, candidate, logger: false })
    const controls = new StoredControls(backend, name, {
      lock,
      changed: () => undefined,
      hasJobs: () => false,
    })
    const list = new JobList(backend, lock(listElection(name)))
    const { leaseMs } = backend.timing
    this.name = name
    this.job = job
    this.operator = new JobOperator({ name, backend, leaseMs, controls, list, offers: () => undefined })
    this.#backend = backend
    this.#flags = flags
  }

  /** A command for the same job in the same store. */
  command(action: string): string {
    return withFlags(jobCommand(action, this.name, this.job), this.#flags)
  }

  /** The ids of the triggers that were stored at the last read. */
  get triggers(): readonly number[] {
    return this.#triggers
  }

  /** @throws INVALID_NAME for a job without a record, and the store's errors */
  async read(): Promise<JobRecord> {
    const backend = this.#backend
    const limitMs = answerLimitOf(backend)
    const signal = timeLimit(limitMs)
    try {
      // An embedded cluster would otherwise be dialled anew for each read.
      await backend.start({ signal })
      // A trigger is removed after its outcome is recorded, so it has to be read first.
      const controls = await readControls(backend, this.name, signal)
      const record = await readJob(backend, jobElection(this.name, this.job), signal, controls)
      if (record === undefined) throw await this.#unknownJob(signal)
      this.#triggers = triggersIn(controlsOf(controls, this.job)).map(({ id }) => id)
      return record
    } catch (error) {
      throw silence(error, limitMs)
    }
  }

  /** Resolves with undefined during an outage, which a long run may well outlast. */
  readAgain(): Promise<JobRecord | undefined> {
    return this.read().catch((error: unknown) => {
      if (isTransient(error)) return undefined
      throw error
    })
  }

  async #unknownJob(signal: AbortSignal): Promise<MandateError> {
    const list = parseList(await this.#backend.memo.read(listElection(this.name), { signal }), Date.now())
    const refusal = list.refusals.get(this.job)
    if (refusal !== undefined) {
      const message = `job '${this.job}' has never run, because the store refuses it to '${refusal.replica}': ${refusal.error}`
      return new MandateError('FORBIDDEN', message, { reason: refusal.error })
    }
    const jobs = [...list.jobs].toSorted()
    const more = jobs.length > JOBS_NAMED_MAX ? ` and ${jobs.length - JOBS_NAMED_MAX} more` : ''
    const reason =
      jobs.length === 0
        ? "no jobs are stored under that name. Use the name that was given to createJobs(), and check the backend's prefix"
        : `its jobs are ${jobs.slice(0, JOBS_NAMED_MAX).join(', ')}${more}`
    const message = `'${this.name}' has no job '${this.job}': ${reason}`
    return new MandateError('INVALID_NAME', message, { name: this.job, reason })
  }
}
