// What many elections cost on a database, near and far.
import { duration, integer, significant, table } from '../harness/page.mjs'
import { startWorker } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores, withServer } from '../servers/stores.mjs'

const section = openSection('databases', ['postgres', 'mysql', 'redis'])
const unit = section.quick ? 50 : 1000
const loads = [
  { count: unit, delayMs: 4 },
  { count: unit, delayMs: 0 },
  { count: 10 * unit, delayMs: 0 },
]

async function connect(store, server, { delayMs }) {
  const { url } = delayMs > 0 ? await startProxy(server, { delayMs }) : server
  return startWorker(new URL('process.mjs', import.meta.url), { store, url })
}

async function win({ ask }, count, call) {
  const empty = await ask('heap')
  const winMs = await ask('win', { count, call })
  const full = await ask('heap')
  return { winMs, heap: `${significant((full.bytes - empty.bytes) / 2 ** 20)} MiB` }
}

async function measure(store, worker, { count, delayMs }) {
  progress(`${store}: ${count} elections at ${delayMs} ms`)
  const { winMs, heap } = await win(worker, count, 'campaign')
  const releaseMs = await worker.ask('release')
  return {
    store: stores[store].title,
    elections: integer(count),
    'added latency': `${delayMs} ms`,
    'win all': duration(winMs),
    'release all': duration(releaseMs),
    'heap under `campaign()`': heap,
  }
}

/** The store makes no difference to the heap, so one is enough. */
async function measureCalls(store, server) {
  const count = 10 * unit
  const row = { store: stores[store].title, elections: integer(count) }
  for (const call of ['campaign', 'lead', 'start']) {
    progress(`${store}: ${count} elections under ${call}()`)
    const worker = await connect(store, server, { delayMs: 0 })
    row[`heap under \`${call}()\``] = (await win(worker, count, call)).heap
    await worker.kill()
  }
  return row
}

const rows = []
async function measureStore(store, server) {
  // They connect together, so that they share the wait of an empty Redis.
  const workers = await Promise.all(loads.map((load) => attempt(store, () => connect(store, server, load))))
  for (const [index, worker] of workers.entries()) {
    if (worker === undefined) continue
    rows.push(await attempt(store, () => measure(store, worker, loads[index])))
    await worker.kill()
  }
}

for (const store of section.stores)
  await attempt(store, () => withServer(store, (server) => measureStore(store, server)))
section.publish(table(rows))

const [first] = section.stores
await attempt('memory', async () => {
  const row = await withServer(first, (server) => measureCalls(first, server))
  section.publishIn('databases memory', table([row]))
})
