// How long a single replica takes to work again when its supervisor restarts it after kill -9.
import { Candidate, nodeCandidate } from '../harness/candidate.mjs'
import { median, now, sleep } from '../harness/figures.mjs'
import { duration, leaseWait, table } from '../harness/page.mjs'
import { temporaryFolder, until } from '../harness/processes.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'

const section = openSection('restart', ['postgres', 'redis', 'etcd', 'kubernetes'])
const TRIALS = section.quick ? 1 : 7
/** An idle session in a database lives for three leases. */
const PATIENCE_MS = 60_000
/** The time that a replica works before it is ended, in which a job finishes. */
const WORK_MS = 200
const IDLE_MS = section.quick ? 0 : 12_000

let replicaCount = 0

/** Starts a replica. `restart` ends it with a signal, and resolves with the time from its next start to its work. */
async function supervise({ store, url, library, hasFixedId }, releaseOnExit) {
  const name = `replica-${replicaCount++}`
  const settings = {
    library,
    store,
    name,
    options: stores[store].options(url),
    releaseOnExit,
    id: hasFixedId ? name : undefined,
  }
  const folder = temporaryFolder()
  let replica
  async function start() {
    const since = now()
    replica = new Candidate(nodeCandidate(settings), folder)
    await until(() => (replica.throwIfExited(), replica.ledAt), 'the work to begin', PATIENCE_MS)
    await sleep(WORK_MS)
    return replica.ledAt - since
  }
  async function end(signal) {
    replica.kill(signal)
    await until(() => replica.hasExited, 'the replica to exit')
  }
  await start()
  return { restart: (signal) => end(signal).then(start), close: () => end('SIGKILL') }
}

async function measureDefault(row) {
  const replica = await supervise(row, false)
  // A replica with jobs is usually idle, and its session then lives longer.
  if (row.hasFixedId) await sleep(IDLE_MS)
  row.byDefault = await replica.restart('SIGKILL')
  await replica.close()
}

/** The two signals take turns, so that whatever else the machine does affects them alike. */
async function measureReleased(row) {
  progress(row.label)
  const replica = await supervise(row, true)
  const samples = { SIGTERM: [], SIGKILL: [] }
  for (let trial = 0; trial < TRIALS; trial++)
    for (const [signal, own] of Object.entries(samples)) own.push(await replica.restart(signal))
  await replica.close()
  return {
    replica: row.label,
    'after SIGTERM': duration(median(samples.SIGTERM)),
    'after kill -9': leaseWait(row.byDefault, stores[row.store].leaseMs) ?? duration(row.byDefault ?? null),
    'after kill -9 with `releaseOnExit`': duration(median(samples.SIGKILL)),
  }
}

const servers = new Map()
for (const store of section.stores)
  await attempt(store, async () => servers.set(store, await stores[store].start()))
const rows = [...servers].flatMap(([store, { url }]) => {
  const election = { store, url, library: 'mandate', label: stores[store].title }
  const jobs = {
    store,
    url,
    library: 'mandate jobs',
    hasFixedId: true,
    label: 'PostgreSQL, jobs with a fixed id',
  }
  return store === 'postgres' ? [election, jobs] : [election]
})
progress('waiting for leases to expire, which takes up to a minute')
await Promise.all(rows.map((row) => attempt(row.label, () => measureDefault(row))))
const measured = []
for (const row of rows) measured.push(await attempt(row.label, () => measureReleased(row)))
for (const server of servers.values()) await server.close()
section.publish(table(measured))
