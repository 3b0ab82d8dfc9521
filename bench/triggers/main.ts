// Triggers as applications use them: web servers that lack the job trigger it, and a worker runs it.
import { MongoServers } from '../../test/servers/mongodb.ts'
import { withVersion } from '../harness/alternatives.mjs'
import { markdownTable, median, sleep } from '../harness/figures.mjs'
import { duration } from '../harness/page.mjs'
import { startWorker, until } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { etcd } from '../servers/coordinators.mjs'
import { mysql, postgres, redis } from '../servers/databases.mjs'
import { installed } from '../servers/serve.mjs'
import { contenders, type ContenderName } from './contenders.ts'
import type { Call, ProcessSettings } from './process.ts'

interface Server {
  readonly url: string
  readonly port: number
  close(): Promise<unknown>
}

interface Situation {
  readonly title: string
  readonly trials: number
  readonly jobs?: number
  readonly workMs?: number
  readonly roundTripMs?: number
  /** The pause before a trial. `share` grows from 0 to 1 over the trials. */
  readonly pauseMs?: (share: number) => number
}

interface Timing {
  readonly returnMs: number
  readonly startMs: number
}

const WEB_SERVERS = 4
const WARM_UP_TRIGGERS = 2 * WEB_SERVERS
/** Lets a contender finish its run, so that it does not compete with the next one for the CPU. */
const REST_MS = 25
const POLL_MS = 2000

/** The 700 jobs stay in the store, so they come last. */
const WHERE_NOTIFIED: readonly Situation[] = [
  { title: 'empty work', trials: 31 },
  { title: 'work of 2 s', trials: 9, workMs: 2000 },
  { title: '10 ms from the store', trials: 11, roundTripMs: 20 },
  { title: 'among 700 jobs', trials: 31, jobs: 700 },
]
/** The trials are spread evenly between two polls. */
const WHERE_POLLED: Situation = { title: 'empty work', trials: 9, pauseMs: (share) => share * POLL_MS }

const starters: Readonly<Record<string, () => Promise<Server>>> = {
  postgres,
  redis,
  etcd,
  mysql,
  async mongodb() {
    installed('mongodb')
    const servers = await MongoServers.replicaSet(1)
    return { url: servers.url, port: Number(new URL(servers.url).port), close: () => servers.close() }
  },
}

/** The worker and the web servers of one contender. */
async function startFleet(name: ContenderName, server: Server, { jobs = 1, roundTripMs = 0 }: Situation) {
  const { url } = roundTripMs > 0 ? await startProxy(server, { delayMs: roundTripMs }) : server
  const start = () =>
    startWorker(new URL('process.ts', import.meta.url), { name, url } satisfies ProcessSettings)
  const [worker, web] = await Promise.all([start(), start()])
  await worker.ask('work', { jobs })
  await web.ask('connect', { count: WEB_SERVERS })

  async function trigger(workMs = 0): Promise<Timing> {
    await worker.ask('expectRun', { workMs })
    const { calledAt, returnedAt } = (await web.ask('trigger')) as Call
    const startedAt = (await worker.ask('startedAt')) as number
    await sleep(REST_MS + 4 * roundTripMs)
    return { returnMs: returnedAt - calledAt, startMs: startedAt - calledAt }
  }
  // Mandate refuses a trigger until the worker has registered the job.
  await until(() => trigger().catch(() => undefined), `the first run of ${name}`, 60_000)
  return { trigger, [Symbol.asyncDispose]: async () => void (await Promise.all([worker.kill(), web.kill()])) }
}

/** Resolves with a cell for each contender. The contenders take turns, because the speed of the machine drifts. */
async function measure(names: readonly ContenderName[], situation: Situation): Promise<string[]> {
  const { title, workMs = 0, pauseMs } = situation
  const trials = section.quick ? 3 : situation.trials
  progress(`${title}: ${names.join(', ')}`)
  await using stack = new AsyncDisposableStack()
  const fleets = await Promise.all(
    names.map(async (name) =>
      stack.use(await startFleet(name, servers.get(contenders[name].store)!, situation)),
    ),
  )
  for (let turn = 1; turn < (pauseMs === undefined ? WARM_UP_TRIGGERS : WEB_SERVERS); turn++)
    await Promise.all(fleets.map((fleet) => fleet.trigger()))
  const timings = fleets.map((): Timing[] => [])
  for (let trial = 0; trial < trials; trial++) {
    await sleep(pauseMs?.((trial + 0.5) / trials) ?? 0)
    for (const [index, fleet] of fleets.entries()) timings[index]!.push(await fleet.trigger(workMs))
    await sleep(workMs)
  }
  return timings.map((all) => {
    const medianOf = (key: keyof Timing): string => duration(median(all.map((timing) => timing[key])))
    return `**${medianOf('startMs')}** (${medianOf('returnMs')})`
  })
}

const section = openSection('triggers', Object.keys(starters))
const servers = new Map<string, Server>()
const namesOn = (...stores: string[]): ContenderName[] =>
  (Object.keys(contenders) as ContenderName[]).filter((name) => {
    const { store } = contenders[name]
    return stores.includes(store) && servers.has(store)
  })

try {
  await Promise.all(
    section.stores.map((store: string) =>
      attempt(store, async () => servers.set(store, await starters[store]!())),
    ),
  )
  const paragraphs: string[] = []
  const [notified, polled] = [namesOn('postgres', 'redis', 'etcd'), namesOn('mysql', 'mongodb')]
  if (notified.length > 0) {
    const rows = []
    for (const situation of WHERE_NOTIFIED)
      rows.push([situation.title, ...(await measure(notified, situation))])
    paragraphs.push(markdownTable(['', ...notified], rows))
  }
  if (polled.length > 0) {
    // Each has its own rhythm of polls, so they cannot take turns.
    const cells = await Promise.all(polled.map((name) => measure([name], WHERE_POLLED)))
    paragraphs.push(markdownTable(['', ...polled], [[WHERE_POLLED.title, ...cells.flat()]]))
  }
  section.publish(...paragraphs, `${withVersion('graphile-worker')}, ${withVersion('bullmq')}.`)
} finally {
  await Promise.all(servers.values().map((server) => server.close()))
}
