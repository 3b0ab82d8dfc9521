// How long an election has no leader after a stop, a crash and kill -9, with default settings.
import { distribution, median, now } from '../harness/figures.mjs'
import { duration, table } from '../harness/page.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { chart } from './chart.mjs'
import { byDefault, contenders, events, releasing, tokenMode } from './contenders.mjs'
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
  .flatMap((store) => contenders[store].map((contender) => ({ ...contender, store })))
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
    progress(`${what}: ${cell(row.samples[event])}`)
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

function cell(samples) {
  const { n, p50, max } = distribution(samples)
  return n === 0 ? '-' : `**${duration(p50)}** (${duration(max)}, ${n})`
}

function byEvent({ samples }, describe) {
  return Object.fromEntries(
    Object.entries(events).map(([event, { title }]) => [title, describe(samples[event])]),
  )
}

function summaryOf(store) {
  const rowOf = ({ label }) => rows.find((row) => row.store === store && row.label === label)
  const typical = (samples = []) => duration(median(samples))
  return {
    store: stores[store].title,
    ...byEvent(rowOf(byDefault), typical),
    'exception with `releaseOnExit`': typical(rowOf(releasing)?.samples.crash),
    'kill -9 in token mode': typical(rowOf(tokenMode)?.samples.kill),
  }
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
  '![The medians of the following table, on a logarithmic scale](handover.svg)',
  table(
    served.map((row) => ({ store: stores[row.store].title, candidates: row.label, ...byEvent(row, cell) })),
  ),
)
const bars = served.map((row) => ({
  label: nameOf(row),
  isOurs: row.label.startsWith('Mandate'),
  values: byEvent(row, median),
}))
section.writeFile('docs/handover.svg', chart(bars))
section.writeBlock('README.md', table([...servers.keys()].map(summaryOf)))
