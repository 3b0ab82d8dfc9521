/**
 * `forget()` takes a job off the list, and leaves a mark in the controls. Without that mark, a replica that schedules the
 * job again would take the gap for an outage. It cannot go into the record, because a run may be holding that.
 */
import type { Controls, Forgetting, JobControls } from './controls.ts'
import { withoutFurtherAttempts, type StoredJob } from './stored-job.ts'
import type { Timetable } from './timetable.ts'

/** Most forgotten jobs never return, and their marks must not crowd the controls. */
const KEPT_MAX = 200

export function forgettingIn(controls: JobControls): Forgetting | undefined {
  return controls.find((entry) => entry.type === 'forget')
}

/** Replaces the job's earlier mark. */
export function withForgetting(controls: Controls, { job, nextTick }: StoredJob, minId: number): Controls {
  const id = Math.max(controls.lastId + 1, minId)
  const marks = controls.entries.filter((entry) => entry.type === 'forget' && entry.job !== job)
  const kept = new Set(marks.slice(1 - KEPT_MAX))
  const others = controls.entries.filter((entry) => entry.type !== 'forget' || kept.has(entry))
  return { lastId: id, entries: [...others, { type: 'forget', job, id, nextTick }] }
}

export function withoutForgetting({ lastId, entries }: Controls, { id }: Forgetting): Controls {
  return { lastId, entries: entries.filter((entry) => entry.type !== 'forget' || entry.id !== id) }
}

/** Whether the job was forgotten, and no replica has moved its next tick since. */
export function isGone(record: StoredJob, controls: JobControls): boolean {
  return forgettingIn(controls)?.nextTick === record.nextTick
}

/**
 * Drops the ticks that fell due while the job was gone, and the retries that they would have ended. A replica that has had
 * the job all along finds none, because it registered the job before them, so it gets `record` itself.
 */
export function withoutForgottenTicks(
  record: StoredJob,
  controls: JobControls,
  timetable: Timetable | undefined,
): StoredJob {
  if (timetable === undefined || !isGone(record, controls)) return record
  const nextTick = timetable.firstSinceRegistration
  if (timetable.firstOutstanding(record) >= nextTick) return record
  return { ...withoutFurtherAttempts(record, 'tick'), nextTick }
}
