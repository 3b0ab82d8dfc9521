/** A nightly job at 03:00 UTC, for the tests of failures and of operators' requests. */
import type { CronOptions, JobRecord, JobsOptions, JobWork } from '../../src/jobs/index.ts'
import { HOUR_MS, START, testWorld, type Replica, type World } from './replicas.ts'

export const DAY_MS = 24 * HOUR_MS
export const THREE = START + 3 * HOUR_MS
/** Every replica has seen a request after this long. */
export const POLL_MS = 2000

export type WorkOf = (replica: Replica) => JobWork

/** Notes its start, and throws in the first `count` attempts. */
export function failing(count = Infinity): WorkOf {
  return (replica) => async (run) => {
    await replica.work()(run)
    if (run.attempt <= count) throw new Error(`SMTP error ${run.attempt}`)
  }
}

/** Notes its start, and never settles. */
export const hanging: WorkOf = (replica) => async (run) => {
  await replica.work()(run)
  await new Promise(() => undefined)
}

/** Takes an hour, unless its signal aborts. */
export const slow: WorkOf = (replica) => replica.work(HOUR_MS)

export function worldBeforeThree(): World {
  return testWorld({ wallMs: THREE - 10_000 })
}

export function startNightly(
  world: World,
  id: string,
  workOf: WorkOf = (replica) => replica.work(),
  options: CronOptions & Partial<JobsOptions> = {},
): Replica {
  const replica = world.start(id, { timezone: 'UTC', ...options })
  replica.jobs.cron('report', '0 3 * * *', workOf(replica))
  return replica
}

export async function recordIn(world: World, { jobs }: Replica, job = 'report'): Promise<JobRecord> {
  return (await world.settle(jobs.last(job)))!
}

export function passUntil(world: World, wallMs: number): Promise<void> {
  return world.pass(wallMs - world.clock.wallMs())
}
