// Balance, moves, gaps and idle traffic of a spread, with real processes and servers on loopback.
import { createHash } from 'node:crypto'
import { distribution, now, sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { raftVoters, until } from '../harness/processes.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { Fleet } from './fleet.mjs'

const section = openSection('spread', ['postgres', 'redis', 'raft'])
const leaseMs = 2000
const SETTLE_MS = 900
/** A step is over when all keys have been led, in unchanged shares, for this long. */
const QUIET_MS = 200

async function startDatabase(kind) {
  const { url, close } = await stores[kind].start()
  return { kind, options: { database: url, leaseMs }, close }
}

/** The replicas are clients of three separate voters. */
async function startRaft() {
  const timing = { heartbeatMs: leaseMs / 20, electionTimeoutMs: [leaseMs / 4, leaseMs / 2], leaseMs }
  const voters = await raftVoters()
  const fleet = new Fleet([], { role: 'voter' })
  await Promise.all(
    voters.map((voter) => fleet.add({ store: { kind: 'raft', options: { ...voter, timing } } })),
  )
  return { kind: 'raft', options: { peers: voters[0].peers, timing }, close: () => fleet.close() }
}

/** Runs `action`, waits until the fleet is at rest, and returns what that took. */
async function step(fleet, role, action) {
  const startMs = now()
  await action()
  const isShared = () => role !== 'spread' || !fleet.loads().includes(0)
  for (let loads; loads !== fleet.loads().join(); await sleep(QUIET_MS)) {
    await until(() => fleet.isAllLed() && isShared(), 'all keys to be led and shared')
    loads = fleet.loads().join()
  }
  const gaps = distribution(fleet.handovers(startMs).map(({ gapMs }) => gapMs))
  const { max, mean } = distribution(fleet.loads())
  return {
    moves: gaps.n,
    unled: duration(gaps.max),
    excess: max / mean - 1,
  }
}

async function rollingDeploy(fleet) {
  for (const old of [...fleet.live]) {
    await fleet.add()
    await fleet.end(old, 'SIGTERM')
    await until(() => fleet.isAllLed(), 'a handover')
  }
}

async function measure(store, count, role) {
  const keys = Array.from({ length: count }, (_, n) => createHash('md5').update(`${n}`).digest('hex'))
  const fleet = new Fleet(keys, { name: `tenants-${count}`, store, role, settleMs: SETTLE_MS })
  const run = (action) => step(fleet, role, action)
  const kill = (replica) => run(() => fleet.end(replica, 'SIGKILL'))
  try {
    const three = await run(() => Promise.all([fleet.add(), fleet.add(), fleet.add()]))
    fleet.requests = 0
    await sleep(leaseMs)
    const idleRequests = fleet.requests
    const deploy = await run(() => rollingDeploy(fleet))
    const four = await run(() => fleet.add())
    const five = await run(() => fleet.add())
    const killed = await kill(
      fleet.live.find((replica) => replica !== fleet.planner && replica.leads.size > 0),
    )
    const killedPlanner = fleet.planner && (await kill(fleet.planner))
    const unsafe = fleet.handovers().filter(({ gapMs, tokenGrew }) => gapMs < 0 || !tokenGrew).length
    if (unsafe > 0) process.exitCode = 1
    return {
      store: `${stores[store.kind].title}${role === 'spread' ? '' : ', an election per key'}`,
      keys: integer(count),
      'busiest of 3 to 5': `+${(100 * Math.max(three.excess, four.excess, five.excess)).toFixed(1)} %`,
      'moved for a 4th, 5th': `${four.moves}, ${five.moves}`,
      'deploy: moves per key': (deploy.moves / count).toFixed(2),
      'deploy: longest gap': deploy.unled,
      'kill -9': killed.unled,
      'kill -9 of the planner': killedPlanner?.unled ?? '-',
      'idle requests per lease': idleRequests,
      'unsafe handovers': `${unsafe} of ${fleet.handovers().length}`,
    }
  } finally {
    for (const failure of fleet.failures) console.error(`${store.kind}, ${count} keys: ${failure}`)
    await fleet.close()
  }
}

const rows = []
for (const kind of section.stores) {
  const store = await attempt(kind, () => (kind === 'raft' ? startRaft() : startDatabase(kind)))
  if (store === undefined) continue
  const addRow = async (count, role) => {
    const what = `${role} of ${count} keys on ${kind}`
    progress(what)
    rows.push(await attempt(what, () => measure(store, count, role)))
  }
  if (kind === section.stores[0]) for (const role of ['elections', 'spread']) await addRow(60, role)
  for (const count of section.quick ? [100] : [1000, 10_000]) await addRow(count, 'spread')
  await store.close()
}
section.publish(table(rows))
