/** The contract of the lock calls, with the database driver in virtual time. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { describe, expect, it } from 'vitest'
import type { Lock, Mandate } from '../app/index.ts'
import { lockTexts } from '../cli/reporting/lock-texts.ts'
import { lockElectionName } from '../lock-contract/stored-names.ts'
import { createDashboard } from '../dashboard/index.ts'
import { StoreReader } from '../diagnosis/store-reader.ts'
import { createElection } from '../election/election.ts'
import { borrowFence, fenceOf } from '../fencing/guard.ts'
import type { TokenLoan } from '../lock-contract/guarded-lock.ts'
import type { Clock } from '../seams/clock.ts'
import { pause } from '../waiting/pause.ts'
import { testFleet } from '../../test/app/fleet.ts'

const LEASE_MS = 10_000

/** Two replicas, whose sessions are open. */
async function twoReplicas({ onDatabase = true } = {}) {
  const fleet = testFleet({ onDatabase })
  const backend = fleet.connect('a')
  const [a, b] = [fleet.application('a', { backend }), fleet.application('b')]
  await fleet.settle(Promise.all([a, b].map((each, index) => each.lock(`own-${index}`, () => 0))), 100)
  return { fleet, backend, a, b, sleep: (ms: number) => pause(fleet.clock, ms) }
}

/** Holds the lock until `finish()`, whatever its signal says. */
function hold(replica: Mandate, name: string) {
  const [begun, done] = [Promise.withResolvers<Lock>(), Promise.withResolvers<string>()]
  const call = replica.lock(name, (lock) => (begun.resolve(lock), done.promise))
  call.catch(() => undefined)
  return { begun: begun.promise, call, finish: () => done.resolve('finished') }
}

const tokenOf = ({ token }: Lock): bigint => token

