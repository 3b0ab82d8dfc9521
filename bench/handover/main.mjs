// How long an election has no leader after a stop, a crash and kill -9, with default settings.
import { distribution, now } from '../harness/figures.mjs'
import { duration, leaseWait, table } from '../harness/page.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { chart } from './chart.mjs'
import { contenders, events } from './contenders.mjs'
import { Contest } from './contest.mjs'

const section = openSection('handover', Object.keys(contenders))
/** Prompt handovers are repeated for a number of rounds, and waits for a lease for a time. */
const size = section.quick
  ? { rounds: 1, leasedMs: 0, renewalMs: 0 }
  : { rounds: 11, leasedMs: 30_000, renewalMs: 3400 }
/** Spreads the signals over the phases of those who poll or send heartbeats. */
const JITTER_MS = 50

const servers = new Map()
const rows = []
const nameOf = ({ store, label }) => `${stores[store].title}: ${label}`
const leaseOf = ({ leaseMs }) => (leaseMs === undefined ? '-' : `${leaseMs / 1000} s`)
const contestOf = (row) => new Contest(row, servers.get(row.store).url)

async function addStore(store) {
  servers.set(store, await stores[store].start())
  for (const describe of contenders[store]) {
    const contender = await attempt(`a contender on ${store}`, describe)
    const samples = { stop: [], crash: [], kill: [] }
    if (contender !== undefined)
      rows.push({ leaseMs: stores[store].leaseMs, leased: [], ...contender, store, samples })
  }
}

/** These trials only wait, so they run side by side, once all processes have started. */
async function measureLeased() {
  const cells = rows.flatMap((row) =>
    row.leased.map((event) => ({
      row,
      event,
      what: `${nameOf(row)}, ${events[event].title}`,
      contest: contestOf(row),
    })),
  )
  const isOpen = await Promise.all(
    cells.map(({ what, contest }) => attempt(what, () => contest.open().then(() => true))),
  )
  progress('waiting for leases to expire, which takes up to a minute')
  const endMs = now() + size.leasedMs
  async function repeat({ row, event, what, contest }) {
    do row.samples[event].push(await contest.trial(events[event].signal, size.renewalMs))
    while (now() < endMs)
    progress(`${what}: ${cell(row, event)}`)
  }
  await Promise.all(
    cells.map(async (each, index) => {
      if (isOpen[index]) await attempt(each.what, () => repeat(each))
      each.contest.close()
    }),
  )
}

/** The contenders take turns, so that whatever else the machine does affects them alike. */
async function measurePrompt(store) {
  const contests = new Map(rows.filter((row) => row.store === store).map((row) => [row, contestOf(row)]))
  const failed = new Set()
  const play = async (row, step) => {
    if (failed.has(row)) return
    const hasWorked = await attempt(nameOf(row), () => step(contests.get(row)).then(() => true))
    if (!hasWorked) failed.add(row)
  }
  await Promise.all([...contests.keys()].map((row) => play(row, (contest) => contest.open())))
  const cells = Object.keys(events).flatMap((event) =>
    [...contests.keys()].filter(({ prompt }) => prompt.includes(event)).map((row) => ({ row, event })),
  )
  progress(`${stores[store].title}: handing over`)
  for (let round = 0; round < size.rounds; round++) {
    for (const { row, event } of cells)
      await play(row, async (contest) =>
        row.samples[event].push(await contest.trial(events[event].signal, JITTER_MS)),
      )
  }
  for (const contest of contests.values()) contest.close()
}

/** The lease if the trials waited for it, and otherwise their median. */
function typical({ store, samples, leased, leaseMs }, event) {
  const { p50, max } = distribution(samples[event])
  const isLeased = max !== null && leased.includes(event) && !stores[store].expiresLate
  const wait = isLeased ? leaseWait(max, leaseMs) : undefined
  return wait === undefined ? { ms: p50, text: duration(p50) } : { ms: leaseMs, text: 'lease' }
}

function cell(row, event) {
  const { n, max } = distribution(row.samples[event])
  return n === 0 ? '-' : `**${typical(row, event).text}** (${duration(max)}, ${n})`
}

function byEvent(row, describe) {
  return Object.fromEntries(Object.entries(events).map(([event, { title }]) => [title, describe(row, event)]))
}

for (const store of section.stores) await attempt(store, () => addStore(store))
await measureLeased()
// The servers that are busiest while idle come late in the table, so this order stops them early.
for (const [store, server] of [...servers].toReversed()) {
  await measurePrompt(store)
  await server.close()
}

section.publish(
  '![The following table, on a logarithmic scale](handover.svg)',
  table(
    rows.map((row) => ({
      store: stores[row.store].title,
      candidates: row.label,
      lease: leaseOf(row),
      ...byEvent(row, cell),
    })),
  ),
)
const lengthOf = (row, event) => typical(row, event).ms
const bars = rows.map((row) => ({
  label: nameOf(row),
  isOurs: row.label.startsWith('Mandate'),
  values: byEvent(row, lengthOf),
}))
section.writeFile('docs/handover.svg', chart(bars))
