/**
 * Scheduled jobs that run once per tick across all replicas, with a record of how each run ended.
 *
 * @module
 */
export { createJobs } from './jobs.ts'
export type { Jobs } from './jobs.ts'
export type { CronOptions, JobOptions, JobsOptions } from './options.ts'
export type { JobOutcome, JobRecord } from './record.ts'
export type { JobRun, JobWork } from './tick-request.ts'