describe('the callers of one process', () => {
  it('get the lock one at a time, in order, and each in its own async context', async () => {
    const { fleet, a, sleep } = await twoReplicas()
    const context = new AsyncLocalStorage<number>()
    const log: string[] = []
    const work = async (): Promise<void> => {
      log.push(`begin ${context.getStore()}`)
      await sleep(2)
      log.push(`end ${context.getStore()}`)
    }
    const numbers = [...Array(100).keys()]
    await fleet.settle(Promise.all(numbers.map((each) => context.run(each, () => a.lock('x', work)))), 400)
    expect(log).toEqual(numbers.flatMap((each) => [`begin ${each}`, `end ${each}`]))
  })

  it('pass the lock on without a request until a holder reads the token', async () => {
    const { fleet, a } = await twoReplicas()
    const timeOf = (): number => fleet.clock.monotonicMs()
    const fenced = (lock: Lock): number => (tokenOf(lock), timeOf())
    const works = [timeOf, timeOf, fenced, timeOf]
    const times = await fleet.settle(Promise.all(works.map((work) => a.lock('x', work))), 50)
    expect(times.map((each) => each > times[0]!)).toEqual([false, false, false, true])
  })

  it.each(['has succeeded', 'has thrown', 'was aborted', 'was disposed of'] as const)(
    'get a higher token after a holder that %s',
    async (how) => {
      const { fleet, a } = await twoReplicas()
      const stop = new AbortController()
      const first = {
        'has succeeded': () => a.lock('x', tokenOf),
        'has thrown': () => a.lock('x', ({ token }) => Promise.reject(token)).catch((token: bigint) => token),
        'was aborted': () => a.lock('x', ({ token }) => (stop.abort(), token), { signal: stop.signal }),
        'was disposed of': async () => {
          await using lock = await a.acquireLock('x')
          return lock.token
        },
      }[how]()
      const tokens = await fleet.settle(Promise.all([first, a.lock('x', tokenOf)]), 50)
      expect(tokens[1]).toBeGreaterThan(tokens[0])
    },
  )

  it('keep a token that a guard has only borrowed, unless that loan is still open', async () => {
    const { fleet, a } = await twoReplicas()
    const borrow = (isRepaid: boolean) => (lock: Lock) => {
      const loans: TokenLoan[] = []
      const { token } = borrowFence(lock, loans)
      if (isRepaid) loans[0]!.repay()
      return token
    }
    const calls = [borrow(true), borrow(false), borrow(true)].map((work) => a.lock('x', work))
    const [first, second, third] = await fleet.settle(Promise.all(calls), 50)
    expect([second === first, third! > second!]).toEqual([true, true])
  })

  it('get a higher token if the turn has ended during a hold', async () => {
    // In memory the request takes no time, so the turn would still be open.
    const { fleet, backend, a } = await twoReplicas({ onDatabase: false })
    const first = hold(a, 'x')
    const second = a.lock('x', (lock) => ({ token: lock.token, isStopped: lock.signal.aborted }))
    // The first holder reads neither its token nor its signal, or the turn would end anyway.
    const { electionName: election } = await fleet.settle(first.begun, 3)
    const state = await fleet.settle(createElection({ name: election, backend }).current(), 3)
    const token = state.type === 'led' ? state.leader.token : 0n
    void backend.requestHandover!({ election, token, to: null }, {}).catch(() => undefined)
    await fleet.pass(3)
    first.finish()
    const next = await fleet.settle(second, 200)
    expect([next.token > token, next.isStopped]).toEqual([true, false])
    expect(fleet.reported('LEADERSHIP_LOST')).toEqual([])
  })

  it('let another process have its turn, although they keep coming', async () => {
    const { fleet, a, b, sleep } = await twoReplicas()
    const calls = Array.from({ length: 200 }, () => a.lock('x', () => sleep(5)))
    await fleet.pass(10)
    await fleet.settle(b.lock('x', tokenOf), 60)
    await fleet.settle(Promise.all(calls), 2000)
  })

  it('may belong to several objects on one backend, which share a lock only if they have the same name', async () => {
    const { fleet, backend, a } = await twoReplicas()
    const [twin, other] = [
      fleet.application('a', { backend }),
      fleet.application('a', { backend, name: 'mail' }),
    ]
    const held = hold(a, 'x')
    await fleet.settle(held.begun, 20)
    const waiting = twin.lock('x', () => 'ran')
    expect(
      await fleet.settle(
        other.tryLock('x', () => 1),
        20,
      ),
    ).toEqual({ ran: true, value: 1 })
    expect(await twin.tryLock('x', () => 1)).toEqual({ ran: false })
    const closing = a.close()
    held.finish()
    expect(await fleet.settle(waiting, 200)).toBe('ran')
    await fleet.settle(closing, 200)
  })
})

