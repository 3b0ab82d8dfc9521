/** Programs that take locks, and what their calls have to tell them. They run on `memory()` and on real servers. */
import { EventEmitter } from 'node:events'
import { format, inspect } from 'node:util'
import { pino } from 'pino'
import { expect } from 'vitest'
import type { Lock } from '../../src/app/index.ts'
import { createElection } from '../../src/election/election.ts'
import { BLOCK_PROGRAMS } from './lock-block-programs.ts'
import { FOLLOWING_PROGRAMS } from './lock-following-programs.ts'
import { aborted, errorOf, INTERRUPTED, request, type Programs } from './lock-stage.ts'

/** Work that has begun once `begun` resolves, and that ends only at `finish()`, whatever it is told. */
function payment() {
  const [begun, done] = [Promise.withResolvers<Lock>(), Promise.withResolvers<string>()]
  const work = (lock: Lock): Promise<string> => (begun.resolve(lock), done.promise)
  return { work, begun: begun.promise, finish: () => done.resolve('paid') }
}

/** Work that returns early when its signal aborts. */
function importer() {
  const begun = Promise.withResolvers<void>()
  const work = async ({ signal }: Lock): Promise<string> => {
    begun.resolve()
    await aborted(signal)
    return 'some rows'
  }
  return { work, begun: begun.promise }
}

