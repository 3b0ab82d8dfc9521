/** Asks for the ticks of a `jobs.cron()` job: each one as it falls due, and whatever was outstanding at the start. */
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { Job } from './job.ts'
import { RETRY_MS } from './memos.ts'
import type { JobWork } from './run-request.ts'
import { hasBegun, mayBegin } from './run-rules.ts'
import { openLane, type StoredJob } from './stored-job.ts'
import { SLEEP_MAX_MS, type Timetable } from './timetable.ts'

/** How long a rolling deploy may take, during which old replicas still record the next tick of the old expression. */
const DEPLOY_MS = 3_600_000

type Ask = (tick: number) => void

export function startCron(job: Job, timetable: Timetable, work: JobWork): void {
  const { catchUpMs } = job.parts.settings
  const ask: Ask = (tick) => void job.ask({ tick, work, source: 'cron', deadline: tick + catchUpMs })
  job.schedule(timetable, work)
  void keepTime(job, timetable, ask)
  void catchUp(job, timetable, ask)
}

async function keepTime({ parts, closing }: Job, timetable: Timetable, ask: Ask): Promise<void> {
  const { clock } = parts.backend.env
  let nowMs = clock.wallMs()
  while (!closing.aborted) {
    const tick = timetable.next(nowMs)
    await pauseAtMost(clock, Math.min(Math.ceil(tick - clock.wallMs()), SLEEP_MAX_MS), closing)
    nowMs = clock.wallMs()
    if (tick <= nowMs) ask(timetable.latest(tick, nowMs))
  }
}

async function catchUp(job: Job, timetable: Timetable, ask: Ask): Promise<void> {
  const { backend, settings, reports, list, controls } = job.parts
  const record = await readPatiently(job)
  if (record === undefined) return
  reports.seen(record)
  list.add(record.job, { isNew: false })
  const { tick, outcome, nextTick, trigger } = record
  const nowMs = backend.env.clock.wallMs()
  const outstanding = timetable.firstOutstanding(record)
  const isUnfinished =
    tick !== null &&
    hasBegun(tick, record) &&
    (outcome === 'running' || mayBegin(tick, record, settings.repeats))
  if (outstanding <= nowMs) ask(timetable.latest(outstanding, nowMs))
  else if (isUnfinished) ask(tick)
  const isControlled = controls.of(record.job).length > 0 || trigger?.retryAt !== undefined
  // A new job records its first tick, so that even this one is caught up after an outage.
  if (nextTick !== outstanding || openLane(record) !== undefined || isControlled) job.wantTurn()
  if (nextTick !== null && nextTick !== outstanding) await defendNextTick(job, timetable)
}

/** After the expression has changed, corrects the next tick until no replica with the old one has written it for a while. */
async function defendNextTick(job: Job, timetable: Timetable): Promise<void> {
  const { clock } = job.parts.backend.env
  for (let untilMs = clock.monotonicMs() + DEPLOY_MS; clock.monotonicMs() < untilMs;) {
    await pauseAtMost(clock, SLEEP_MAX_MS, job.closing)
    const record = await readPatiently(job)
    if (record === undefined) return
    if (record.nextTick === timetable.withNextTick(record).nextTick) continue
    job.wantTurn()
    untilMs = clock.monotonicMs() + DEPLOY_MS
  }
}

/** Retries until the store answers. Resolves with undefined if the job is closed first. */
async function readPatiently(job: Job): Promise<StoredJob | undefined> {
  const { clock, random } = job.parts.backend.env
  for (let attempt = 1; !job.closing.aborted; attempt++) {
    try {
      return await job.read()
    } catch (error) {
      job.storeFailed(error)
      await pauseAtMost(clock, backOffMs(random, attempt, ...RETRY_MS), job.closing)
    }
  }
  return undefined
}
