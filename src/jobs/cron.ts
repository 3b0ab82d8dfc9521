/** Asks for the ticks of a `jobs.cron()` job: each one as it falls due, and whatever was outstanding at the start. */
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { RETRY_MS, type Job } from './job.ts'
import { hasBegun, mayBegin, type JobRecord } from './record.ts'
import type { JobWork } from './tick-request.ts'
import type { Timetable } from './timetable.ts'

/** Timers follow the monotonic clock, so a long wait is split up to notice a wall clock that was set. */
const SLEEP_MAX_MS = 30_000

type Ask = (tick: number) => void

export function startCron(job: Job, timetable: Timetable, work: JobWork): void {
  const { settings, reports } = job.parts
  const { catchUpMs, repeats } = settings
  const ask: Ask = (tick) => {
    const result = job.ask({ tick, work, source: 'cron', deadline: tick + catchUpMs, repeats })
    result.catch((error: unknown) => reports.workFailed(error))
  }
  job.timetable = timetable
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
  const { backend, settings, reports, list } = job.parts
  const record = await firstRead(job)
  if (record === undefined) return
  reports.seen(record)
  list.add(record.job, { isNew: false })
  const { tick, outcome, nextTick } = record
  const nowMs = backend.env.clock.wallMs()
  const outstanding = timetable.firstOutstanding(record)
  if (outstanding <= nowMs) ask(timetable.latest(outstanding, nowMs))
  else if (tick !== null && hasBegun(tick, record) && mayBegin(tick, record, settings.repeats)) ask(tick)
  // A new job records its first tick, so that even this one is caught up after an outage.
  else if (outcome === 'running' || nextTick !== outstanding) job.wantTurn()
}

/** Retries until the store answers. Resolves with undefined if the job is closed first. */
async function firstRead(job: Job): Promise<JobRecord | undefined> {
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
