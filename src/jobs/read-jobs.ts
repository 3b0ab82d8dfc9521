/** Reads the records of jobs without taking part in their elections. */
import { createElection } from '../election/election.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { controlsOf, NO_CONTROLS, parseControls, type Controls } from './controls.ts'
import { parseList } from './job-list.ts'
import type { MemoBackend } from './memos.ts'
import { controlsElection, jobElection, listElection } from './names.ts'
import { recordOf, type JobRecord } from './record.ts'
import { isRefusal } from './stored-controls.ts'
import { openKind, parseRecord, runIn, withEnd, type StoredJob } from './stored-job.ts'

const READS_AT_ONCE = 50

export async function readStoredJob(
  backend: MemoBackend,
  election: string,
  signal: AbortSignal,
): Promise<StoredJob | undefined> {
  return parseRecord(await backend.memo.read(election, { signal }))
}

/** Without permission to read them there are none, as for the replicas. */
export async function readControls(
  backend: MemoBackend,
  name: string,
  signal: AbortSignal,
): Promise<Controls> {
  try {
    return parseControls(await backend.memo.read(controlsElection(name), { signal })) ?? NO_CONTROLS
  } catch (error) {
    if (isRefusal(error)) return NO_CONTROLS
    throw error
  }
}

/** Never rejects, because a store of the user's own may refuse the controls with any error, and still has records. */
export function readPauses(backend: MemoBackend, name: string, signal: AbortSignal): Promise<Controls> {
  return readControls(backend, name, signal).catch(() => NO_CONTROLS)
}

/** The record in the memo of `election`. Its job counts as paused if `controls` say so. */
export async function readJob(
  backend: MemoBackend,
  election: string,
  signal: AbortSignal,
  controls: Controls | Promise<Controls> = NO_CONTROLS,
): Promise<JobRecord | undefined> {
  const stored = await readNoticingCrashes(backend, election, signal)
  return stored && recordOf(stored, controlsOf(await controls, stored.job))
}

/** The records of the jobs that `createJobs` runs under `name`, sorted by job. */
export async function readJobs(
  backend: MemoBackend,
  name: string,
  signal: AbortSignal,
): Promise<JobRecord[]> {
  allowManyListeners(signal)
  const jobs = parseList(await backend.memo.read(listElection(name), { signal })).toSorted()
  const controls = jobs.length === 0 ? NO_CONTROLS : readPauses(backend, name, signal)
  const records: (JobRecord | undefined)[] = []
  while (jobs.length > 0) {
    const reads = jobs
      .splice(0, READS_AT_ONCE)
      .map((job) => readJob(backend, jobElection(name, job), signal, controls))
    records.push(...(await Promise.all(reads)))
  }
  return records.filter((record) => record !== undefined)
}

/** A run whose election is no longer held shows as interrupted, even if no replica is left to record that. */
async function readNoticingCrashes(
  backend: MemoBackend,
  name: string,
  signal: AbortSignal,
): Promise<StoredJob | undefined> {
  const record = await readStoredJob(backend, name, signal)
  const kind = record && openKind(record)
  if (record === undefined || kind === undefined) return record
  const election = createElection({ name, backend, logger: false })
  try {
    if ((await election.current({ signal })).type !== 'vacant') return record
  } finally {
    await election.close()
  }
  // The run may have ended normally between the two requests.
  const latest = await readStoredJob(backend, name, signal)
  if (latest === undefined || openKind(latest) !== kind) return latest
  if (runIn(latest, kind).token !== runIn(record, kind).token) return latest
  // The counts feed a counter, which must not fall if the run's replica records another outcome after all.
  return { ...withEnd(latest, { outcome: 'interrupted', endedAt: null }, kind), counts: latest.counts }
}
