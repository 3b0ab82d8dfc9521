// Locks as a web service uses them, beside other libraries: free, hot and fenced, 2 ms from the store and on loopback.
import { readFileSync, writeFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { median } from '../harness/figures.mjs'
import { duration, integer, table, wrap } from '../harness/page.mjs'
import { startWorker, temporaryFolder } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { contenders } from './contenders.ts'
import type { Load, Result } from './process.ts'
import { servers, type Server, type Store } from './servers.ts'

type Worker = Awaited<ReturnType<typeof startWorker>>
type Fleet = readonly Worker[]

interface Scenario extends Omit<Load, 'url' | 'ms' | 'hot'> {
  readonly processes: number
  /** Whether all callers want the same lock. */
  readonly isHot?: boolean
}

const section = openSection('locks', Object.keys(contenders))
const { rounds, turnMs } = section.quick ? { rounds: 1, turnMs: 200 } : { rounds: 3, turnMs: 500 }
const DELAY_MS = 2
const PROCESSES = 4
const SLOW_COMMIT_MS = 10
const LARGE_ROWS = 30_000
/** A contender whose last callers wait for this long gets only one turn. */
const SLOW_MS = 2000

const ONE: Scenario = { processes: 1, callers: 1 }
const MANY: Scenario = { processes: 1, callers: 64 }
const MANY_AT_WORK: Scenario = { ...MANY, workMs: 5 }
const AT_RANDOM: Scenario = { processes: 1, perSecond: 500 }
const REPLICAS: Scenario = { processes: PROCESSES, callers: 3, areReplicas: true }
const HOT: Scenario = { processes: PROCESSES, callers: 8, workMs: 1, isHot: true }
const HOT_AND_FENCED: Scenario = { ...HOT, isFenced: true }
const HOT_AND_LONG: Scenario = { ...HOT, callers: 2, workMs: 50 }

const counter = join(temporaryFolder(), 'counter')
let hotNames = 0

/** Resolves with undefined if the contender cannot do this. @throws if two holders have overlapped */
async function turn(fleet: Fleet, url: string, { processes, isHot, ...scenario }: Scenario, ms: number) {
  writeFileSync(counter, new Int32Array(1))
  const hot = isHot === true ? { name: `hot:${hotNames++}`, counter } : undefined
  const load: Load = { ...scenario, url, ms, hot }
  const results = (await Promise.all(
    fleet.slice(0, processes).map(({ ask }) => ask('run', load)),
  )) as (Result | null)[]
  if (!results.every((result) => result !== null)) return undefined
  if (readFileSync(counter).readInt32LE() !== results.reduce((sum, { increments }) => sum + increments, 0))
    throw new Error('the counter has lost an increment')
  const [durations, waits] = [
    results.flatMap((each) => each.durations),
    results.flatMap((each) => each.waits),
  ]
  const calls = results.reduce((sum, each) => sum + each.calls, 0)
  return {
    calls,
    perSecond: (1000 * calls) / ms,
    callMs: median(durations) as number,
    waitMs: median(waits) as number,
    longestWaitMs: waits.reduce((longest, each) => Math.max(longest, each), 0),
  }
}

type Turn = NonNullable<Awaited<ReturnType<typeof turn>>>

/** The contenders take turns, so that whatever else the machine does affects them alike. The figures are medians. */
async function contest(fleets: readonly Fleet[], url: string, scenario: Scenario) {
  const [count, ms] = scenario === HOT_AND_LONG ? [1, 4 * turnMs] : [rounds, turnMs]
  const turns = fleets.map((): Turn[] => [])
  // This only opens the connections.
  for (const fleet of fleets) await turn(fleet, url, { ...scenario, isHot: false, workMs: 0 }, 100)
  for (let round = 0; round < count; round++)
    for (const [index, own] of turns.entries()) {
      if (own.some(({ longestWaitMs }) => longestWaitMs >= SLOW_MS)) continue
      const result = await turn(fleets[index]!, url, scenario, ms)
      if (result !== undefined) own.push(result)
    }
  return turns.map((own) => {
    const figure = (key: keyof Turn, format: (value: number) => string): string =>
      own.length === 0 ? 'no fence' : format(median(own.map((each) => each[key])))
    return {
      rate: figure('perSecond', rateText),
      call: figure('callMs', duration),
      wait: figure('waitMs', duration),
      longestWait: figure('longestWaitMs', duration),
    }
  })
}

const rateText = (perSecond: number): string => integer(Number(perSecond.toPrecision(2)))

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
  const [[one], [many]] = [await contest([fleet], url, ONE), await contest([fleet], url, MANY)]
  return wrap(
    `After ${integer(LARGE_ROWS)} rows were added to a nearly empty table, Mandate took ${rateText(first!.perSecond)} locks a second ` +
      `one at a time in the first ${duration(4 * turnMs)}, and then ${one!.rate}. With 64 names it took ${many!.rate}.`,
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
  const results = await contest(fleets, url, REPLICAS)
  await configure(0)
  await client.end()
  const rates = Object.keys(contenders.postgres).map((name, index) => `${name} ${results[index]!.rate}`)
  return wrap(
    `With ${duration(SLOW_COMMIT_MS)} added to each commit, ${REPLICAS.processes * REPLICAS.callers!} replicas with one ` +
      `caller each took this many free locks a second: ${rates.join(', ')}.`,
  )
}

async function paragraphsFor(store: Store, server: Server): Promise<string[]> {
  const names = Object.keys(contenders[store])
  const script = new URL('process.ts', import.meta.url)
  const start = (contender: string) =>
    Promise.all(Array.from({ length: PROCESSES }, () => startWorker(script, { store, contender })))
  const fleets = await Promise.all(names.map(start))
  let packets = 0
  const onClient = (client: Socket): void => void client.on('data', () => packets++)
  const distance = { delayMs: DELAY_MS, onClient }
  const { url } = await startProxy(server, distance)
  try {
    // V8 optimizes the code of every process first.
    for (const fleet of fleets)
      await turn(fleet, server.url, { processes: PROCESSES, callers: 8 }, 3 * turnMs)
    const one = await contest(fleets, url, ONE)
    const sent: string[] = []
    for (const fleet of fleets) {
      packets = 0
      const { calls } = (await turn(fleet, url, ONE, turnMs))!
      // The turn's first call and its last are not counted in `calls`.
      sent.push((packets / (calls + 2)).toFixed(1))
    }
    const many = await contest(fleets, url, MANY)
    const atWork = await contest(fleets, url, MANY_AT_WORK)
    const random = await contest(fleets, url, AT_RANDOM)
    const hot = await contest(fleets, url, HOT)
    const fenced = await contest(fleets, url, HOT_AND_FENCED)
    const long = await contest(fleets, url, HOT_AND_LONG)
    const large = store === 'postgres' ? [await withLargeTable(server, url, fleets[0]!)] : []
    const near = await contest(fleets, server.url, ONE)
    // This comes last, because its connections stay open.
    const slow = store === 'postgres' ? [await withSlowCommits(server, url, fleets)] : []
    const { title } = servers[store]
    const free = names.map((name, index) => ({
      [`free locks on ${title}`]: name,
      'a call, at random': random[index]!.call,
      'until its work': random[index]!.wait,
      '64 names': many[index]!.rate,
      '64 names, 5 ms': atWork[index]!.rate,
      'one at a time': one[index]!.rate,
      'requests for each': sent[index],
      'on loopback': near[index]!.rate,
    }))
    const contended = names.map((name, index) => ({
      [`a hot lock on ${title}`]: name,
      '1 ms': hot[index]!.rate,
      'longest wait': hot[index]!.longestWait,
      '1 ms, fenced': fenced[index]!.rate,
      '50 ms': long[index]!.rate,
      'longest wait, 50 ms': long[index]!.longestWait,
    }))
    return [table(free), table(contended), ...large, ...slow]
  } finally {
    await Promise.all(fleets.flat().map((worker) => worker.kill()))
  }
}

for (const store of section.stores as Store[]) {
  progress(`locks on ${servers[store].title}`)
  await attempt(store, async () => {
    const server = await servers[store].start()
    const paragraphs = await paragraphsFor(store, server).finally(() => server.close())
    section.publishIn(`locks ${store}`, ...paragraphs)
  })
}
