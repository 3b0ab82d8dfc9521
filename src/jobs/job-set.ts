import type { Job } from './loop/job.ts'

/** The jobs of one replica, including the unscheduled ones whose last run may still be under way. */
export class JobSet {
  /** The jobs that take calls, by name. */
  readonly current = new Map<string, Job>()
  /** The unscheduled jobs, with the end of their `close()`. */
  readonly #retiring = new Map<Job, Promise<void>>()

  get all(): readonly Job[] {
    return [...this.current.values(), ...this.#retiring.keys()]
  }

  named(name: string): readonly Job[] {
    return [this.current.get(name), ...this.#retiring.keys()].filter(
      (job): job is Job => job?.deps.job === name,
    )
  }

  /** Does not wait for the job's run, because that would never end if the job's own work called this. */
  retire(name: string): void {
    const job = this.current.get(name)
    if (job === undefined) return
    this.current.delete(name)
    this.#retiring.set(
      job,
      job.close().finally(() => this.#retiring.delete(job)),
    )
  }

  /** Resolves when all runs have ended. */
  close(): Promise<unknown> {
    return Promise.all([...[...this.current.values()].map((job) => job.close()), ...this.#retiring.values()])
  }
}
