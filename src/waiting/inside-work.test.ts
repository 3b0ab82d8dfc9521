import { describe, expect, it } from 'vitest'
import { createElection, type Election, type Leadership } from '../index.ts'
import { createJobs } from '../jobs/index.ts'
import { createSpread } from '../spread/index.ts'
import { slotOf } from '../spread/slots.ts'
import { testCluster } from '../testing/test-cluster.ts'
import { deferred } from './deferred.ts'
import { pause } from './pause.ts'

const LEASE_MS = 1000
const DAY_MS = 86_400_000
const never = new Promise<never>(() => undefined)

function scene() {
  const cluster = testCluster({ leaseMs: LEASE_MS })
  const a = cluster.process('a')
  const events: string[] = []
  const sleep = (ms: number): Promise<void> => pause(cluster.clock, ms)
  /** Work that needs `ms` to stop. */
  const slow =
    (ms: number) =>
    async ({ lost }: Pick<Leadership, 'lost'>): Promise<void> => {
      await lost
      await sleep(ms)
      events.push('stopped')
    }
  return {
    cluster,
    a,
    events,
    sleep,
    slow,
    options: { name: 'shop', backend: a.backend, logger: false } as const,
  }
}

type Close = () => Promise<void>

/** Resolves when a listener of `signal` has awaited `close`, which the stack does not show. */
const listenerAwaits = (signal: AbortSignal, close: Close): Promise<void> =>
  new Promise((done) =>
    signal.addEventListener(
      'abort',
      () =>
        void Promise.resolve()
          .then(close)
          .then(() => done()),
    ),
  )

function throwUncaught(): void {
  for (const listener of process.listeners('uncaughtExceptionMonitor'))
    listener(new Error('a bug'), 'uncaughtException')
}

describe('close() returns after half a lease to work that', () => {
  const deep = async (levels: number, close: Close): Promise<void> => {
    await Promise.resolve()
    await (levels === 0 ? close() : deep(levels - 1, close))
  }

  it.each<[string, (close: Close, leadership: Leadership) => unknown]>([
    ['returns it', (close) => close()],
    ['awaits it through many helpers', (close) => deep(300, close)],
    ['awaits it among others', (close) => Promise.all([close(), close()])],
    ['awaits it in a race', (close) => Promise.race([close(), never])],
    ['chains it', (close) => Promise.resolve().then(close)],
    [
      'awaits it in an abort listener',
      (close, { signal, resign }) => Promise.all([listenerAwaits(signal, close), resign()]),
    ],
  ])('%s', async (_, work) => {
    const { cluster, a } = scene()
    const election = a.election('billing')
    let tookMs: number | undefined
    const close = async (): Promise<void> => {
      const startMs = cluster.clock.monotonicMs()
      await election.close()
      tookMs = cluster.clock.monotonicMs() - startMs
    }
    await cluster.run(election.lead((leadership) => work(close, leadership)))
    expect(tookMs).toBe(LEASE_MS / 2)
    expect(a.failures).toEqual([])
  })

  it('awaits it in onLost, while onElected waits for onLost', async () => {
    const { cluster, a } = scene()
    const [election, cleanedUp] = [a.election('billing'), deferred<void>()]
    let shuttingDown: Promise<void> | undefined
    const shutDown = (): Promise<void> => (shuttingDown ??= election.close().then(() => cleanedUp.resolve()))
    await cluster.run(election.start({ onElected: () => cleanedUp.promise, onLost: shutDown }))
    void shutDown()
    await expect(cluster.run(cleanedUp.promise, LEASE_MS / 2 + 1)).resolves.toBeUndefined()
  })

  it.each([LEASE_MS / 2, 4 * LEASE_MS])(
    "has a lease of %i ms, unlike its backend's other work",
    async (leaseMs) => {
      const { cluster, a, options, slow } = scene()
      const other = a.election('billing')
      void other.lead(slow(0))
      await cluster.until(() => other.isLeader)
      let tookMs: number | undefined
      const work = async (): Promise<void> => {
        const startMs = cluster.clock.monotonicMs()
        await a.backend.close()
        tookMs = cluster.clock.monotonicMs() - startMs
      }
      await cluster.run(createElection({ ...options, leaseMs, candidate: { id: 'a2' } }).lead(work))
      expect(tookMs).toBe(leaseMs / 2)
      expect(a.failures).toEqual([])
    },
  )

  it("is a key's abort listener", async () => {
    const { cluster, options } = scene()
    const [spread, stop] = [createSpread(options), new AbortController()]
    spread.setKeys(['acme'])
    const leading = spread.lead((_, { signal }) => listenerAwaits(signal, spread.close), stop)
    await cluster.until(() => spread.state.ledKeys === 1)
    stop.abort()
    await expect(cluster.run(leading, LEASE_MS - 1)).resolves.toBeUndefined()
  })
})

