/**
 * Jobs that run once for each tick, on one of the replicas: for node-cron, other schedulers and plain timers.
 *
 * @module
 */
// oxlint-disable-next-line typescript/no-deprecated -- still supported
export { createSchedule } from './schedule.ts'
export type { Schedule, ScheduleOptions } from './schedule.ts'
