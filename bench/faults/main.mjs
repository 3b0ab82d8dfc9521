// What happens when a leader is paused, cut off or disconnected: how soon another one leads, and how long both claim to.
import { withVersion } from '../harness/alternatives.mjs'
import { sleep } from '../harness/figures.mjs'
import { table } from '../harness/page.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { faults, Trial } from './trial.mjs'

const mandate = { label: 'Mandate', library: 'mandate' }
const lock = (library) => ({ label: library, library })
const contenders = {
  postgres: [
    mandate,
    { label: 'Mandate, token mode', library: 'mandate', exclusivity: 'token' },
    { ...lock('pg_advisory_lock'), leaseMs: undefined },
    lock('pg_advisory_lock with timeout'),
  ],
  redis: [
    mandate,
    { label: withVersion('redis-semaphore'), library: 'redis-semaphore' },
    { label: withVersion('@sesamecare-oss/redlock'), library: 'redlock' },
  ],
  etcd: [mandate, { label: withVersion('etcd3'), library: 'etcd3' }],
}
const section = openSection('faults', Object.keys(contenders))
const WATCH_MS = section.quick ? 2000 : 6000
/** The trials mostly wait, so they run side by side. Their faults are this far apart, so that they share no CPU. */
const STAGGER_MS = 300

const servers = new Map()
for (const store of section.stores)
  await attempt(store, async () => servers.set(store, await stores[store].start()))
const rows = [...servers].flatMap(([store, server]) =>
  contenders[store].map((each) => ({ leaseMs: stores[store].leaseMs, ...each, store, server, cells: {} })),
)
const cells = Object.keys(faults).flatMap((fault) =>
  rows
    .filter(({ server }) => faults[fault].appliesTo?.(server) ?? true)
    .map((row) => ({
      row,
      fault,
      what: `${row.label} on ${row.store}, ${fault}`,
      trial: new Trial(row, fault),
    })),
)

progress(`starting ${cells.length} elections`)
const isOpen = await Promise.all(
  cells.map(({ what, trial }) => attempt(what, () => trial.open().then(() => true))),
)
await Promise.all(
  cells.map(async ({ row, fault, what, trial }, index) => {
    await sleep(1000 + index * STAGGER_MS)
    if (isOpen[index]) row.cells[fault] = await attempt(what, () => trial.run(WATCH_MS))
    trial.close()
  }),
)
for (const server of servers.values()) await server.close()

section.publish(
  table(
    rows.map((row) => ({
      store: stores[row.store].title,
      candidates: row.label,
      ...Object.fromEntries(Object.keys(faults).map((fault) => [fault, row.cells[fault] ?? '-'])),
    })),
  ),
)