describe('a call', () => {
  it('is skipped by tryLock() while another process holds the lock', async () => {
    const { fleet, a, b } = await twoReplicas()
    const held = hold(a, 'x')
    await fleet.settle(held.begun, 20)
    expect(
      await fleet.settle(
        b.tryLock('x', () => 1),
        50,
      ),
    ).toEqual({ ran: false })
    held.finish()
    await fleet.pass(20)
    expect(
      await fleet.settle(
        b.tryLock('x', () => 1),
        50,
      ),
    ).toEqual({ ran: true, value: 1 })
  })

  it('that is tried in a loop lets the event loop run, although it needs no request', async () => {
    const { fleet, a } = await twoReplicas()
    await fleet.settle(hold(a, 'x').begun, 20)
    const state = { hasRun: false }
    setImmediate(() => (state.hasRun = true))
    for (let tries = 0; tries < 1000 && !state.hasRun; tries++) await a.tryLock('x', () => 1)
    expect(state.hasRun).toBe(true)
  })

  it('gives up after waitMs or at its signal, says why, and never runs its work', async () => {
    const { fleet, a, b } = await twoReplicas()
    const held = hold(a, 'x')
    await fleet.settle(held.begun, 20)
    const work = (): number => fleet.log.push('ran')
    await expect(fleet.settle(a.lock('x', work, { waitMs: 500 }), 500)).rejects.toThrow(/this process holds/)
    await expect(fleet.settle(b.lock('x', work), 3 * LEASE_MS + 20)).rejects.toMatchObject({
      code: 'TIMEOUT',
      message: expect.stringMatching(/lock "x".*another process holds/) as string,
    })
    const stop = new AbortController()
    const cancelled = b.lock('x', work, { signal: stop.signal, waitMs: Infinity })
    await fleet.pass(10 * LEASE_MS)
    stop.abort()
    await expect(cancelled).rejects.toMatchObject({ code: 'CANCELLED' })
    held.finish()
    await fleet.pass(1000)
    expect(fleet.log).toEqual([])
  })

  it('gets DEADLOCK inside the work of the same lock, but not once that work has ended', async () => {
    const { fleet, a, sleep } = await twoReplicas()
    const nested = a.lock('x', () => a.lock('y', () => a.lock('x', () => 1)))
    await expect(fleet.settle(nested, 3 * LEASE_MS + 50)).rejects.toMatchObject({ code: 'DEADLOCK' })
    const { later } = await fleet.settle(
      a.lock('x', () => ({ later: sleep(20).then(() => a.lock('x', () => 'ran')) })),
      10,
    )
    expect(await fleet.settle(later, 50)).toBe('ran')
  })

  it('that waits for its own lock without a limit is logged', async () => {
    const { fleet, a } = await twoReplicas()
    const stop = new AbortController()
    const call = a.lock('x', () => a.lock('x', () => 1, { waitMs: Infinity, signal: stop.signal }))
    await fleet.pass(3 * LEASE_MS + 50)
    expect(fleet.reported('DEADLOCK')).toEqual([{ lock: 'x' }])
    stop.abort()
    await expect(fleet.settle(call, 50)).rejects.toMatchObject({ code: 'CANCELLED' })
  })

  it('gets a free lock however short its waitMs is', async () => {
    const { fleet, a } = await twoReplicas()
    expect(
      await fleet.settle(
        a.lock('x', () => 'ran', { waitMs: 0.1 }),
        50,
      ),
    ).toBe('ran')
  })

  it('exceeds its waitMs by at most 2 s, and says whether the store is silent or it has only queued', async () => {
    const { fleet, backend, a } = await twoReplicas()
    fleet.store.faults.delayReplies(backend, 2500)
    const calls = Array.from({ length: 200 }, (_, n) =>
      a.lock(`order:${n}`, () => 1, { waitMs: n < 125 ? 200 : 100 }),
    )
    const results = await fleet.settle(Promise.allSettled(calls), 2200)
    const rejected = (why: RegExp) => ({
      reason: { code: 'BACKEND_UNAVAILABLE', message: expect.stringMatching(why) as string },
    })
    expect([results[0], results[199]]).toMatchObject([rejected(/has not answered/), rejected(/only queued/)])
  })

  it('with a timeoutMs ends although its work hangs, if the lock is lost before that time', async () => {
    const { fleet, backend, a } = await twoReplicas()
    const work = (): Promise<never> => (fleet.store.faults.disconnect(backend), new Promise(() => {}))
    await expect(fleet.settle(a.lock('x', work, { timeoutMs: 60_000 }), 3 * LEASE_MS)).rejects.toMatchObject({
      code: 'LOCK_INTERRUPTED',
      cause: { code: 'LEADERSHIP_LOST' },
      details: { hasReturned: false },
    })
  })

  it('is not skipped because of a holder that had gone before it was made', async () => {
    const { fleet, backend, a, b } = await twoReplicas()
    const held = hold(b, 'x')
    await fleet.settle(held.begun, 20)
    fleet.store.faults.delayReplies(backend, 100)
    const first = { hasEnded: false }
    void a.tryLock('x', () => 1).then(() => (first.hasEnded = true))
    // By now the first call's look at the holder has been answered, but that answer is still on its way.
    await fleet.pass(330)
    held.finish()
    await fleet.settle(held.call, 20)
    expect(first.hasEnded).toBe(false)
    expect(
      await fleet.settle(
        a.tryLock('x', () => 2),
        2000,
      ),
    ).toEqual({ ran: true, value: 2 })
  })

  it('that joins a campaign is not refused because of a holder that had gone before it was made', async () => {
    const { fleet, backend, a, b } = await twoReplicas({ onDatabase: false })
    fleet.store.faults.delayReplies(backend, 100)
    // At some of these times, the first overdue caller's look at the holder has been answered, but has not arrived.
    for (let releaseMs = 0; releaseMs < 500; releaseMs += 50) {
      const name = `x-${releaseMs}`
      const held = await fleet.settle(b.acquireLock(name), 20)
      const earlier = [a.lock(name, () => 1), a.tryLock(name, () => 1)]
      await fleet.pass(releaseMs)
      await fleet.settle(held.release())
      const late = a.lock(name, () => 'ran', { waitMs: 0 }).catch(String)
      expect(await fleet.settle(late, 2000)).not.toContain('another process')
      await Promise.all(earlier)
    }
  })

  it('whose work returns after an unnoticed deadline has its signals aborted', async () => {
    const fleet = testFleet({ onDatabase: true })
    let stalledMs = 0
    const clock: Clock = { ...fleet.clock, elapsedMs: (since) => fleet.clock.elapsedMs(since) + stalledMs }
    const shop = fleet.application('a', { backend: fleet.backend('a', clock) })
    const stall = ({ signal, leaseSignal }: Lock): AbortSignal[] => (
      (stalledMs = LEASE_MS),
      [signal, leaseSignal]
    )
    const interrupted = { code: 'LOCK_INTERRUPTED' }
    await expect(fleet.settle(shop.lock('x', stall), 100)).rejects.toMatchObject({
      details: { value: [{ reason: interrupted }, { reason: interrupted }] },
    })
    stalledMs = 0
    await fleet.settle(shop.close(), LEASE_MS)
  })

  it('that passes `timeout` is told of both limits', async () => {
    const { a } = await twoReplicas()
    await expect(a.lock('x', () => 1, { timeout: 5 } as {})).rejects.toThrow(
      /'waitMs' .* wait .* 'timeoutMs' .* work/,
    )
  })

  it('gives its work a lock that can be read through a Proxy', async () => {
    const { fleet, a } = await twoReplicas()
    const call = a.lock('x', (lock) => new Proxy(lock, {}).token === lock.token)
    expect(await fleet.settle(call, 50)).toBe(true)
  })

  it('leaves a lock that is no longer valid, and whose fence names the stored election', async () => {
    const { fleet, a } = await twoReplicas()
    const [lock] = await fleet.settle(Promise.all([a.lock('x', (each) => each), hold(a, 'x').begun]), 20)
    expect([lock.isValid(), lock.signal.aborted, lock.remainingMs()]).toEqual([false, true, 0])
    expect(() => lock.assertValid()).toThrow(expect.objectContaining({ code: 'LEADERSHIP_LOST' }))
    const fence = await fleet.settle(a.lock('z', fenceOf), 20)
    expect(fence.election).toBe(lockElectionName('shop', 'z'))
    expect(lock.electionName).toBe('shop.lock.2d711642b726b04401627ca9fbac32f5')
  })

  it.each(['Ünï/../\0\n', 'x'.repeat(100_000), '\ud800', ' '])('takes any name (%#)', async (name) => {
    const { fleet, a } = await twoReplicas()
    expect(
      await fleet.settle(
        a.lock(name, (lock) => lock.name),
        20,
      ),
    ).toBe(name)
  })

  it.each([
    ['name', ['', () => 1]],
    ['work', ['x', {}]],
    ['waitMs', ['x', () => 1, { waitMs: -1 }]],
    ['timeoutMs', ['x', () => 1, { timeoutMs: 0 }]],
    ['timeout', ['x', () => 1, { timeout: 5 }]],
  ])('refuses a bad %s', async (option, given) => {
    const { a } = await twoReplicas()
    const call = Reflect.apply(a.lock, undefined, given) as Promise<unknown>
    await expect(call).rejects.toMatchObject({ code: 'INVALID_OPTIONS', details: { option } })
  })

  it('waits for the leader of an election if it has its exact name', async () => {
    const { fleet, a } = await twoReplicas()
    const election = createElection({ name: 'import', backend: fleet.connect('c'), logger: false })
    const leadership = await fleet.settle(election.campaign(), 100)
    expect(
      (
        await fleet.settle(
          a.tryLock('import', () => 1),
          50,
        )
      ).ran,
    ).toBe(true)
    const exact = a.lock('import', tokenOf, { exactName: 'import' })
    await fleet.pass(1000)
    void leadership.resign()
    expect(await fleet.settle(exact, 50)).toBeGreaterThan(leadership.token)
  })

  it('is counted by its outcome, without the name of the lock', async () => {
    const { fleet, a } = await twoReplicas()
    const calls = [a.lock('secret', () => Promise.reject(new Error('own'))), a.tryLock('secret', () => 1)]
    await fleet.settle(Promise.allSettled(calls), 50)
    const text = await fleet.settle(a.metrics(), 50)
    for (const outcome of ['succeeded', 'failed', 'skipped'])
      expect(text).toContain(`mandate_lock_calls_total{name="shop",outcome="${outcome}"} 1\n`)
    expect(text).toContain('mandate_lock_wait_seconds_count{name="shop"} 3\n')
    expect(text).toContain('mandate_lock_hold_seconds_count{name="shop"} 2\n')
    expect(text).not.toContain('secret')
  })
})