describe('close() waits for the work', () => {
  it.each<[string, (shutDown: Close, sleep: (ms: number) => Promise<void>) => unknown]>([
    ['calls it without awaiting it', (shutDown) => void shutDown()],
    ['has started a task that awaits it', (shutDown, sleep) => void sleep(100).then(shutDown)],
    ['has stopped waiting for it', (shutDown, sleep) => Promise.race([shutDown(), sleep(100)])],
  ])('if that %s', async (_, begin) => {
    const { cluster, a, events, sleep, slow } = scene()
    const election = a.election('billing')
    const shutDown = async (): Promise<void> => {
      await election.close()
      events.push('exit')
    }
    void election.lead(async (leadership) => {
      await begin(shutDown, sleep)
      await slow(5 * LEASE_MS)(leadership)
    })
    await cluster.advance(10 * LEASE_MS)
    expect(events).toEqual(['stopped', 'exit'])
  })

  it('and asks whether it awaits close(), if it does so through a callback', async () => {
    const { cluster, a } = scene()
    const election = a.election('billing')
    void election.lead(() => new Promise<void>((done) => void election.close().then(() => done())))
    await cluster.advance(10 * LEASE_MS)
    expect(String(a.failures[0]?.error)).toContain('does the work await close()?')
  })

  it('of another election, if an abort listener closes their backend', async () => {
    const { cluster, a, events, slow } = scene()
    const [first, second] = [a.election('first'), a.election('second')]
    const close = (): Promise<void> => a.backend.close().then(() => void events.push('exit'))
    void first.lead(async (leadership) => {
      await listenerAwaits(leadership.signal, close)
      await slow(5 * LEASE_MS)(leadership)
      events.push(`leased: ${!leadership.leaseSignal.aborted}`)
    })
    void second.lead(slow(3 * LEASE_MS))
    await cluster.until(() => first.isLeader && second.isLeader)
    void first.leadership!.resign()
    await cluster.advance(20 * LEASE_MS)
    expect(events).toEqual(['stopped', 'exit', 'stopped', 'leased: true'])
  })

  it('of other jobs, and for the record of their end, if runs await it', async () => {
    const { cluster, options, sleep } = scene()
    const shop = createJobs(options)
    const reader = createJobs({ ...options, backend: cluster.process('b').backend })
    const seen: unknown[] = []
    shop.every('invoices', DAY_MS, () => sleep(20 * LEASE_MS))
    for (const job of ['watchdog', 'second-watchdog'])
      shop.every(job, DAY_MS, async () => {
        await sleep(5 * LEASE_MS)
        await shop.close()
        seen.push((await reader.last('invoices'))?.outcome)
      })
    await cluster.advance(30 * LEASE_MS)
    expect(seen).toEqual(['succeeded', 'succeeded'])
  })

  it('of other keys if a key awaits it, and does not restart its neighbour meanwhile', async () => {
    const { cluster, options, events, sleep, slow } = scene()
    const keys = Array.from({ length: 2000 }, (_, index) => `tenant-${index}`)
    const neighbour = keys.find((key) => slotOf(key) === slotOf('acme'))!
    const distant = keys.find((key) => slotOf(key) !== slotOf('acme'))!
    const spread = createSpread(options)
    spread.setKeys(['acme', neighbour, distant])
    const leading = spread.lead(async (key, leadership) => {
      if (key !== 'acme') return slow(key === distant ? 60_000 : 0)(leadership)
      await sleep(LEASE_MS)
      await spread.close()
      events.push('exit')
    })
    await cluster.run(leading, 100_000)
    expect(events).toEqual(['stopped', 'stopped', 'exit'])
  })
})

describe('after an uncaught exception', () => {
  async function hungLeader(): Promise<ReturnType<typeof scene> & { election: Election }> {
    const all = scene()
    const election = all.a.election('billing')
    void election.lead(() => never)
    await all.cluster.until(() => election.isLeader)
    return { ...all, election }
  }

  it('an election closes within a lease', async () => {
    const { cluster, a, election } = await hungLeader()
    throwUncaught()
    await cluster.run(election.close(), LEASE_MS + 100)
    expect(String(a.failures[0]?.error)).toContain('did not stop within 1000 ms')
  })

  it('a program that has carried on stops as planned', async () => {
    const { cluster, election } = await hungLeader()
    throwUncaught()
    await cluster.advance(30_000)
    await expect(cluster.run(election.close(), 10 * LEASE_MS)).rejects.toThrow('stuck')
  })

  it('a spread closes within a lease', async () => {
    const { cluster, options } = scene()
    const spread = createSpread(options)
    spread.setKeys(['acme'])
    void spread.lead(() => never)
    await cluster.until(() => spread.state.ledKeys === 1)
    throwUncaught()
    await expect(cluster.run(spread.close(), LEASE_MS + 100)).resolves.toBeUndefined()
  })

  it.each(['before', 'after'])(
    'jobs close within a lease, if the exception comes %s close()',
    async (when) => {
      const { cluster, options } = scene()
      const shop = createJobs(options)
      shop.every('invoices', DAY_MS, () => never)
      await cluster.until(() => shop.leadershipOf('invoices') !== undefined)
      if (when === 'before') throwUncaught()
      expect(shop.leadershipOf('invoices')?.isValid()).toBe(true)
      const closing = shop.close()
      if (when === 'after') throwUncaught()
      await expect(cluster.run(closing, LEASE_MS + 100)).resolves.toBeUndefined()
    },
  )
})
