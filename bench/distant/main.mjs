// The handover after SIGTERM when the store is on another machine, where round trips count for more than code.
import { contenders } from '../handover/contenders.mjs'
import { Contest } from '../handover/contest.mjs'
import { distribution, sleep } from '../harness/figures.mjs'
import { duration, table } from '../harness/page.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores, withServer } from '../servers/stores.mjs'

const section = openSection('distant', ['postgres', 'redis', 'etcd', 'consul'])
const rounds = section.quick ? 1 : 11
const ROUND_TRIP_MS = 20
/** A new candidate needs up to this many round trips to join, during which it would disturb the next trial. */
const JOIN_ROUND_TRIPS = 25

/** These hand over after SIGTERM just like the contender of which they are a variant. */
const isVariant = ({ label }) => /releaseOnExit|token mode|with timeout/.test(label)

/** The contenders take turns, so that whatever else the machine does affects them alike. */
async function measure(store, server) {
  progress(`${stores[store].title}: handing over`)
  const { url } = await startProxy(server, { delayMs: ROUND_TRIP_MS })
  const entrants = contenders[store]
    .map((describe) => ({ ...describe(), store }))
    .filter((contender) => !isVariant(contender))
    .map((contender) => ({ label: contender.label, contest: new Contest(contender, url), samples: [] }))
  try {
    await Promise.all(entrants.map(({ contest }) => contest.open()))
    for (let round = 0; round < rounds; round++) {
      await sleep(JOIN_ROUND_TRIPS * ROUND_TRIP_MS)
      for (const { contest, samples } of entrants) samples.push(await contest.trial('SIGTERM', ROUND_TRIP_MS))
    }
  } finally {
    for (const { contest } of entrants) contest.close()
  }
  return entrants.map(({ label, samples }) => {
    const { p50, max, n } = distribution(samples)
    const SIGTERM = `**${duration(p50)}** (${duration(max)}, ${n})`
    return { store: stores[store].title, candidates: label, SIGTERM }
  })
}

const rows = []
for (const store of section.stores)
  rows.push(await attempt(store, () => withServer(store, (server) => measure(store, server))))
section.publish(table(rows.flat()))
