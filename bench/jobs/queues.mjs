// Mandate beside three job queues. Each contender gets two fleets with a server each: one idles and is then triggered,
// and the other has all its jobs due every minute.
import { versionOf } from '../harness/alternatives.mjs'
import { markdownTable, median, sleep } from '../harness/figures.mjs'
import { duration, integer, significant } from '../harness/page.mjs'
import { startWorker, until } from '../harness/processes.mjs'
import { startCountingProxy } from '../harness/proxy.mjs'
import { progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { contenders } from './contenders.mjs'

const REPLICAS = 3
const JOBS = Array.from({ length: 20 }, (_, index) => `job-${index}`)
const MINUTE_MS = 60_000
/** Ticks fall on multiples of this, and the counting begins and ends halfway between two of them. */
const TICK_SPACING_MS = 15_000
const WARM_UP_TRIGGERS = 3
/** The time that a triggered run gets to start and finish before anything else happens. */
const TRIGGER_PAUSE_MS = 200

const everyMinute = ({ second }) => (second === undefined ? '* * * * *' : `${second} * * * * *`)
const inTwelveHours = () => `0 ${(new Date().getUTCHours() + 12) % 24} * * *`

export async function compareWithQueues({ quick, stores: chosen }) {
  const names = Object.keys(contenders).filter((name) => chosen.includes(contenders[name].store))
  if (names.length === 0) return []
  // Mandate sweeps the rows of its start for about two minutes, so a shorter wait would count that as idle traffic.
  const size = quick
    ? { settleMs: 15_000, minutes: 1, triggers: 3 }
    : { settleMs: 135_000, minutes: 2, triggers: 15 }
  const ticking = names.map((name) => new Fleet(name, everyMinute(contenders[name])))
  const idle = names.map((name) => new Fleet(name, inTwelveHours()))
  const fleets = [...ticking, ...idle]
  try {
    progress(`starting ${names.join(', ')}`)
    // The fleets of a contender have the same age, so that their housekeeping cancels out.
    for (const index of names.keys()) await Promise.all([ticking[index].start(), idle[index].start()])
    await sleep(size.settleMs)
    await sleep(TICK_SPACING_MS - ((Date.now() + TICK_SPACING_MS / 2) % TICK_SPACING_MS))
    progress(`counting requests for ${size.minutes * 60} s`)
    const [busy, quiet] = await Promise.all(
      [ticking, idle].map((each) => Promise.all(each.map((fleet) => fleet.watch(size.minutes)))),
    )
    await Promise.all(ticking.map((fleet) => fleet.close()))
    progress('triggers')
    const triggerMs = await triggerInTurns(idle, size.triggers)
    const columns = names.map((name, i) => figuresOf(name, busy[i], quiet[i], triggerMs[i], size.minutes))
    const rows = Object.keys(columns[0]).map((row) => [row, ...columns.map((column) => column[row])])
    return [markdownTable(['', ...names], rows), versionsOf(names)]
  } finally {
    await Promise.all(fleets.map((fleet) => fleet.close()))
  }
}

function figuresOf(name, busy, quiet, triggerMs, minutes) {
  if (busy.runs.length !== minutes * JOBS.length || quiet.runs.length > 0)
    throw new Error(`${name} had ${busy.runs.length} runs in ${minutes} min, and ${quiet.runs.length} idle`)
  const tickMs = 1000 * (contenders[name].second ?? 0)
  return {
    'lateness of a tick': duration(median(busy.runs.map(({ wallMs }) => (wallMs - tickMs) % MINUTE_MS))),
    'delay of a trigger': duration(median(triggerMs)),
    'idle requests a minute': integer(quiet.requests / minutes),
    'requests per run': significant((busy.requests - quiet.requests) / busy.runs.length),
    'memory of a replica': `${integer(quiet.rssBytes / 2 ** 20)} MiB`,
  }
}

/** Resolves with the delays of each fleet. The fleets take turns, because the speed of the machine drifts. */
async function triggerInTurns(fleets, count) {
  const delays = fleets.map(() => [])
  for (let turn = 0; turn < WARM_UP_TRIGGERS + count; turn++)
    for (const [index, fleet] of fleets.entries()) delays[index].push(await fleet.trigger(JOBS[0]))
  return delays.map((each) => each.slice(WARM_UP_TRIGGERS))
}

function versionsOf(names) {
  const queues = names.filter((name) => contenders[name].library !== undefined)
  const versions = queues.map((name) => `${name} ${versionOf(contenders[name].library)}`)
  return `${versions.join(', ')}.`
}

/** The replicas of one contender, with a server of their own. */
class Fleet {
  #expression
  #server
  #proxy
  #replicas = []
  #operator

  constructor(name, expression) {
    this.name = name
    this.#expression = expression
  }

  async start() {
    this.#server = await stores[contenders[this.name].store].start()
    this.#proxy = await startCountingProxy(this.#server)
    while (this.#replicas.length < REPLICAS) {
      this.#replicas.push(await this.#startProcess())
      await this.#replicas.at(-1).ask('work', { jobs: JOBS, expression: this.#expression })
    }
  }

  /** Resolves with the runs and requests of the next minutes, and with the memory after them. */
  async watch(minutes) {
    await this.#ask('runs')
    const before = this.#proxy.requests
    await sleep(minutes * MINUTE_MS)
    const requests = this.#proxy.requests - before
    return { requests, runs: await this.#ask('runs'), rssBytes: median(await this.#ask('rss')) }
  }

  /** Resolves with the time from the call in another process until the work starts. */
  async trigger(job) {
    this.#operator ??= await this.#startProcess()
    const calledAt = await this.#operator.ask('trigger', { job })
    await sleep(TRIGGER_PAUSE_MS)
    const run = await until(async () => (await this.#ask('runs'))[0], `a run of ${this.name}`, MINUTE_MS)
    return run.at - calledAt
  }

  async close() {
    await Promise.all([...this.#replicas, this.#operator].map((each) => each?.kill()))
    await this.#server?.close()
  }

  #startProcess() {
    const settings = { name: this.name, url: this.#proxy.url }
    return startWorker(new URL('queue-process.mjs', import.meta.url), settings)
  }

  async #ask(task) {
    return (await Promise.all(this.#replicas.map(({ ask }) => ask(task)))).flat()
  }
}
