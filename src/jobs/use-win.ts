/** What a replica does while it holds a job's election: it reads, decides, and then runs the job or mends its record. */
import { isDeepStrictEqual } from 'node:util'
import type { HeldLeadership } from '../election/leadership.ts'
import type { Agenda } from './agenda.ts'
import { withoutTriggers } from './controls.ts'
import { decide } from './decide.ts'
import type { RunId } from './facts.ts'
import type { MemoTexts } from './hold-election.ts'
import type { JobDeps } from './job-deps.ts'
import type { JobReader } from './job-reader.ts'
import type { Listing } from './listing.ts'
import { finishedTriggers } from './run-rules.ts'
import type { Runner } from './runner.ts'
import { accountedTick, type StoredJob } from './stored-job.ts'

interface Winner {
  readonly deps: JobDeps
  readonly agenda: Agenda
  readonly reader: JobReader
  readonly listing: Listing
  readonly runner: Runner
  readonly closing: AbortSignal
  advance(): void
}

/**
 * Whatever made this replica campaign may be outdated by now, because the previous holder may have run the tick, or an
 * operator may have paused the job. So it reads the record and the controls again, now that no other replica may begin
 * a run, and decides on those.
 *
 * The lease can end at any moment after that, and a successor may then begin the same tick. Each start is therefore a
 * compare-and-set on the record as it was read here, so of two replicas that have read the same record, only one gets to
 * call the work.
 */
export async function useWin(job: Winner, leadership: HeldLeadership, texts: MemoTexts): Promise<void> {
  const { deps, agenda, listing } = job
  await job.reader.readForUpdate(texts)
  const next = nextRun(job)
  if (next?.kind === 'tick' && leadership.isValid() && !(await claimFromOldSchedule(job, next.tick))) return
  // If the lease has ended during these reads, an open run in the record may belong to a healthy successor, and
  // deciding as the holder would report it as interrupted.
  if (!leadership.isValid() || job.closing.aborted) return

  // A call of `run()` lists a forgotten job again, even if the reads above have settled it. But the win alone proves
  // no call, because a replica also campaigns to restore a lost record, or to stand by for a run elsewhere.
  const { isRequested } = agenda
  listing.ensure({ isRequested })
  deps.controls.adviseIfDenied()

  const step = agenda.decide(agenda.facts('held'))
  if (step.is !== 'write') return
  if (next !== undefined || accountedTick(step.record) !== accountedTick(deps.record.newest))
    listing.removeTombstone({ isRequested })
  // If a different run is due by now, it has not passed the checks above, and is left to the next win.
  if (next !== undefined && isDeepStrictEqual(next, nextRun(job)))
    await attempt(job, next, step.record, leadership)
  else await job.runner.write(step.record, leadership)
  removeFinishedTriggers(job)
}

/** The run that the holder of the election would begin now. */
function nextRun({ agenda, closing }: Winner): RunId | undefined {
  const { step } = decide(agenda.facts('held'))
  return step.is === 'write' && !closing.aborted ? step.begin : undefined
}

/** Waits until no `createSchedule` can begin `tick` any more. Resolves with false if the tick is given up first. */
async function claimFromOldSchedule({ deps, agenda, closing }: Winner, tick: number): Promise<boolean> {
  const { oldSchedule, record } = deps
  const signal = agenda.callFor(tick)?.signal ?? closing
  try {
    await oldSchedule.claim(record.newest, tick, { signal })
    record.remember(oldSchedule.mergeInto(record.newest))
  } catch (error) {
    if (!signal.aborted) throw error
  }
  return !signal.aborted
}

async function attempt(
  job: Winner,
  run: RunId,
  record: StoredJob,
  leadership: HeldLeadership,
): Promise<void> {
  const { agenda, runner } = job
  try {
    await agenda.during(run, (call) =>
      runner.attempt({ ...run, call, work: call?.plan.work ?? agenda.cron!.work }, record, leadership),
    )
  } finally {
    // Deciding now settles a finished call, so that `run()` returns before the election is released.
    job.advance()
  }
}

/** This happens in the background. After a failure, the next holder of the election tries again. */
function removeFinishedTriggers({ deps: { controls, reports }, agenda }: Winner): void {
  const ids = finishedTriggers(agenda.facts('held'))
  agenda.update((pending) => ({ ...pending, attemptedTriggerRemovals: ids }))
  if (ids.length > 0)
    controls.update((all) => withoutTriggers(all, ids)).catch((error: unknown) => reports.storeFailed(error))
}
