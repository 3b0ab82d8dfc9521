// How long an election has no leader after a stop, a crash and kill -9, with default settings.
import { distribution, now } from '../harness/figures.mjs'
import { duration, leaseWait, table } from '../harness/page.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { chart } from './chart.mjs'
import { contenders, events } from './contenders.mjs'
import { Contest } from './contest.mjs'

const section = openSection(
  'handover',
  ['postgres', 'mysql', 'redis', 'etcd', 'raft'],
  ['consul', 'zookeeper', 'kubernetes'],
)
/** Trials repeat for a fixed time, so a slower machine takes fewer samples instead of longer. */
const size = section.quick
  ? { promptMsPerCell: 0, leasedMs: 0, renewalMs: 0 }
  : { promptMsPerCell: 10_000, leasedMs: 30_000, renewalMs: 3400 }
/** Spreads the signals over the phases of those who poll or send heartbeats. */
const JITTER_MS = 50

const servers = new Map()
const rows = section.stores
  .flatMap((store) =>
    contenders[store].map((contender) => ({ leaseMs: stores[store].leaseMs, ...contender, store })),
  )
  .map((contender) => ({ ...contender, samples: { stop: [], crash: [], kill: [] } }))
const nameOf = ({ store, label }) => `${stores[store].title}: ${label}`
const contestOf = (row) => new Contest(row, servers.get(row.store).url)

/** These trials only wait, so all of them run at the same time. */
async function measureLeased(row, event) {
  const contest = contestOf(row)
  const what = `${nameOf(row)}, ${events[event].title}`
  await attempt(what, async () => {
    await contest.open()
    const endMs = now() + size.leasedMs
    do row.samples[event].push(await contest.trial(events[event].signal, size.renewalMs))
    while (now() < endMs)
    progress(`${what}: ${cell(row, event)}`)
  })
  contest.close()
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
  const forMs = size.promptMsPerCell * cells.length
  progress(`${stores[store].title}: handing over for ${forMs / 1000} s`)
  const endMs = now() + forMs
  do {
    for (const { row, event } of cells)
      await play(row, async (contest) =>
        row.samples[event].push(await contest.trial(events[event].signal, JITTER_MS)),
      )
  } while (now() < endMs && failed.size < contests.size)
  for (const contest of contests.values()) contest.close()
}

/** The lease if the trials waited for it, and otherwise their median. */
function typical({ samples, leased, leaseMs }, event) {
  const { p50, max } = distribution(samples[event])
  const wait = max !== null && leased.includes(event) ? leaseWait(max, leaseMs) : undefined
  return wait === undefined ? { ms: p50, text: duration(p50) } : { ms: leaseMs, text: wait }
}

function cell(row, event) {
  const { n, max } = distribution(row.samples[event])
  return n === 0 ? '-' : `**${typical(row, event).text}** (${duration(max)}, ${n})`
}

function byEvent(row, describe) {
  return Object.fromEntries(Object.entries(events).map(([event, { title }]) => [title, describe(row, event)]))
}

for (const store of section.stores)
  await attempt(store, async () => servers.set(store, await stores[store].start()))
const served = rows.filter(({ store }) => servers.has(store))
progress('waiting for leases to expire, which takes up to a minute')
await Promise.all(served.flatMap((row) => row.leased.map((event) => measureLeased(row, event))))
for (const [store, server] of servers) {
  await measurePrompt(store)
  await server.close()
}

section.publish(
  '![The following table, on a logarithmic scale](handover.svg)',
  table(
    served.map((row) => ({ store: stores[row.store].title, candidates: row.label, ...byEvent(row, cell) })),
  ),
)
const lengthOf = (row, event) => typical(row, event).ms
const bars = served.map((row) => ({
  label: nameOf(row),
  isOurs: row.label.startsWith('Mandate'),
  values: byEvent(row, lengthOf),
}))
section.writeFile('docs/handover.svg', chart(bars))
