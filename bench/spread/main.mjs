// Balance, moves, gaps and idle traffic of a spread, with real processes and servers on loopback.
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { startServer } from '../comparison/servers.mjs'
import { freePorts } from '../harness/cluster.mjs'
import {
  distribution,
  fail,
  load,
  machine,
  markdownTable,
  now,
  provenance,
  readOptions,
  repeatable,
  sleep,
} from '../harness/figures.mjs'
import { Fleet, until } from './fleet.mjs'

const usage = `npm run bench:spread -- [--backends postgres,redis,raft] [--keys 60,1000,10000] [--lease-ms 2000]
For comparison, the last row has an election for each of 60 keys instead of a spread.`
const options = readOptions(
  {
    backends: { type: 'string', default: 'postgres,redis,raft' },
    keys: { type: 'string', default: '60,1000,10000' },
    'lease-ms': { type: 'string', default: '2000' },
    help: { type: 'boolean' },
  },
  usage,
)
const leaseMs = Number(options['lease-ms'])
const SETTLE_MS = 900
/** A step is over when all keys have been led, in unchanged shares, for this long. */
const QUIET_MS = 200

const stores = {
  async postgres() {
    const { url, close } = await startServer.postgres()
    return { options: { database: url, leaseMs }, close }
  },
  async redis() {
    const { port, close } = await startServer.redis()
    return { options: { database: `redis://127.0.0.1:${port}`, leaseMs }, close }
  },
  // The replicas are clients of three separate voters.
  async raft() {
    const folder = await startServer.folder()
    const ports = await freePorts(3)
    const peers = Object.fromEntries(ports.map((port, n) => [`v${n}`, `127.0.0.1:${port}`]))
    const cluster = {
      peers,
      timing: { heartbeatMs: leaseMs / 20, electionTimeoutMs: [leaseMs / 4, leaseMs / 2], leaseMs },
    }
    const voters = new Fleet([], { role: 'voter' })
    const storeOf = (self) => ({
      kind: 'raft',
      options: { ...cluster, self, dataDir: join(folder.path, self) },
    })
    await Promise.all(Object.keys(peers).map((self) => voters.add({ store: storeOf(self) })))
    return { options: cluster, close: () => voters.close().then(folder.close) }
  },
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
    unled: gaps.n === 0 ? '-' : `${(gaps.max / 1000).toFixed(2)} s`,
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
      backend: role === 'spread' ? store.kind : `${store.kind}, an election per key`,
      keys: count,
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

const kinds = options.backends.split(',')
const counts = options.keys.split(',').map(Number)
if (!kinds.every((kind) => Object.hasOwn(stores, kind)) || !counts.every((count) => count >= 10)) fail(usage)

const rows = []
const loads = [load()]
let baseline
for (const kind of kinds) {
  const server = await stores[kind]()
  const store = { kind, options: server.options }
  try {
    for (const count of counts) rows.push(await measure(store, count, 'spread'))
    baseline ??= await measure(store, 60, 'elections')
  } finally {
    await server.close()
  }
  loads.push(load())
}
console.log(markdownTable(Object.keys(baseline), [...rows, baseline].map(Object.values)))
console.log(`\nLease ${leaseMs} ms. ${provenance(repeatable('bench:spread'), machine(), loads, Date.now())}`)
