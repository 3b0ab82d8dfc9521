/** What becomes of a lock's work when the loop, job, key or lock around its call stops. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { expect } from 'vitest'
import type { Lock, LockOptions, LoopOptions, Mandate } from '../../src/app/index.ts'
import type { Leadership } from '../../src/election/leadership/leadership.ts'
import { aborted, errorOf, INTERRUPTED, request, type Programs, type Stage } from './lock-stage.ts'

/** Longer than the delay after which a lock follows, and shorter than a lease. */
const REQUEST_MS = 1500

/** A replica, and the shutdown signal of a deploy. */
async function deployed(stage: Stage) {
  const stopping = new AbortController()
  return { ...(await stage.replica({ signal: stopping.signal })), deploy: () => stopping.abort() }
}

/** Work under a lock that ends `ms` after `told` resolves, unless its signal cuts it off. */
function task(shop: Mandate, stage: Stage, told: Promise<unknown>, ms: number) {
  const [begun, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<unknown>()]
  const work = ({ signal }: Lock): Promise<string> => {
    begun.resolve()
    const done = told.then(() => stage.sleep(ms))
    return Promise.race([done.then(() => 'finished'), request(signal)])
  }
  const call = (): Promise<void> => shop.lock('export', work).then(ended.resolve, ended.resolve)
  return { call, begun: begun.promise, ended: ended.promise }
}

/** Work under a lock that only its signal ends. */
function endless(shop: Mandate, stage: Stage) {
  const begun = Promise.withResolvers<AbortSignal>()
  const work = ({ signal }: Lock): Promise<never> => (begun.resolve(signal), request(signal))
  const call = async (options?: LockOptions): Promise<void> =>
    expect(await errorOf(shop.lock('import', work, options))).toMatchObject(INTERRUPTED)
  /**
   * Describes the delay between `stop` and the abort of the work's signal. A busy machine would distort a measured time,
   * so the result depends only on which timers fire before the abort.
   */
  const delayAfter = async (stop: AbortSignal): Promise<string> => {
    const signal = await begun.promise
    await aborted(stop)
    let delay = signal.aborted ? 'none' : 'less than a second'
    void stage.sleep(900).then(() => (delay = 'a second'))
    void stage.sleep(stage.leaseMs - 100).then(() => (delay = 'a lease'))
    await aborted(signal)
    return delay
  }
  return { call, begun: begun.promise, delayAfter }
}

/** How long after a deploy has stopped a loop the endless lock that `body` calls is stopped. */
async function delayInLoop(
  stage: Stage,
  body: (call: (options?: LockOptions) => Promise<void>, leadership: Leadership) => Promise<unknown>,
  options?: LoopOptions,
): Promise<string> {
  const { shop, deploy } = await deployed(stage)
  const [inner, stop] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
  shop.loop('relay', (leadership) => (stop.resolve(leadership.signal), body(inner.call, leadership)), options)
  const delay = inner.delayAfter(await stop.promise)
  await inner.begun
  deploy()
  await shop.closed
  return delay
}

/** A request whose handler inherits a loop's context, as from the callback of a pool that the loop has opened. */
async function requestBesideLoop(stage: Stage, event: 'deploy' | 'error' | 'slow stop'): Promise<unknown> {
  const { shop, deploy } = await deployed(stage)
  const [told, broken] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const pool = Promise.withResolvers<(callback: () => unknown) => unknown>()
  const { call, begun, ended } = task(shop, stage, told.promise, event === 'slow stop' ? 3000 : REQUEST_MS)
  shop.loop('relay', async ({ signal }) => {
    pool.resolve(AsyncLocalStorage.snapshot())
    void aborted(signal).then(told.resolve)
    await Promise.race([aborted(signal), broken.promise])
    if (event === 'slow stop') await stage.sleep(3000)
  })
  ;(await pool.promise)(call)
  await begun
  if (event === 'error') broken.reject(new Error('the broker is away'))
  else deploy()
  return ended
}

