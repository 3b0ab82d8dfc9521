/** On Kubernetes a job's Lease still names a pod that has died, so its run looks open until that death is confirmed. */
import type { DeadRuns } from '../../jobs/read-jobs.ts'
import type { JobRecord } from '../../jobs/record.ts'
import type { DeadLeaders } from './dead-leaders.ts'

/**
 * Reads records, and reads them again if some of their runs turn out to be dead. That may take a lease to find out, so
 * each call of `read` needs a time limit of its own.
 */
export async function readConfirmed<R extends JobRecord>(
  deadLeaders: DeadLeaders,
  read: (deadRuns?: DeadRuns) => Promise<readonly R[]>,
  electionOf: (record: R) => string,
): Promise<readonly R[]> {
  const records = await read()
  const deadRuns = new Map<string, string | null>()
  const confirm = async (record: R): Promise<void> => {
    const election = electionOf(record)
    if (await deadLeaders.isDead(election)) deadRuns.set(election, record.token)
  }
  await Promise.all(records.filter(({ outcome }) => outcome === 'running').map(confirm))
  return deadRuns.size === 0 ? records : read(deadRuns)
}
