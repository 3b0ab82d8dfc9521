import { AsyncResource } from 'node:async_hooks'
import { describe, expect, it } from 'vitest'
import { createElection, type Leadership } from '../index.ts'
import { createJobs } from '../jobs/index.ts'
import { createSpread } from '../spread/index.ts'
import { slotOf } from '../spread/slots.ts'
import { testCluster } from '../testing/test-cluster.ts'
import { pause } from './pause.ts'

const LEASE_MS = 1000
/** How long a call from the work waits for that work. */
const OWN_WAIT_MS = LEASE_MS + 500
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

/** Resolves when a listener of `signal` has awaited `close`. */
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

/** Acts as Node.js does for an exception in the current context. The result runs code as a handler of it. */
function throwUncaught(): <T>(handler: () => T) => T {
  return new AsyncResource('callback').runInAsyncScope(() => {
    for (const listener of process.listeners('uncaughtExceptionMonitor'))
      listener(new Error('a bug'), 'uncaughtException')
    return AsyncResource.bind((handler) => handler())
  })
}

describe('close() returns after just over a lease to work that', () => {
  it.each<[string, (close: Close, leadership: Leadership) => unknown]>([
    ['returns it', (close) => close()],
    ['awaits it among others', (close) => Promise.all([close(), close()])],
    ['awaits it in a race', (close) => Promise.race([close(), never])],
    ['awaits it through a callback', (close) => new Promise((done) => void close().then(done))],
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
    expect(tookMs).toBe(OWN_WAIT_MS)
    expect(a.failures.at(-1)).toMatchObject({
      during: "work of election 'billing'",
      error: { code: 'TIMEOUT', message: expect.stringContaining('close in onError') },
    })
  })

  it('awaits it in onLost, while onElected waits for onLost', async () => {
    const { cluster, a } = scene()
    const [election, cleanedUp] = [a.election('billing'), Promise.withResolvers<void>()]
    const onLost = (): Promise<void> => election.close().then(() => cleanedUp.resolve())
    await cluster.run(election.start({ onElected: () => cleanedUp.promise, onLost }))
    void election.close()
    await expect(cluster.run(cleanedUp.promise, OWN_WAIT_MS + 1)).resolves.toBeUndefined()
  })

  it('is the run of a job, and says so', async () => {
    const { cluster, a, options } = scene()
    const shop = createJobs(options)
    await cluster.run(shop.run('invoices', cluster.clock.wallMs(), shop.close), 2 * LEASE_MS)
    expect(a.failures).toMatchObject([
      { during: "work of election 'shop.job.invoices'", error: { code: 'TIMEOUT' } },
    ])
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
      expect(tookMs).toBe(leaseMs + 500)
    },
  )

  it("is a key's abort listener", async () => {
    const { cluster, options } = scene()
    const [spread, stop] = [createSpread(options), new AbortController()]
    spread.setKeys(['acme'])
    const leading = spread.lead((_, { signal }) => listenerAwaits(signal, spread.close), stop)
    await cluster.until(() => spread.state.ledKeys === 1)
    stop.abort()
    await expect(cluster.run(leading, 2 * LEASE_MS)).resolves.toBeUndefined()
  })
})

