// The requests that one tick of `run()` costs, by the number of replicas that compete for it.
import { sleep } from '../harness/figures.mjs'
import { integer, significant, table } from '../harness/page.mjs'
import { startWorker, until } from '../harness/processes.mjs'
import { startCountingProxy } from '../harness/proxy.mjs'
import { attempt, progress } from '../harness/section.mjs'
import { stores, withServer } from '../servers/stores.mjs'

const SIZES = { postgres: [3, 10, 30, 100], kubernetes: [3, 10, 30] }
/** So long that renewals and polls hardly add to the count of a single tick. */
const LONG_LEASE_MS = 3_600_000
const FLEET = new URL('fleet-process.mjs', import.meta.url)
/** The replicas have settled when the store has received nothing for this long. */
const QUIET_MS = 1000
const PATIENCE_MS = 60_000

export async function measureFleetSizes({ quick, stores: chosen }) {
  const rows = []
  for (const store of chosen.filter((each) => each in SIZES)) {
    const sizes = quick ? SIZES[store].slice(0, 2) : SIZES[store]
    await attempt(store, () =>
      withServer(store, async (server) => rows.push(...(await grow(store, server, sizes)))),
    )
  }
  return rows.length === 0 ? [] : [table(rows)]
}

/** Adds replicas to one fleet, and counts a tick at each size. */
async function grow(store, server, sizes) {
  const { url, count } = await counted(server)
  const settled = () => until(() => countIfQuiet(count), 'the replicas to settle', PATIENCE_MS)
  const { ask, kill } = await startWorker(FLEET, { store, url, leaseMs: LONG_LEASE_MS })
  const rows = []
  try {
    for (const replicas of sizes) {
      progress(`${store}: one tick on ${replicas} replicas`)
      await ask('grow', { replicas })
      // The first tick of a replica also opens its session.
      await ask('tick')
      const before = await settled()
      await ask('tick')
      rows.push(rowOf(stores[store].title, replicas, (await settled()) - before))
    }
    return rows
  } finally {
    await kill()
  }
}

function rowOf(store, replicas, requests) {
  return {
    store,
    replicas,
    'requests for one tick': integer(requests),
    'per replica': significant(requests / replicas),
  }
}

/** Kubernetes counts its requests itself, because TLS hides them from a proxy. */
async function counted(server) {
  if (server.leaseRequests !== undefined) return { url: server.url, count: server.leaseRequests }
  const proxy = await startCountingProxy(server)
  return { url: proxy.url, count: () => proxy.requests }
}

async function countIfQuiet(count) {
  const before = await count()
  await sleep(QUIET_MS)
  return (await count()) === before ? before : undefined
}
