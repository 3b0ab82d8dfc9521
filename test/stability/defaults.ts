/** The defaults that a program gets if it sets no option. They come from the running product, and not from docstrings. */
import { vi } from 'vitest'
import { createMandate, type Mandate } from '../../src/app/index.ts'
import { kubernetesPresets } from '../../src/backends/kubernetes/duration-options.ts'
import { healthSettings } from '../../src/election/health/health.ts'
import { fenceHeaders, httpGuard } from '../../src/fencing/index.ts'
import { defaultSettings } from '../../src/jobs/options.ts'
import { testCluster, type TestCluster } from '../../src/testing/index.ts'
import { backendFromUrl } from '../../src/url/index.ts'
import { defaultLeaseMs, describeUrl } from '../../src/url/kinds.ts'
import { untilAborted } from './until-aborted.ts'

const STORES = ['postgres', 'mysql', 'redis', 'mongodb', 'etcd', 'consul', 'zookeeper']

/** Measures a time in ms, for which it may start replicas. */
type Measure = (cluster: TestCluster, start: (id: string) => Mandate) => Promise<number>

const MEASURES: Readonly<Record<string, Measure>> = {
  'lock waitMs': waitOf((shop) => shop.lock('import', () => undefined)),
  'tryLock waitMs': waitOf((shop) => shop.tryLock('import', () => undefined)),
  'acquireLock waitMs': waitOf((shop) => shop.acquireLock('import')),

  'spread refreshMs'(cluster, start) {
    let loads = 0
    const load = () => [`tenant-${++loads}`]
    start('a').spread('tenants', load, (_key, leadership) => untilAborted(leadership))
    return timeUntil(cluster, () => loads === 2)
  },

  async 'spread settleMs'(cluster, start) {
    const leaders = new Set<string>()
    const join = (id: string) =>
      start(id).spread('shards', ['shard-0', 'shard-1'], (_key, leadership) => {
        leaders.add(id)
        return untilAborted(leadership)
      })
    join('a')
    await cluster.advance('1m')
    join('b')
    return timeUntil(cluster, () => leaders.has('b'))
  },
}

export async function defaults(): Promise<string[]> {
  const { check: _check, ...health } = healthSettings(() => undefined, 'health')
  const { leaseMs: _leaseMs, ...job } = defaultSettings(0)
  const lines = [
    ...linesOf('health', health),
    ...linesOf('job', job),
    ...linesOf('kubernetes', kubernetesPresets.default),
    ...linesOf('httpGuard', { drainMs: await drainOfHttpGuard() }),
  ]
  for (const url of [...STORES.map((store) => `${store}://127.0.0.1/1`), 'local:///shop', 'memory://']) {
    // A backend does not connect before its first use.
    await using backend = await backendFromUrl(url, { logger: false })
    const description = describeUrl(url, '/', [])!
    lines.push(
      ...linesOf(description.type, { ...backend.timing, commandLeaseMs: defaultLeaseMs(description) }),
    )
  }
  for (const [name, measure] of Object.entries(MEASURES)) lines.push(`${name} ${await measured(measure)}`)
  return lines.map((line) => `default ${line}`)
}

const linesOf = (owner: string, settings: object): string[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    value === undefined ? [] : `${owner} ${name} ${value}`,
  )

/** Keeps two digits, because the time of a few messages is no part of a default. */
async function measured(measure: Measure): Promise<number> {
  const cluster = testCluster()
  const replicas: Mandate[] = []
  const start = (id: string): Mandate => {
    replicas.push(createMandate({ name: 'shop', backend: cluster.process(id).backend }))
    return replicas.at(-1)!
  }
  const ms = await measure(cluster, start)
  await cluster.run(Promise.all(replicas.map(({ close }) => close())))
  return Number((Math.round(ms / 100) * 100).toPrecision(2))
}

async function timeUntil(cluster: TestCluster, condition: () => boolean): Promise<number> {
  const startMs = cluster.clock.trueMs()
  await cluster.until(condition, 600_000)
  return cluster.clock.trueMs() - startMs
}

/** How long a call waits for a lock that another replica keeps. */
function waitOf(call: (shop: Mandate) => Promise<unknown>): Measure {
  return async (cluster, start) => {
    const lock = await cluster.run(start('a').acquireLock('import'))
    let hasEnded = false
    void Promise.allSettled([call(start('b'))]).then(() => (hasEnded = true))
    const ms = await timeUntil(cluster, () => hasEnded)
    await cluster.run(lock.release())
    return ms
  }
}

/** How long a request waits for one with an older token that is never answered. */
async function drainOfHttpGuard(): Promise<number> {
  const guard = httpGuard({ store: { raise: () => Promise.resolve() } })
  const send = (token: bigint) => {
    const headers = fenceHeaders({ election: 'billing', scope: 'test', token })
    return guard.around(new Request('http://ledger.test', { headers }), () => new Promise<never>(() => {}))
  }
  vi.useFakeTimers()
  try {
    const startMs = Date.now()
    void send(1n)
    await vi.advanceTimersByTimeAsync(0)
    const [endMs] = await Promise.all([send(2n).then(() => Date.now()), vi.runAllTimersAsync()])
    return endMs - startMs
  } finally {
    vi.useRealTimers()
  }
}
