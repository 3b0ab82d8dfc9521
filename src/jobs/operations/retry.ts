/** Which run an operator can retry. */
import { hasSchedule, isUnknownOutcome, type StoredJob } from '../format/record.ts'

type Runs = Pick<StoredJob, 'outcome' | 'nextTick' | 'scheduleEnded'>

/** Why `retry` refuses the job, as the end of a sentence. Undefined if it accepts it. */
export function whyNoRetry(record: Runs): string | undefined {
  const { outcome } = record
  if (outcome === null) return 'it has never run'
  if (outcome === 'running') return 'it is running'
  if (outcome === 'missed') return 'its latest tick was missed, and has never begun'
  if (outcome === 'succeeded' || outcome === 'ended') return `its latest run has ${outcome}`
  if (isUnknownOutcome(outcome)) return `its latest run has the outcome '${outcome}' of a later release`
  return hasSchedule(record) ? undefined : 'it is a job of run(), so no replica has its work at hand'
}
