/**
 * Scheduled jobs that run once per tick across all replicas, with a record of how each run ended.
 *
 * @module
 */
export { createJobs } from './jobs.ts'
export type { Jobs } from './jobs-api.ts'
export type { CronOptions, JobOptions, JobsOptions } from './options.ts'
export type { JobHistoryEntry, JobRecord } from './record.ts'
export type { JobRun, JobWork } from './attempt.ts'
export type { JobsState } from './state.ts'
export type { JobOutcome } from './stored-job.ts'