/** A loop that starts a task of `ms`, and is then stopped by a deploy. */
async function taskOfLoop(
  stage: Stage,
  ms: number,
  body: (call: () => Promise<void>, signal: AbortSignal) => Promise<unknown>,
): Promise<unknown> {
  const [{ shop, deploy }, told] = [await deployed(stage), Promise.withResolvers<void>()]
  const { call, begun, ended } = task(shop, stage, told.promise, ms)
  shop.loop('relay', ({ signal }) => (void aborted(signal).then(told.resolve), body(call, signal)))
  await begun
  deploy()
  return ended
}

export const FOLLOWING_PROGRAMS: Programs = {
  async "a request in a loop's context finishes at a deploy"(stage) {
    expect(await requestBesideLoop(stage, 'deploy')).toBe('finished')
  },

  async "a request in a loop's context finishes although that loop throws"(stage) {
    expect(await requestBesideLoop(stage, 'error')).toBe('finished')
  },

  async 'a request in the context of a loop that needs 3 s to stop is cut off'(stage) {
    expect(await requestBesideLoop(stage, 'slow stop')).toMatchObject(INTERRUPTED)
  },

  async 'a request finishes in a queue whose worker a loop has started'(stage) {
    const [{ shop, deploy }, told] = [await deployed(stage), Promise.withResolvers<void>()]
    const { call, begun, ended } = task(shop, stage, told.promise, REQUEST_MS)
    const queue = [() => stage.sleep(10), call]
    const work = async (): Promise<void> => {
      for (const next of queue) await next()
    }
    shop.loop('relay', ({ signal }) => (void work(), aborted(signal).then(told.resolve)))
    await begun
    deploy()
    expect(await ended).toBe('finished')
  },

  async 'a call that a loop does not await finishes at a deploy'(stage) {
    expect(await taskOfLoop(stage, REQUEST_MS, (call, signal) => (void call(), aborted(signal)))).toBe(
      'finished',
    )
  },

  async 'a refresh of 300 ms that a loop awaits finishes at a deploy'(stage) {
    expect(await taskOfLoop(stage, 300, (call) => call())).toBe('finished')
  },

  async "a request of 300 ms finishes while a loop's own server waits for it"(stage) {
    const serve = async (handle: () => Promise<void>, signal: AbortSignal): Promise<void> => {
      const open = [stage.sleep(10).then(handle)]
      await aborted(signal)
      await Promise.all(open)
    }
    expect(await taskOfLoop(stage, 300, serve)).toBe('finished')
  },

  async 'an endless lock that a loop awaits stops after a second'(stage) {
    expect(await delayInLoop(stage, (call) => call())).toBe('a second')
  },

  async 'an endless lock stops at once if the loop passes its signal'(stage) {
    expect(await delayInLoop(stage, (call, { signal }) => call({ signal }))).toBe('none')
  },

  async 'an endless lock stops when the loop that awaits it is abandoned'(stage) {
    const { shop, deploy } = await deployed(stage)
    const [inner, lease] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    shop.loop('relay', ({ leaseSignal }) => (lease.resolve(leaseSignal), inner.call()), { drainMs: 200 })
    const delay = inner.delayAfter(await lease.promise)
    await inner.begun
    deploy()
    expect(await delay).toBe('none')
  },

  async 'an endless lock that Promise.all() has left behind stops after a lease'(stage) {
    expect(await delayInLoop(stage, (call, { signal }) => Promise.all([call(), request(signal)]))).toBe(
      'a lease',
    )
  },

  async 'an endless lock stops after a lease if its loop only awaits `lost`'(stage) {
    expect(await delayInLoop(stage, (call, { lost }) => (void call(), lost))).toBe('a lease')
  },

  async 'an endless lock that a key awaits stops after a second'(stage) {
    const { shop, deploy } = await deployed(stage)
    const [inner, stop] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    shop.spread('tenants', ['acme'], (_, { signal }) => (stop.resolve(signal), inner.call()))
    const delay = inner.delayAfter(await stop.promise)
    await inner.begun
    deploy()
    expect(await delay).toBe('a second')
  },

  async 'an endless lock that a job awaits stops a second after its timeout'(stage) {
    const { shop } = await stage.replica()
    const [inner, stop] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    shop.every('sync', '1h', ({ signal }) => (stop.resolve(signal), inner.call()), { timeoutMs: 2000 })
    expect(await inner.delayAfter(await stop.promise)).toBe('a second')
  },

  async 'an endless lock that another lock awaits stops after a second'(stage) {
    const [{ shop }, client] = [await stage.replica(), new AbortController()]
    const inner = endless(shop, stage)
    const outer = shop.lock('feed', () => inner.call(), { signal: client.signal })
    const delay = inner.delayAfter(client.signal)
    await inner.begun
    client.abort()
    expect(await delay).toBe('a second')
    await outer
  },

  async 'a call that is made just after the stop goes on, unless the loop passes its signal'(stage) {
    const [{ shop, deploy }, ended] = [await deployed(stage), Promise.withResolvers<unknown[]>()]
    const work = ({ signal }: Lock): Promise<boolean> => stage.sleep(REQUEST_MS).then(() => signal.aborted)
    shop.loop('relay', async ({ signal }) => {
      deploy()
      await aborted(signal)
      ended.resolve([await shop.lock('x', work), await errorOf(shop.lock('x', work, { signal }))])
    })
    expect(await ended.promise).toMatchObject([false, { code: 'CANCELLED' }])
  },

  async 'a refresh of 300 ms finishes at a deploy, although its loop has long waited for the lock'(stage) {
    const [{ shop, deploy }, other] = [await deployed(stage), await stage.replica()]
    const held = await other.shop.acquireLock('export')
    const { call, ended } = task(shop, stage, Promise.resolve(), 300)
    shop.loop('relay', async () => {
      const refreshing = call()
      deploy()
      await Promise.all([refreshing, stage.sleep(REQUEST_MS).then(held.release)])
    })
    expect(await ended).toBe('finished')
  },

  async 'an endless lock that is granted after its loop was abandoned stops at once'(stage) {
    const [{ shop, deploy }, other] = [await deployed(stage), await stage.replica()]
    const [inner, lease] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    const held = await other.shop.acquireLock('import')
    shop.loop('relay', ({ leaseSignal }) => (lease.resolve(leaseSignal), inner.call()), { drainMs: 200 })
    const leaseSignal = await lease.promise
    deploy()
    await aborted(leaseSignal)
    const delay = inner.delayAfter(leaseSignal)
    await held.release()
    expect(await delay).toBe('none')
  },

  async 'an endless lock that is granted after its stopped loop has ended stops after a lease'(stage) {
    const [{ shop, deploy }, other] = [await deployed(stage), await stage.replica()]
    const [inner, lease] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    const held = await other.shop.acquireLock('import')
    shop.loop('relay', ({ leaseSignal, lost }) => (lease.resolve(leaseSignal), void inner.call(), lost))
    const leaseSignal = await lease.promise
    deploy()
    await aborted(leaseSignal)
    const delay = inner.delayAfter(leaseSignal)
    await held.release()
    expect(await delay).toBe('a lease')
  },

  // In the next two, the inner lock belongs to another replica, so that it does not lose its own lease.
  async 'a lock stops at once if the loop around it loses its lease'(stage) {
    const [outer, { shop }] = [await stage.replica(), await stage.replica()]
    const [inner, lease] = [endless(shop, stage), Promise.withResolvers<AbortSignal>()]
    outer.shop.loop('relay', ({ leaseSignal }) => (lease.resolve(leaseSignal), inner.call()))
    const delay = inner.delayAfter(await lease.promise)
    await inner.begun
    outer.cut()
    expect(await delay).toBe('none')
  },

  async 'a lock stops at once if the lock around it is lost during the delay'(stage) {
    const [outer, { shop }] = [await stage.replica(), await stage.replica()]
    const [inner, held, client] = [endless(shop, stage), Promise.withResolvers<Lock>(), new AbortController()]
    const work = (lock: Lock): Promise<void> => (held.resolve(lock), inner.call())
    const call = errorOf(outer.shop.lock('feed', work, { signal: client.signal }))
    const lock = await held.promise
    const delay = inner.delayAfter(lock.leaseSignal)
    await inner.begun
    outer.cut()
    while (lock.remainingMs() > 500) await stage.sleep(50)
    client.abort()
    expect([await delay, await call]).toMatchObject(['none', INTERRUPTED])
  },
}
