// What happens when a leader is cut off or paused: how soon another one leads, and how long both claim to.
import { Candidate, nodeCandidate } from '../harness/candidate.mjs'
import { now, sleep } from '../harness/figures.mjs'
import { duration, leaseWait, table } from '../harness/page.mjs'
import { until } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores, withServer } from '../servers/stores.mjs'

const alternatives = {
  postgres: ['pg_advisory_lock'],
  redis: ['redis-semaphore', 'redlock'],
  etcd: ['etcd3'],
}
const section = openSection('faults', Object.keys(alternatives))
const TAKEOVER_WITHIN_MS = 15_000
const WATCH_MS = section.quick ? 2000 : 6000
const CLAIM_EVERY_MS = 10

async function trial({ store, server, library }, fault) {
  const name = `${library}-${fault}`
  const start = ({ url }) => {
    const options = stores[store].options(url)
    return new Candidate(nodeCandidate({ library, store, name, url, options, claimEveryMs: CLAIM_EVERY_MS }))
  }
  const proxy = await startProxy(server)
  const leader = start(proxy)
  let standby
  try {
    await until(() => leader.ledAt, 'a leader')
    standby = start(server)
    await until(() => standby.isReady, 'a standby')
    await sleep(1000 + 2000 * Math.random())
    const since = now()
    if (fault === 'cut') proxy.isCut = true
    else leader.kill('SIGSTOP')
    const ledAt = await until(() => standby.ledAt, 'a successor', TAKEOVER_WITHIN_MS).catch(() => undefined)
    standby.throwIfExited()
    if (ledAt === undefined)
      return { takeover: `no successor in ${TAKEOVER_WITHIN_MS / 1000} s`, overlap: '-' }
    const awakeAt = fault === 'cut' ? ledAt : now()
    leader.kill('SIGCONT')
    await sleep(WATCH_MS)
    const takeover = leaseWait(ledAt - since, stores[store].leaseMs) ?? duration(ledAt - since)
    return { takeover, overlap: describeOverlap(leader.claims.at(-1) - awakeAt) }
  } finally {
    leader.kill('SIGKILL')
    standby?.kill('SIGKILL')
  }
}

function describeOverlap(ms) {
  if (ms <= 0) return 'never'
  return ms > 0.95 * WATCH_MS ? `still after ${WATCH_MS / 1000} s` : duration(ms)
}

async function measure(setup) {
  const [cut, paused] = await Promise.all([trial(setup, 'cut'), trial(setup, 'paused')])
  progress(`${setup.store}: ${setup.library}`)
  return {
    store: stores[setup.store].title,
    candidates: setup.library === 'mandate' ? 'Mandate' : setup.library,
    'cut off: successor after': cut.takeover,
    'cut off: two leaders': cut.overlap,
    'paused: successor after': paused.takeover,
    'paused: two leaders': paused.overlap,
  }
}

function measureStore(store) {
  const libraries = ['mandate', ...alternatives[store]]
  return withServer(store, (server) =>
    Promise.all(
      libraries.map((library) =>
        attempt(`${library} on ${store}`, () => measure({ store, server, library })),
      ),
    ),
  )
}

// The trials mostly wait, so they all run at the same time.
const rows = await Promise.all(section.stores.map((store) => attempt(store, () => measureStore(store))))
section.publish(table(rows.flat()))
