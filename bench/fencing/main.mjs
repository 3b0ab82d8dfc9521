// What fencing adds to a small transaction on each database that has a guard, near and far.
import { median } from '../harness/figures.mjs'
import { integer, significant, table } from '../harness/page.mjs'
import { startWorker } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores, withServer } from '../servers/stores.mjs'

const section = openSection('fencing', ['postgres', 'mysql', 'mongodb'])
const { rounds, turnMs } = section.quick ? { rounds: 1, turnMs: 100 } : { rounds: 7, turnMs: 400 }
const DELAY_MS = 2

/** The contenders take turns, so that whatever else the machine does affects them alike. */
async function measure(store, urls, sentSoFar = () => 0) {
  const worker = await startWorker(new URL(`${store}.mjs`, import.meta.url), urls)
  try {
    const turns = new Map((await worker.ask('contenders')).map((name) => [name, []]))
    // The first round only warms up the connections and V8.
    for (let round = 0; round <= rounds; round++)
      for (const [name, samples] of turns) {
        const sentBefore = sentSoFar()
        const sample = await worker.ask('run', { name, ms: turnMs })
        if (round > 0) samples.push({ ...sample, requests: (sentSoFar() - sentBefore) / sample.count })
      }
    const medianOf = (name, figure) => median(turns.get(name).map((sample) => sample[figure]))
    return { names: [...turns.keys()], medianOf }
  } finally {
    await worker.kill()
  }
}

const counted = (figure) => Number(figure.toFixed(1))

/** The columns that come before the rates. */
function costsOf(store, name, near, far) {
  if (store !== 'postgres')
    return {
      transaction: `${stores[store].title}, ${name}`,
      requests: counted(far.medianOf(name, 'requests')),
    }
  return {
    transaction: name,
    'round trips': counted(near.medianOf(name, 'roundTrips')),
    'CPU of client and server': `${significant(near.medianOf(name, 'cpuMs'))} ms`,
  }
}

async function rowsFor(store, server) {
  const direct = server.url
  progress(`${store}: transactions on loopback`)
  const near = await measure(store, { url: direct, direct })
  progress(`${store}: transactions at ${DELAY_MS} ms`)
  // A connection waits for each answer, and the requests are small, so each of them arrives as one piece.
  let sent = 0
  const onClient = (client) => client.on('data', () => sent++)
  const { url } = await startProxy(server, { delayMs: DELAY_MS, onClient })
  const far = await measure(store, { url, direct }, () => sent)
  return near.names.map((name) => ({
    ...costsOf(store, name, near, far),
    'per second on loopback': integer(Number(near.medianOf(name, 'perSecond').toPrecision(2))),
    [`per second at ${DELAY_MS} ms`]: integer(Number(far.medianOf(name, 'perSecond').toPrecision(3))),
  }))
}

const [postgresRows, otherRows] = [[], []]
for (const store of section.stores) {
  // Waiting for the disk would hide the differences.
  const rows = await attempt(store, () =>
    withServer(store, (server) => rowsFor(store, server), { flushes: false }),
  )
  ;(store === 'postgres' ? postgresRows : otherRows).push(...(rows ?? []))
}
section.publish(...[postgresRows, otherRows].filter((rows) => rows.length > 0).map((rows) => table(rows)))