export const LOCK_PROGRAMS: Programs = {
  ...FOLLOWING_PROGRAMS,
  ...BLOCK_PROGRAMS,

  async 'a payment under two locks finishes, although its client leaves and close() begins'({
    replica,
    sleep,
  }) {
    const [{ shop }, client, { work, begun, finish }] = [await replica(), new AbortController(), payment()]
    const { signal } = client
    const call = shop.lock('from', () => shop.lock('to', work, { signal }), { signal })
    const { leaseSignal } = await begun
    client.abort()
    void shop.close()
    await sleep(100)
    finish()
    expect(await call).toBe('paid')
    expect(leaseSignal.aborted).toBe(false)
  },

  async 'a job takes its locks during a deploy'({ replica, sleep }) {
    const [{ shop }, begun] = [await replica(), Promise.withResolvers<void>()]
    const seen: boolean[] = []
    shop.every('sync', '1h', async () => {
      begun.resolve()
      await sleep(200)
      seen.push(await shop.lock('token', ({ signal }) => signal.aborted))
    })
    await begun.promise
    await shop.close()
    expect(seen).toEqual([false])
  },

  async 'a loop that is stopping cleans up under a lock'({ replica }) {
    const [{ shop }, begun] = [await replica(), Promise.withResolvers<void>()]
    const seen: boolean[] = []
    shop.loop('relay', async ({ signal }) => {
      begun.resolve()
      await aborted(signal)
      seen.push(await shop.lock('offsets', (lock) => lock.signal.aborted))
    })
    await begun.promise
    await shop.close()
    expect(seen).toEqual([false])
  },

  async 'a call that a job or a lock leaves behind outlives that work'({ replica, sleep }) {
    const { shop } = await replica()
    const left = Promise.withResolvers<boolean[]>()
    const leave = async (name: string): Promise<{ call: Promise<boolean> }> => {
      const begun = Promise.withResolvers<void>()
      const call = shop.lock(name, ({ signal }) => (begun.resolve(), sleep(500).then(() => signal.aborted)))
      await begun.promise
      return { call }
    }
    const ofLock = await shop.lock('outer', () => leave('inner'))
    shop.every('sync', '1h', async () => {
      const ofJob = await leave('mail')
      left.resolve(Promise.all([ofLock.call, ofJob.call]))
    })
    expect(await left.promise).toEqual([false, false])
  },

  async 'an import that returns at close() is no success'({ replica }) {
    const [{ shop }, { work, begun }] = [await replica(), importer()]
    const call = errorOf(shop.tryLock('import', work))
    await begun
    void shop.close()
    const error = await call
    expect(error).toMatchObject({ ...INTERRUPTED, cause: { code: 'CLOSED' } })
    expect([error.details.hasReturned, error.details.value]).toEqual([true, 'some rows'])
    expect(inspect(error, { depth: 9 }) + JSON.stringify(error)).not.toContain('some rows')
  },

  async 'a loop whose import is stopped under two locks does not mark it as done, and logs nothing'(stage) {
    const [{ shop }, { work, begun }] = [await stage.replica(), importer()]
    const marked: string[] = []
    shop.loop(
      'importer',
      async () => void marked.push(await shop.lock('feed', () => shop.lock('import', work))),
    )
    await begun
    await shop.close()
    expect([marked, stage.failures.filter((error) => /interrupted/.test(String(error)))]).toEqual([[], []])
  },

  async 'the lock of a key is stopped with that key'({ replica }) {
    const [{ shop }, { work, begun }] = [await replica(), importer()]
    const call = Promise.withResolvers<unknown>()
    shop.spread('tenants', ['acme'], () => errorOf(shop.lock('import', work)).then(call.resolve))
    await begun
    await shop.close()
    expect(await call.promise).toMatchObject(INTERRUPTED)
  },

  async "a request that a job's timeout cuts off does not look like a lock that was busy"({ replica }) {
    const [{ shop }, call] = [await replica(), Promise.withResolvers<unknown>()]
    const work = (): Promise<void> =>
      errorOf(shop.lock('pay', ({ signal }) => request(signal))).then(call.resolve)
    shop.every('pay', '1h', work, { timeoutMs: 1000 })
    expect(await call.promise).toMatchObject({ ...INTERRUPTED, cause: { cause: { code: 'TIMEOUT' } } })
  },

  async "a request that the caller's signal cuts off keeps that reason as its cause"({ replica }) {
    const [{ shop }, client, reason] = [
      await replica(),
      new AbortController(),
      new Error('the client has left'),
    ]
    const call = shop.lock('pay', ({ signal }) => (client.abort(reason), request(signal)), {
      signal: client.signal,
    })
    expect(await errorOf(call)).toMatchObject({ ...INTERRUPTED, cause: reason })
  },

  async 'a payment that outlasts its lease rejects, with its result'(stage) {
    const [replica, { work, begun, finish }] = [await stage.replica(), payment()]
    const call = errorOf(replica.shop.lock('pay', work))
    const { leaseSignal } = await begun
    replica.cut()
    await aborted(leaseSignal)
    finish()
    const lost = { ...INTERRUPTED, cause: { code: 'LEADERSHIP_LOST' } }
    expect([await call, leaseSignal.reason]).toMatchObject([lost, lost])
    expect((await call).details.value).toBe('paid')
  },

  async 'timeoutMs stops work that takes its signal, and lets other work finish'({ replica, sleep }) {
    const { shop } = await replica()
    const error = await errorOf(shop.lock('x', ({ signal }) => request(signal), { timeoutMs: 50 }))
    expect(error).toMatchObject({ ...INTERRUPTED, cause: { code: 'TIMEOUT' } })
    expect(await shop.lock('x', () => sleep(200).then(() => 'paid'), { timeoutMs: 50 })).toBe('paid')
  },

  async 'work that hangs loses the lock a lease after timeoutMs'({ replica }) {
    const [a, b, { work, begun }] = [await replica(), await replica(), payment()]
    const call = errorOf(a.shop.lock('x', work, { timeoutMs: 50 }))
    const lock = await begun
    expect(await b.shop.lock('x', () => lock.isValid())).toBe(false)
    expect(await call).toMatchObject({ ...INTERRUPTED, details: { hasReturned: false } })
    expect(lock.leaseSignal.aborted).toBe(true)
  },

  async 'work that was told to stop earlier still keeps its lock for a lease after timeoutMs'(stage) {
    const [{ shop }, client] = [await stage.replica(), new AbortController()]
    const timeoutMs = stage.leaseMs
    const work = (): Promise<string> => (client.abort(), stage.sleep(1.5 * timeoutMs).then(() => 'paid'))
    expect(await shop.lock('x', work, { timeoutMs, signal: client.signal })).toBe('paid')
  },

  async 'a list that waits for a stuck name leaves its other names to their callers'({ replica }) {
    const [a, b] = [await replica(), await replica()]
    const stuck = await a.shop.acquireLock('m')
    const waiting = b.shop.lock(['z', 'm', 'a'], ({ locks }) => locks.map(({ name }) => name))
    for (const { shop } of [a, b, a]) expect(await shop.lock(['a', 'z'], () => 'ran')).toBe('ran')
    await stuck.release()
    expect(await waiting).toEqual(['z', 'm', 'a'])
  },

  async 'a listener that the holder does not await gets the lock next'({ replica, sleep }) {
    const [{ shop }, events] = [await replica(), new EventEmitter()]
    const shipped = Promise.withResolvers<unknown>()
    const steps: string[] = []
    events.on('paid', () => shipped.resolve(shop.lock('order', () => steps.push('shipped'))))
    await shop.lock('order', () => (events.emit('paid'), sleep(100).then(() => steps.push('paid'))))
    await shipped.promise
    expect(steps).toEqual(['paid', 'shipped'])
  },

  async 'work that awaits its own lock gets DEADLOCK after waitMs'({ replica }) {
    const { shop } = await replica()
    const call = shop.lock('x', () => shop.lock('y', () => shop.lock('x', () => 1, { waitMs: 100 })))
    expect(await errorOf(call)).toMatchObject({ code: 'DEADLOCK', details: { lock: 'x' } })
  },

  async 'a release stops a heartbeat, but does not look like a loss'({ replica }) {
    const { shop } = await replica()
    const { signal, leaseSignal } = await shop.lock('x', (lock) => ({
      signal: lock.signal,
      leaseSignal: lock.leaseSignal,
    }))
    expect([(signal.reason as Error).name, leaseSignal.aborted]).toEqual(['AbortError', false])
  },

  async 'each holder that reads its token has a higher one, and no former holder can get one'({ replica }) {
    const { shop } = await replica()
    const unread: Lock[] = []
    const work = (index: number) => (lock: Lock) => (index % 3 === 0 ? void unread.push(lock) : lock.token)
    const results = await Promise.all(Array.from({ length: 12 }, (_, index) => shop.lock('x', work(index))))
    const tokens = results.filter((token) => token !== undefined)
    expect(tokens.slice(1).filter((token, index) => token <= tokens[index]!)).toEqual([])
    for (const lock of unread)
      expect(() => lock.token).toThrow(expect.objectContaining({ code: 'LEADERSHIP_LOST' }))
  },

  async 'logging a lock neither throws nor changes how its call ends'({ replica }) {
    const [{ shop }, client] = [await replica(), new AbortController()]
    const lines: string[] = []
    const logger = pino({}, { write: (line) => void lines.push(line) })
    const log = (lock: Lock): Lock => {
      logger.info(lock)
      logger.info({ lock })
      lines.push(format('%o %j', lock, lock), inspect(lock, { getters: true, showHidden: true }))
      lines.push(inspect(Object.assign({}, lock)))
      return lock
    }
    log(await shop.lock('unread', (lock) => lock))
    log(await shop.lock('stopped', (lock) => (client.abort(), log(lock)), { signal: client.signal }))
    expect(lines[1]).toMatch(/"lock":"unread",.*"token":null/)
    expect(lines[6]).toMatch(/"lock":"stopped",.*"token":"\d+"/)
  },

  async 'all three calls wait for a holder for waitMs'({ replica, sleep }) {
    const [a, b] = [await replica(), await replica()]
    const held = await a.shop.acquireLock('x', { waitMs: 0 })
    const busy = { code: 'TIMEOUT', details: { lock: 'x' } }
    for (const { shop } of [a, b])
      for (const waitMs of [0, 300]) {
        expect(await shop.tryLock('x', () => 1, { waitMs })).toEqual({ ran: false })
        expect(await errorOf(shop.lock('x', () => 1, { waitMs }))).toMatchObject(busy)
        expect(await errorOf(shop.acquireLock('x', { waitMs }))).toMatchObject(busy)
      }
    void sleep(300).then(held.release)
    expect(await b.shop.tryLock('x', () => 1, { waitMs: 60_000 })).toEqual({ ran: true, value: 1 })
  },

  async 'a silent store does not look like a holder'(stage) {
    const replica = await stage.replica()
    const { shop } = replica
    replica.cut()
    const calls = [
      shop.lock('x', () => 1, { waitMs: 200 }),
      shop.tryLock('y', () => 1),
      shop.tryLock('y', () => 1),
    ]
    for (const error of await Promise.all(calls.map(errorOf))) {
      expect(error.code).toBe('BACKEND_UNAVAILABLE')
      expect(error.message).toMatch(/no known holder, but the store (has not answered|is failing)/)
    }
  },

  async 'a lock with an exactName waits for an election of its own process, on a second session'({
    replica,
    sleep,
  }) {
    const { shop, backend } = await replica()
    await using election = createElection({ name: 'first-election', backend, logger: false })
    const holderId = (): Promise<string> =>
      election.current().then((state) => (state.type === 'led' ? state.leader.id : ''))
    const leadership = await election.campaign()
    const call = shop.lock('x', holderId, { exactName: election.name })
    await sleep(200)
    expect(leadership.isValid()).toBe(true)
    await leadership.resign()
    expect(await call).toBe(`${election.candidateId}-lock`)
    expect(await shop.lock('x', holderId, { exactName: election.name })).toBe(election.candidateId)
  },

  async 'an election gets its turn among the locks of its own process that have its name'({
    replica,
    sleep,
  }) {
    const { shop, backend } = await replica()
    await using election = createElection({ name: 'later-election', backend, logger: false })
    const state = { inside: 0, most: 0, hasLed: false }
    const work = async (): Promise<void> => {
      state.most = Math.max(state.most, ++state.inside)
      await sleep(30)
      state.inside--
    }
    const keepLocking = async (): Promise<void> => {
      while (!state.hasLed) await shop.lock('x', work, { exactName: election.name })
    }
    const held = await shop.acquireLock('x', { exactName: election.name })
    const callers = [keepLocking(), keepLocking()]
    expect(await election.tryLead(work)).toMatchObject({ ran: false })
    const leading = election.lead(work)
    await sleep(100)
    await held.release()
    await leading
    state.hasLed = true
    await Promise.all(callers)
    expect(state.most).toBe(1)
  },

  async 'the secrets in a name are neither stored nor put into errors'({ replica }) {
    const { shop, backend } = await replica()
    const name = 'import:https://ann:hunter2@feed.example/orders.csv'
    await using lock = await shop.acquireLock(name)
    await using election = createElection({ name: lock.electionName, backend, logger: false })
    const seen = [await election.current(), await errorOf(shop.acquireLock(name, { waitMs: 0 })), lock]
    for (const text of seen.map((each) => inspect(each, { depth: 9 }))) {
      expect(text).toContain('feed.example')
      expect(text).not.toContain('hunter2')
    }
  },

  async 'a lock and a list give their whole name only to a program that asks for it'({ replica }) {
    const { shop } = await replica()
    const name = 'import:https://ann:hunter2@feed.example/orders.csv'
    const lines: string[] = []
    const logger = pino({}, { write: (line) => void lines.push(line) })
    await using list = await shop.acquireLock([name])
    for (const held of [list, list.locks[0]!]) {
      logger.info(held)
      logger.info({ held })
      const copy = Object.assign({}, held)
      lines.push(inspect(copy, { depth: 9 }), JSON.stringify(copy))
      lines.push(format('%o %j', held, held), inspect(held, { getters: true, showHidden: true }))
    }
    expect(lines.join()).not.toContain('hunter2')
    expect(list.locks[0]!.name).toBe(name)
  },
}
