/** The calls of `trigger(job, { wait: true })` in this process. All callers of one job share their reads. */
import { MandateError } from '../../errors.ts'
import { formatDuration } from '../../input/duration.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { exponentialMs, isTransient } from '../../waiting/back-off.ts'
import { answerWithin } from '../../waiting/within.ts'
import { controlsOf } from '../format/controls.ts'
import { jobCommand, jobElection } from '../format/names.ts'
import { emptyRecord } from '../format/record.ts'
import type { MemoBackend } from '../store/memos.ts'
import { FollowedRun, triggerRequest, type JobReading, type RunResult } from './followed-run.ts'
import { recordOf } from './public-record.ts'
import { readControls, readJob } from './read-jobs.ts'

/** A deploy may leave a job without a replica for this long. */
const PATIENCE = { waitMs: 30_000, waitsBehindOtherRuns: true }
/** The first and the longest pause between two reads. Most runs are short, and a long one should cost few requests. */
const POLL_MS = [25, 1000] as const

interface Caller extends PromiseWithResolvers<RunResult> {
  readonly run: FollowedRun
}

interface Watch {
  readonly callers: Set<Caller>
  woken: PromiseWithResolvers<void>
  /** The latest trigger that a caller waits for, and the number of reads since its first caller. */
  lastId: number
  reads: number
}

export class AwaitedRuns {
  readonly #backend: MemoBackend
  readonly #name: string
  readonly #closed: AbortSignal
  readonly #watches = new Map<string, Watch>()

  constructor(backend: MemoBackend, name: string, closed: AbortSignal) {
    this.#backend = backend
    this.#name = name
    this.#closed = closed
  }

  /**
   * Resolves when the run of the stored trigger `id` has succeeded.
   * @throws JOB_FAILED, TIMEOUT, CANCELLED, BACKEND_UNAVAILABLE, CLOSED
   */
  async succeeded(job: string, id: number, signal: AbortSignal | undefined): Promise<void> {
    const run = new FollowedRun(triggerRequest(id), PATIENCE, this.#backend.env.clock)
    const caller = { run, ...Promise.withResolvers<RunResult>() }
    const watch = this.#watches.getOrInsertComputed(job, () => this.#startWatch(job))
    watch.callers.add(caller)
    if (id > watch.lastId) {
      watch.lastId = id
      watch.reads = 0
      watch.woken.resolve()
    }
    try {
      const error = this.#errorOf(job, id, await settledOrAborted(caller.promise, signal))
      if (error !== undefined) throw error
    } finally {
      watch.callers.delete(caller)
      if (watch.callers.size === 0) watch.woken.resolve()
    }
  }

  /** A request of the job has left the controls, as it does after its last attempt. */
  wake(job: string): void {
    this.#watches.get(job)?.woken.resolve()
  }

  #startWatch(job: string): Watch {
    const watch: Watch = { callers: new Set(), woken: Promise.withResolvers(), lastId: 0, reads: 0 }
    queueMicrotask(() => void this.#poll(job, watch))
    return watch
  }

  async #poll(job: string, watch: Watch): Promise<void> {
    const { clock } = this.#backend.env
    while (watch.callers.size > 0) {
      // A caller that arrives during the read must not get its answer, which may be older than that caller's trigger.
      const callers = [...watch.callers]
      watch.woken = Promise.withResolvers()
      try {
        const reading = await this.#read(job)
        for (const { run, resolve } of callers) {
          const result = run.see(reading)
          if (result !== undefined) resolve(result)
        }
      } catch (error) {
        for (const { reject } of callers) reject(this.#closed.aborted ? this.#closed.reason : error)
      }
      const ms = exponentialMs(++watch.reads, ...POLL_MS)
      if (watch.callers.size > 0)
        await answerWithin(watch.woken.promise, undefined, { clock, ms, signal: this.#closed })
    }
    this.#watches.delete(job)
  }

  /** Resolves with undefined during an outage, which a long run may well outlast. */
  async #read(job: string): Promise<JobReading | undefined> {
    const signal = this.#closed
    try {
      signal.throwIfAborted()
      const controls = await readControls(this.#backend, this.#name, signal)
      const record = await readJob(this.#backend, jobElection(this.#name, job), signal, controls)
      return { controls: controlsOf(controls, job), record: record ?? recordOf(emptyRecord(job), []) }
    } catch (error) {
      if (isTransient(error)) return undefined
      throw error
    }
  }

  #errorOf(job: string, tick: number, result: RunResult): MandateError | undefined {
    const afterMs = PATIENCE.waitMs
    const waited = formatDuration(afterMs)
    switch (result.is) {
      case 'ended': {
        const { outcome, replica, attempt, error } = result.attempt
        if (outcome === 'succeeded') return undefined
        const verb = outcome === 'interrupted' ? 'was interrupted' : outcome
        const message = `job '${job}' ${verb} on '${replica}'${error === null ? '' : `: ${error}`}`
        return new MandateError('JOB_FAILED', message, { job, tick: result.attempt.tick, replica, attempt })
      }
      case 'withdrawn':
        return new MandateError('CANCELLED', `the trigger of job '${job}' was withdrawn before it ran`, {})
      case 'lost': {
        const message = `the store has lost the trigger of job '${job}', as it can in a failover, so the job may not have run. Trigger it again`
        return new MandateError('BACKEND_UNAVAILABLE', message, {})
      }
      case 'stalled':
      case 'not-taken': {
        const message = `no replica has run job '${job}' for ${waited}. The trigger stays stored, and runs when a replica has the job. To withdraw it, run: ${jobCommand('cancel', this.#name, job)}`
        return new MandateError('TIMEOUT', message, { afterMs })
      }
      case 'unknown': {
        const message = `job '${job}' has begun the run of ${new Date(tick).toISOString()}, but its outcome could not be read. Look it up with: ${jobCommand('show', this.#name, job)}`
        return new MandateError('TIMEOUT', message, { afterMs })
      }
    }
  }
}
