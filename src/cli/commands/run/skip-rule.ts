/**
 * Decides from the record of `--once-per` whether a start runs the command, and otherwise how it exits. The window counts
 * from the previous start, so it has no boundary that hosts with different clocks could fall on either side of.
 */
import { isUnknownOutcome, type StoredJob } from '../../../jobs/format/record.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import type { Ending } from './run-log.ts'

/** Covers the hour that daylight saving time takes from a day, and clock skew. */
const TOLERANCE_MAX_MS = 65 * 60_000

export interface Start {
  /** When this process was started, by the wall clock. */
  readonly atMs: number
  readonly periodMs: number
  readonly retryFailed: boolean
  /** Whether it has found the window's run open, and has waited for its end. */
  readonly hasWaited: boolean
  /** Whether an earlier start on this host waits for the same run. */
  readonly isSurplus: boolean
}

type Run = Pick<StoredJob, 'tick' | 'replica' | 'outcome' | 'endedAt' | 'error'>
type Verdict = 'skip' | 'fail' | 'repeat'

/** How much sooner than a full period the next run may start. */
export function toleranceMs(periodMs: number): number {
  return Math.min(periodMs / 4, TOLERANCE_MAX_MS)
}

export function isDue(nowMs: number, previousMs: number, periodMs: number): boolean {
  return nowMs >= previousMs + periodMs - toleranceMs(periodMs)
}

/** Returns how to exit if the recorded run rules out a run by this start. */
export function skipOf(run: Run, start: Start, nowMs: number): Ending | undefined {
  if (run.tick === null || isDue(start.atMs, run.tick, start.periodMs)) return undefined
  const exit = (code: number, why: string): Ending => ({ code, whose: 'mandate', why })
  const started = `'${run.replica}' started this job at ${new Date(run.tick).toISOString()}`
  if (run.tick > nowMs + TOLERANCE_MAX_MS)
    return exit(
      exitCode.configuration,
      `${started}, which is in the future: check the clocks, or use another name`,
    )
  if (start.isSurplus && run.outcome === 'running')
    return exit(
      exitCode.notElected,
      `${started}, and an earlier start on this host is already waiting to retry it`,
    )
  if (isUnknownOutcome(run.outcome))
    return exit(exitCode.negative, `${started}; that run has the outcome '${run.outcome}' of a later release`)
  const verdict = start.retryFailed ? retryVerdict(run, start) : plainVerdict(run, start)
  if (verdict === 'repeat') return undefined
  const why = `${started}; ${outcomeOf(run)}`
  if (verdict === 'skip') return exit(exitCode.done, `skipped, because ${why}`)
  return exit(
    exitCode.negative,
    `${why}. Only ${start.retryFailed ? 'a later start' : '--retry-failed'} repeats it`,
  )
}

/**
 * What a start with `--retry-failed` does about this window's run. Until it is elected, `repeat` means that it keeps
 * campaigning. An open run then turns out to be interrupted, because a live holder records its end before it resigns.
 *
 * A start that has waited for a failing run shares its failure, since otherwise every host of a crontab would try in
 * turn. So does one that began before that run had ended, although it was too slow to see it open.
 */
function retryVerdict({ outcome, endedAt }: Run, start: Start): Verdict {
  if (outcome === 'succeeded') return 'skip'
  const wasCompeting = start.hasWaited || (endedAt ?? -Infinity) > start.atMs
  return outcome === 'failed' && wasCompeting ? 'fail' : 'repeat'
}

/**
 * Without `--retry-failed`, nothing is repeated. But systemd or a Kubernetes Job starts a failed command again, and would
 * take exit code 0 for a success. So a start fails too if the run had failed before that start began. The hosts of a
 * crontab begin together, and exit with 0 however quickly the run fails.
 *
 * The time of an interruption does not matter, because a Job starts the next pod while the evicted one is still stopping.
 */
function plainVerdict({ outcome, endedAt }: Run, start: Start): Verdict {
  if (outcome === 'interrupted') return 'fail'
  return outcome === 'failed' && (endedAt ?? -Infinity) <= start.atMs ? 'fail' : 'skip'
}

function outcomeOf({ outcome, error }: Run): string {
  if (outcome === 'running') return 'that run is still going'
  const what = outcome === 'interrupted' || outcome === 'missed' ? `was ${outcome}` : outcome
  return `that run ${what}${error === null ? '' : `: ${error}`}`
}
