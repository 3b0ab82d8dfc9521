// Locks as a web service uses them, beside other libraries: free, hot, fenced and in lists, 2 ms from the store.
import type { Socket } from 'node:net'
import { built, checkout, previousVersion } from '../../test/upgrade/releases.ts'
import { duration, integer, wrap } from '../harness/page.mjs'
import { startWorker } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { contenders } from './contenders.ts'
import {
  AT_RANDOM,
  contest,
  FREE_LIST,
  HOT,
  HOT_AND_FENCED,
  HOT_AND_LONG,
  MANY,
  MANY_AT_WORK,
  ONE,
  PROCESSES,
  REPLICAS,
  SHARED,
  TRANSFERS,
  turn,
  type Fleet,
} from './contest.ts'
import type { ProcessSettings } from './process.ts'
import { servers, type Server, type Store } from './servers.ts'
import { comparison, publishedTables, rateText, type Row } from './tables.ts'

const section = openSection('locks', Object.keys(contenders))
const pace = { rounds: section.turns ?? (section.quick ? 1 : 3), turnMs: section.quick ? 200 : 500 }
const fewRounds = Math.ceil(pace.rounds / 3)
const { turnMs } = pace
const previous = section.previous ? await built(previousVersion) : undefined
const DELAY_MS = 2
const SLOW_COMMIT_MS = 10
const LARGE_ROWS = 30_000

/** Adds the rows that other processes would have left, after the statements were planned for a nearly empty table. */
async function withLargeTable(server: Server, url: string, fleet: Fleet): Promise<string> {
  const { Client } = await import('pg')
  const client = await new Client(server.url).connect()
  await client.query('DELETE FROM mandate_election WHERE session IS NULL AND token > 0')
  await client.query('VACUUM FULL ANALYZE mandate_election')
  await turn(fleet, url, ONE, 100)
  await client.query(`INSERT INTO mandate_election (name, token)
    SELECT 'bench.lock.' || md5(n::text), extract(epoch FROM now()) * 1e6 FROM generate_series(1, ${LARGE_ROWS}) n`)
  await client.end()
  const first = await turn(fleet, url, ONE, 4 * turnMs)
  const [[one], [many]] = [await contest([fleet], url, ONE, pace), await contest([fleet], url, MANY, pace)]
  return wrap(
    `After ${integer(LARGE_ROWS)} rows were added to a nearly empty table, Mandate took ${rateText(first!.perSecond)} locks a second ` +
      `one at a time in the first ${duration(4 * turnMs)}, and then ${rateText(one!.perSecond)}. With 64 names it took ${rateText(many!.perSecond)}.`,
  )
}

/** Commits that wait, as for a synchronous replica, show whether the locks of different names can share a flush. */
async function withSlowCommits(server: Server, url: string, fleets: readonly Fleet[]): Promise<string> {
  const { Client } = await import('pg')
  const client = await new Client(server.url).connect()
  const configure = async (delayMs: number): Promise<void> => {
    await client.query('ALTER SYSTEM SET commit_siblings = 0')
    await client.query(`ALTER SYSTEM SET commit_delay = ${delayMs * 1000}`)
    await client.query('SELECT pg_reload_conf()')
  }
  await configure(SLOW_COMMIT_MS)
  const results = await contest(fleets, url, REPLICAS, pace)
  await configure(0)
  await client.end()
  const rates = Object.keys(contenders.postgres).map(
    (name, index) => `${name} ${rateText(results[index]!.perSecond)}`,
  )
  return wrap(
    `With ${duration(SLOW_COMMIT_MS)} added to each commit, ${REPLICAS.processes * REPLICAS.callers} replicas with one ` +
      `caller each took this many free locks a second: ${rates.join(', ')}.`,
  )
}

/** Puts a proxy with a delay in front of each member of the store, and counts the clients' packets. */
async function atDistance({ url, port, otherPorts = [] }: Server) {
  const distant = { url, packets: 0 }
  const onClient = (client: Socket): void => void client.on('data', () => distant.packets++)
  const distance = { delayMs: DELAY_MS, onClient }
  for (const each of [port, ...otherPorts])
    distant.url = (await startProxy({ url: distant.url, port: each }, distance)).url
  return distant
}

function startFleet(settings: ProcessSettings): Promise<Fleet> {
  const script = new URL('process.ts', import.meta.url)
  return Promise.all(Array.from({ length: PROCESSES }, () => startWorker(script, settings)))
}

async function paragraphsFor(store: Store, server: Server): Promise<string[]> {
  const names = Object.keys(contenders[store])
  const fleets = await Promise.all(
    names.map((contender) => startFleet({ store, contender, folder: checkout.folder })),
  )
  // The previous release comes last.
  const all = previous
    ? [...fleets, await startFleet({ store, contender: 'Mandate', folder: previous.folder })]
    : fleets
  const distant = await atDistance(server)
  const { url } = distant
  try {
    // V8 optimizes the code of every process first.
    for (const fleet of all) await turn(fleet, server.url, { processes: PROCESSES, callers: 8 }, 3 * turnMs)
    const one = await contest(all, url, ONE, pace)
    const requests: number[] = []
    for (const fleet of fleets) {
      distant.packets = 0
      const { calls } = (await turn(fleet, url, ONE, turnMs))!
      // The turn's first call and its last are not counted in `calls`.
      requests.push(distant.packets / (calls + 2))
    }
    const many = await contest(all, url, MANY, pace)
    const atWork = await contest(all, url, MANY_AT_WORK, pace)
    const random = await contest(all, url, AT_RANDOM, pace)
    const shared = await contest(all, url, SHARED, pace)
    const hot = await contest(all, url, HOT, pace)
    const fenced = await contest(all, url, HOT_AND_FENCED, pace)
    const long = await contest(all, url, HOT_AND_LONG, { rounds: fewRounds, turnMs: 4 * turnMs })
    const list = await contest(all, url, FREE_LIST, { ...pace, rounds: fewRounds })
    const transfers = await contest(all, url, TRANSFERS, pace)
    const large = store === 'postgres' ? [await withLargeTable(server, url, fleets[0]!)] : []
    const near = await contest(all, server.url, ONE, pace)
    // This comes last, because its connections stay open.
    const slow = store === 'postgres' ? [await withSlowCommits(server, url, fleets)] : []

    const columns = { one, near, many, atWork, random, shared, hot, fenced, long, list, transfers, requests }
    const rowOf = (name: string, index: number): Row => {
      const cells = Object.entries(columns).map(([key, column]) => [key, column[index]])
      return { name, ...Object.fromEntries(cells) } as Row
    }
    const [{ title }, rows] = [servers[store], names.map(rowOf)]
    if (previous) console.log(`\n${comparison(title, rows, rowOf(previous.name, names.length))}`)
    return [...publishedTables(title, rows), ...large, ...slow]
  } finally {
    await Promise.all(all.flat().map((worker) => worker.kill()))
  }
}

for (const store of section.stores as Store[]) {
  if (!section.isWanted(`locks ${store}`)) continue
  progress(`locks on ${servers[store].title}`)
  await attempt(store, async () => {
    const server = await servers[store].start()
    const paragraphs = await paragraphsFor(store, server).finally(() => server.close())
    section.publishIn(`locks ${store}`, ...paragraphs)
  })
}
