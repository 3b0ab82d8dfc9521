/** Reads the records of jobs without taking part in their elections. */
import { createElection } from '../election/election.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { parseList } from './job-list.ts'
import type { MemoBackend } from './memos.ts'
import { jobElection, listElection } from './names.ts'
import { parseRecord, type JobRecord } from './record.ts'

const READS_AT_ONCE = 50

/** A run whose election is no longer held shows as interrupted, even if no replica is left to record that. */
export async function readJob(
  backend: MemoBackend,
  name: string,
  signal: AbortSignal,
): Promise<JobRecord | undefined> {
  const read = async (): Promise<JobRecord | undefined> =>
    parseRecord(await backend.memo.read(name, { signal }))
  const record = await read()
  if (record?.outcome !== 'running') return record
  const election = createElection({ name, backend, logger: false })
  try {
    if ((await election.current({ signal })).type !== 'vacant') return record
  } finally {
    await election.close()
  }
  // The run may have ended normally between the two requests.
  const latest = await read()
  const isAbandoned = latest?.outcome === 'running' && latest.token === record.token
  return isAbandoned ? { ...latest, outcome: 'interrupted' } : latest
}

/** The records of the jobs that `createJobs` runs under `name`, sorted by job. */
export async function readJobs(
  backend: MemoBackend,
  name: string,
  signal: AbortSignal,
): Promise<JobRecord[]> {
  allowManyListeners(signal)
  const jobs = parseList(await backend.memo.read(listElection(name), { signal })).toSorted()
  const records: (JobRecord | undefined)[] = []
  while (jobs.length > 0) {
    const reads = jobs.splice(0, READS_AT_ONCE).map((job) => readJob(backend, jobElection(name, job), signal))
    records.push(...(await Promise.all(reads)))
  }
  return records.filter((record) => record !== undefined)
}
