/**
 * Runs many seeds on many workers. Seeds are started and reported in their order, so the result does not depend on the
 * speed of the workers. After a violation the sweep only waits for lower seeds, so it always finds the same first one.
 */
import type { SeedSummary } from './summary.ts'

export interface SeedWorker {
  run(seed: string): Promise<SeedSummary>
}

export interface SweepOptions {
  readonly workers: readonly SeedWorker[]
  readonly firstSeed: bigint
  /** Null: until `mayStart` returns false. */
  readonly seeds: number | null
  /** Called before each seed. */
  readonly mayStart: () => boolean
  /** Called in the order of the seeds, without a gap. */
  readonly done: (summary: SeedSummary) => void
  /** Ends the sweep at once, and drops running seeds. */
  readonly signal: AbortSignal
}

/** Resolves after the last report. Rejects if a worker failed. */
export async function sweep(options: SweepOptions): Promise<void> {
  const { workers, firstSeed, seeds, signal } = options
  const finished = new Map<bigint, SeedSummary>()
  let next = firstSeed
  let reported = firstSeed
  let end = seeds === null ? null : firstSeed + BigInt(seeds)
  const take = (): bigint | null => {
    if (signal.aborted || (end !== null && next >= end) || !options.mayStart()) return null
    next += 1n
    return next - 1n
  }
  const emit = (): void => {
    for (let summary = finished.get(reported); summary !== undefined; summary = finished.get(reported)) {
      finished.delete(reported)
      if (end !== null && reported >= end) return
      reported += 1n
      options.done(summary)
    }
  }
  const work = async (worker: SeedWorker): Promise<void> => {
    for (let seed = take(); seed !== null; seed = take()) {
      const summary = await unlessAborted(worker.run(String(seed)), signal)
      if (summary === null) return
      finished.set(seed, summary)
      if (summary.violations.length > 0 && (end === null || seed + 1n < end)) end = seed + 1n
      emit()
    }
  }
  await Promise.all(workers.map(work))
}

function unlessAborted<Value>(promise: Promise<Value>, signal: AbortSignal): Promise<Value | null> {
  return new Promise((resolve, reject) => {
    const abort = (): void => resolve(null)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort, { once: true })
    promise
      .then(resolve, (error: unknown) => (signal.aborted ? resolve(null) : reject(error)))
      .finally(() => signal.removeEventListener('abort', abort))
  })
}