describe('close() waits for the work', () => {
  it.each([
    [LEASE_MS, ['stopped', 'closed', 'successor']],
    [5 * LEASE_MS, ['closed', 'stopped', 'successor']],
  ])('that has called it and needs %i ms, or at least keeps the successor out', async (ms, expected) => {
    const { cluster, a, events, sleep, slow } = scene()
    const election = a.election('billing')
    void election.lead(async (leadership) => {
      await sleep(LEASE_MS)
      void election.close().then(() => events.push('closed'))
      await slow(ms)(leadership)
    })
    await cluster.until(() => election.isLeader)
    void cluster
      .process('b')
      .election('billing')
      .lead(() => sleep(100).then(() => events.push('successor')))
    await cluster.advance(10 * LEASE_MS)
    expect(events).toEqual(expected)
  })

  it('and names the cause if onLost awaits a shutdown that began elsewhere', async () => {
    const { cluster, a } = scene()
    const election = a.election('billing')
    let shuttingDown: Promise<void> | undefined
    const shutDown = (): Promise<void> => (shuttingDown ??= election.close())
    await cluster.run(election.start({ onLost: shutDown }))
    void shutDown()
    await cluster.advance(10 * LEASE_MS)
    expect(String(a.failures[0]?.error)).toContain(
      'does the work or onLost await a shutdown that began elsewhere?',
    )
  })

  it('and names the cause if a key awaits a shutdown that another key has begun', async () => {
    const { cluster, a, options } = scene()
    const [spread, outage] = [createSpread(options), Promise.withResolvers<void>()]
    let shuttingDown: Promise<void> | undefined
    spread.setKeys(['acme', 'globex'])
    void spread.lead(() => outage.promise.then(() => (shuttingDown ??= spread.close())))
    await cluster.until(() => spread.state.ledKeys === 2)
    outage.resolve()
    await cluster.advance(10 * LEASE_MS)
    const hints = a.failures.filter(({ error }) => String(error).includes('a shutdown that began elsewhere'))
    expect(hints).toHaveLength(1)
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

type Work = (leadership: Pick<Leadership, 'signal' | 'lost'>) => unknown
type OnError = (error: unknown, attempt: number) => Promise<void> | void

/** Each starts `work`, and returns its `close()`. */
const STARTS: Record<string, (all: ReturnType<typeof scene>, work: Work, onError?: OnError) => Close> = {
  'an election': ({ options }, onElected, onError) => {
    const election = createElection(options)
    void election.start({ onElected, onError })
    return election.close
  },
  'a spread': ({ options }, work, onError) => {
    const spread = createSpread(options)
    spread.setKeys(['acme'])
    void spread.lead((_, leadership) => work(leadership), { onError })
    return spread.close
  },
  jobs: ({ options }, work, onError) => {
    const shop = createJobs({ ...options, onError })
    shop.every('invoices', DAY_MS, work)
    return shop.close
  },
}

describe.each(Object.entries(STARTS))('%s', (_, start) => {
  /** Starts work that never ends. `inWork` runs code in its context. */
  async function hung() {
    const all = scene()
    const begun = Promise.withResolvers<<T>(call: () => T) => T>()
    const close = start(all, () => (begun.resolve(AsyncResource.bind((call) => call())), never))
    const inWork = await all.cluster.run(begun.promise)
    const closesWithin = (closing: Promise<void>, ms: number): Promise<boolean> =>
      all.cluster.run(closing, ms).then(
        () => true,
        () => false,
      )
    return { ...all, close, inWork, closesWithin }
  }

  it('can be closed from onError at once', async () => {
    const all = scene()
    const [error, closed] = [new Error('fatal'), Promise.withResolvers<unknown>()]
    const close: Close = start(
      all,
      () => Promise.reject(error),
      async (...args) => {
        const startMs = all.cluster.clock.monotonicMs()
        await close()
        closed.resolve([...args.slice(0, 2), all.cluster.clock.monotonicMs() - startMs < LEASE_MS / 4])
      },
    )
    expect(await all.cluster.run(closed.promise)).toEqual([error, 1, true])
  })

  it.each(['before', 'after'])('closes within a lease if its work throws %s close()', async (when) => {
    const { close, inWork, closesWithin } = await hung()
    if (when === 'before') inWork(throwUncaught)
    const closing = close()
    if (when === 'after') inWork(throwUncaught)
    expect(await closesWithin(closing, LEASE_MS + 100)).toBe(true)
  })

  it('stops as planned if its work has carried on for 30 s after its exception', async () => {
    const { cluster, close, inWork, closesWithin } = await hung()
    inWork(throwUncaught)
    await cluster.advance(30_000)
    expect(await closesWithin(close(), 10 * LEASE_MS)).toBe(false)
  })

  it.each(['before', 'after'])('stops as planned if other code throws %s close()', async (when) => {
    const { close, closesWithin } = await hung()
    if (when === 'before') throwUncaught()
    const closing = close()
    if (when === 'after') throwUncaught()
    expect(await closesWithin(closing, 10 * LEASE_MS)).toBe(false)
  })

  it('closes within a lease for the handler of any exception', async () => {
    const { close, closesWithin } = await hung()
    expect(await closesWithin(throwUncaught()(close), LEASE_MS + 100)).toBe(true)
  })

  it('stops as planned for code that has kept the context of a handler for 30 s', async () => {
    const { cluster, close, closesWithin } = await hung()
    const inHandler = throwUncaught()
    await cluster.advance(30_000)
    expect(await closesWithin(inHandler(close), 10 * LEASE_MS)).toBe(false)
  })
})