describe('a holder that an operator asks to stop', () => {
  it('keeps the lock until its work has ended, unless the request is forced', async () => {
    const { fleet, a, b } = await twoReplicas()
    const held = hold(a, 'x')
    const lock = await fleet.settle(held.begun, 20)
    const next = b.lock('x', tokenOf, { waitMs: Infinity })
    const operator = fleet.connect('operator')
    const request = { election: lockElectionName('shop', 'x'), token: lock.token, to: null }
    await fleet.settle(operator.requestHandover!(request, {}), 5 * LEASE_MS)
    expect([lock.signal.aborted, lock.isValid()]).toEqual([true, true])
    await fleet.settle(operator.requestHandover!({ ...request, force: true }, {}), 1000)
    expect(await fleet.settle(next, 100)).toBeGreaterThan(lock.token)
    expect(lock.isValid()).toBe(false)
    expect(fleet.reported('LEADERSHIP_LOST')).toHaveLength(1)
    held.finish()
    await expect(held.call).rejects.toMatchObject({ code: 'LOCK_INTERRUPTED' })
  })
})

describe('a holder that outlasts the signal of its caller by a lease', () => {
  it('is a problem, and still keeps its lock and its result', async () => {
    const { fleet, a, b, sleep } = await twoReplicas()
    const client = new AbortController()
    const work = (): Promise<string> => (client.abort(), sleep(2 * LEASE_MS).then(() => 'paid'))
    const call = a.lock('x', work, { signal: client.signal })
    await fleet.pass(LEASE_MS + 100)
    const { problems } = await fleet.settle(
      new StoreReader(fleet.connect('operator')).read({ name: 'shop' }),
      200,
    )
    expect(problems).toHaveLength(1)
    expect(await fleet.settle(b.tryLock('x', tokenOf), 100)).toEqual({ ran: false })
    expect(await fleet.settle(call, LEASE_MS)).toBe('paid')
  })
})

