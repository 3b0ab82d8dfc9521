// The schedulers that are compared. bench/README.md explains their settings.
import { requireAlternative } from '../harness/alternatives.mjs'
import { until } from '../harness/processes.mjs'

const QUEUE = 'jobs'

/**
 * `work` starts a replica, which schedules `jobs` with the cron `expression` and calls `started` for each run. `connect`
 * resolves with a function that triggers a job. Contenders whose ticks can be moved off the full minute have a `second`
 * of their own, so that they do not compete for the CPU.
 */
export const contenders = {
  'Mandate on PostgreSQL': mandate('postgres', 15),
  'pg-boss': {
    store: 'postgres',
    library: 'pg-boss',
    async work({ url, jobs, expression, started }) {
      const boss = await startBoss({ connectionString: url, useListenNotify: true })
      await boss.createQueue(QUEUE, { notify: true })
      for (const job of jobs) await boss.schedule(QUEUE, expression, { job }, { key: job })
      await boss.work(QUEUE, { batchSize: jobs.length }, async (batch) => {
        for (const { data } of batch) started(data.job)
      })
    },
    async connect(url) {
      const boss = await startBoss({ connectionString: url, schedule: false, supervise: false })
      return (job) => boss.send(QUEUE, { job })
    },
  },
  'Graphile Worker': {
    store: 'postgres',
    library: 'graphile-worker',
    async work({ url, jobs, expression, started, options }) {
      const { Logger, parseCronItems, run } = requireAlternative('graphile-worker')
      await run({
        ...options,
        connectionString: url,
        logger: new Logger(() => () => undefined),
        taskList: Object.fromEntries(jobs.map((job) => [job, () => started(job)])),
        parsedCronItems: parseCronItems(jobs.map((task) => ({ task, match: expression }))),
      })
    },
    async connect(url) {
      const utils = await requireAlternative('graphile-worker').makeWorkerUtils({ connectionString: url })
      return (job) => utils.addJob(job, {})
    },
  },
  'Mandate on Redis': mandate('redis', 30),
  BullMQ: {
    store: 'redis',
    library: 'bullmq',
    second: 45,
    async work({ url, jobs, expression, started }) {
      const { Queue, Worker } = requireAlternative('bullmq')
      const queue = new Queue(QUEUE, { connection: { url } })
      for (const job of jobs) await queue.upsertJobScheduler(job, { pattern: expression, tz: 'UTC' })
      await queue.close()
      await new Worker(QUEUE, async ({ name }) => started(name), { connection: { url } }).waitUntilReady()
    },
    async connect(url) {
      const queue = new (requireAlternative('bullmq').Queue)(QUEUE, { connection: { url } })
      return (job) => queue.add(job, {})
    },
  },
}

/** @param {(url: string) => object} optionsFor */
export function mandate(store, second = 0, optionsFor = (url) => ({ database: url })) {
  async function open(url, options) {
    const [{ createJobs }, backends] = await Promise.all([import('mandate/jobs'), import(`mandate/${store}`)])
    const backend = backends[store]({ ...optionsFor(url), logger: false })
    return createJobs({ name: QUEUE, backend, timezone: 'UTC', logger: false, ...options })
  }
  return {
    store,
    second,
    async work({ url, jobs, expression, started, options }) {
      const replica = await open(url, options)
      await until(() => replica.state.type === 'ready', 'a replica to connect')
      for (const job of jobs) replica.cron(job, expression, () => started(job))
    },
    connect: async (url) => (await open(url)).trigger,
  }
}

function startBoss(options) {
  const { PgBoss } = requireAlternative('pg-boss')
  return new PgBoss(options).on('error', console.error).start()
}
