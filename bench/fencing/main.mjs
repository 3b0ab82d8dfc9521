// What fencing adds to a small transaction on PostgreSQL, near and far.
import { median } from '../harness/figures.mjs'
import { integer, significant, table } from '../harness/page.mjs'
import { startWorker } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { withServer } from '../servers/stores.mjs'

const section = openSection('fencing', ['postgres'])
const { rounds, turnMs } = section.quick ? { rounds: 1, turnMs: 100 } : { rounds: 7, turnMs: 400 }
const DELAY_MS = 2

/** The contenders take turns, so that whatever else the machine does affects them alike. */
async function measure(server, url) {
  const worker = await startWorker(new URL('process.mjs', import.meta.url), { url, direct: server.url })
  try {
    const turns = new Map((await worker.ask('contenders')).map((name) => [name, []]))
    // The first round only warms up the connections and V8.
    for (let round = 0; round <= rounds; round++)
      for (const [name, samples] of turns) {
        const sample = await worker.ask('run', { name, ms: turnMs })
        if (round > 0) samples.push(sample)
      }
    const medianOf = (name, figure) => median(turns.get(name).map((sample) => sample[figure]))
    return { names: [...turns.keys()], medianOf }
  } finally {
    await worker.kill()
  }
}

async function rowsFor(server) {
  progress('transactions on loopback')
  const near = await measure(server, server.url)
  progress(`transactions at ${DELAY_MS} ms`)
  const far = await measure(server, (await startProxy(server, { delayMs: DELAY_MS })).url)
  return near.names.map((name) => ({
    transaction: name,
    'round trips': Number(near.medianOf(name, 'roundTrips').toFixed(1)),
    'CPU of client and server': `${significant(near.medianOf(name, 'cpuMs'))} ms`,
    'per second on loopback': integer(Number(near.medianOf(name, 'perSecond').toPrecision(2))),
    [`per second at ${DELAY_MS} ms`]: integer(Number(far.medianOf(name, 'perSecond').toPrecision(3))),
  }))
}

await attempt('postgres', async () => section.publish(table(await withServer('postgres', rowsFor))))