describe('an operator', () => {
  it('sees the held locks of an application, the longest first, and takes one away on the dashboard', async () => {
    const { fleet, a, b } = await twoReplicas()
    const lock = await fleet.settle(hold(a, '<import>').begun, 20)
    await fleet.pass(60_000)
    for (let index = 0; index < 6; index++) hold(b, `order:${index}`)
    hold(fleet.application('c', { name: 'mail' }), 'other')
    await fleet.pass(1000)
    const reader = new StoreReader(fleet.connect('operator'))
    const [whole, named] = await fleet.settle(
      Promise.all([reader.read(), reader.read({ name: 'shop' })]),
      200,
    )
    expect([whole.locks.length, named.locks.length]).toEqual([8, 7])
    for (const findings of [whole, named]) {
      expect(findings).toMatchObject({ elections: [], problems: [] })
      expect(findings.locks[0]).toMatchObject({
        name: 'shop',
        lock: '<import>',
        holder: 'a',
        election: lock.electionName,
      })
    }
    expect(lockTexts(named.locks)[0]).toMatch(/^LOCK .*\n<import> +a .*(\n.*){4}\n7 locks held/)

    const dashboard = createDashboard({ backend: fleet.connect('page'), name: 'shop', logger: false })
    const answerTo = async (request: Request): Promise<string> =>
      (await fleet.settle(dashboard.fetch(request, { user: 'ada', may: 'operate' }), 1000)).text()
    const page = await answerTo(new Request('http://localhost/'))
    const [, query = ''] = /data-key="([^"]*)" aria-label="Take away: &#?\w+;import/.exec(page) ?? []
    const url = `http://localhost/?${query.replaceAll(/&#?\w+;/g, '&')}`
    await answerTo(new Request(url, { method: 'POST', headers: { 'x-requested-with': 'test' } }))
    expect(lock.signal.aborted).toBe(true)
    await fleet.pass(2 * LEASE_MS)
    const { problems } = await fleet.settle(reader.read({ name: 'shop' }), 200)
    expect(problems.map(({ command }) => command)).toEqual([expect.stringContaining('--force')])
  })
})

describe('at a shutdown', () => {
  it('the signal leaves locks working, and `closed` waits for those that are held', async () => {
    const fleet = testFleet({ onDatabase: true })
    const stop = new AbortController()
    const shop = fleet.application('a', { signal: stop.signal })
    const held = hold(shop, 'x')
    const lock = await fleet.settle(held.begun, 100)
    stop.abort()
    await expect(fleet.settle(shop.closed, 5 * LEASE_MS)).rejects.toThrow('still pending')
    expect([lock.signal.aborted, lock.isValid()]).toEqual([false, true])
    held.finish()
    await fleet.settle(shop.closed, 100)
    expect(
      await fleet.settle(
        shop.lock('x', () => 'late'),
        100,
      ),
    ).toBe('late')
  })

  it('close() rejects the waiters, and waits for the holders, which may still take other locks', async () => {
    const { fleet, a, sleep } = await twoReplicas()
    const holder = a.lock('x', async (lock) => {
      await new Promise((resolve) => lock.signal.addEventListener('abort', resolve))
      await sleep(3 * LEASE_MS)
      fleet.log.push(`valid: ${lock.isValid()}`, await a.lock('y', () => 'has another lock'))
    })
    holder.catch(() => undefined)
    const waiter = a.lock('x', () => 'ran')
    await fleet.pass(20)
    const closing = a.close()
    await expect(fleet.settle(waiter, 100)).rejects.toMatchObject({ code: 'CLOSED' })
    await expect(a.tryLock('z', () => 1)).rejects.toMatchObject({ code: 'CLOSED' })
    await expect(fleet.settle(closing, 2 * LEASE_MS)).rejects.toThrow('still pending')
    await fleet.settle(closing, LEASE_MS + 100)
    await expect(holder).rejects.toMatchObject({ code: 'LOCK_INTERRUPTED' })
    expect(fleet.log).toEqual(['valid: true', 'has another lock'])
    expect(fleet.reported('LEADERSHIP_LOST')).toEqual([])
  })
})
