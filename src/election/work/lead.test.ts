import { describe, expect, it } from 'vitest'
import { createElection } from '../election.ts'
import type { Leadership } from '../leadership/leadership.ts'
import { MandateError } from '../../errors.ts'
import { staleToken } from '../../fencing/guard.ts'
import { ScriptedArbiter } from '../../../test/support/scripted-arbiter.ts'
import { testCluster } from '../../testing/test-cluster.ts'

/** Settles when the signal aborts. */
function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve()
    else signal.addEventListener('abort', () => resolve(), { once: true })
  })
}

function scripted() {
  const arbiter = new ScriptedArbiter()
  const warnings: string[] = []
  const logger = { info: () => undefined, warn: (line: string) => void warnings.push(line) }
  const election = createElection({ name: 'billing', backend: arbiter.backend, logger })
  const { clock } = arbiter
  /** Lets the newest candidacy win. */
  const win = async (token: bigint) => {
    await clock.advanceAsync(0)
    arbiter.candidacy.win(token)
    await clock.advanceAsync(0)
  }
  return { arbiter, election, clock, win, warnings }
}

describe('lead()', () => {
  it('resolves with the value of the work after the release', async () => {
    const { arbiter, election, win } = scripted()
    const seen: string[] = []
    const result = election.lead((leadership) => {
      seen.push(`work ${leadership.token}, valid ${leadership.isValid()}`)
      return Promise.resolve('done')
    })
    await arbiter.clock.advanceAsync(0)
    arbiter.candidacy.leaves = () => {
      seen.push('released')
      return Promise.resolve('left')
    }
    await win(5n)
    expect(await result).toBe('done')
    expect(seen).toEqual(['work 5, valid true', 'released'])
  })

  it('aborts the work on a loss, waits for it, and leads again with a new token', async () => {
    const { arbiter, election, clock, win } = scripted()
    const seen: string[] = []
    const result = election.lead(async ({ signal, token }) => {
      seen.push(`work ${token}`)
      if (token === 2n) return 'second'
      await aborted(signal)
      seen.push('stopping')
      await new Promise<void>((resolve) => clock.setTimer(300, resolve))
      seen.push('stopped')
      return 'first'
    })
    await win(1n)
    arbiter.candidacy.on.ended({ reason: 'superseded' })
    await clock.advanceAsync(299)
    expect(arbiter.candidacies).toHaveLength(1)
    await clock.advanceAsync(1)
    expect(arbiter.candidacies).toHaveLength(2)
    await win(2n)
    expect(await result).toBe('second')
    expect(seen).toEqual(['work 1', 'stopping', 'stopped', 'work 2'])
  })

  it('ignores the value of aborted work', async () => {
    const { arbiter, election, win } = scripted()
    const result = election.lead(async ({ signal, token }) => {
      if (token === 1n) await aborted(signal)
      return token
    })
    await win(1n)
    arbiter.candidacy.on.ended({ reason: 'expired' })
    await win(2n)
    expect(await result).toBe(2n)
  })

  it('ignores the value of work that blocked the event loop past the deadline (n8n-docs#1885)', async () => {
    const { arbiter, election, clock, win } = scripted()
    let finish = (): void => undefined
    const result = election.lead(async ({ token }) => {
      if (token === 1n) await new Promise<void>((resolve) => (finish = resolve))
      return token
    })
    await win(1n)
    clock.stall(5000)
    finish()
    await win(2n)
    expect(await result).toBe(2n)
    expect(String(arbiter.reports[0]?.error)).toContain('the event loop was blocked')
  })

  it.each([
    ['names a blocked event loop, also if the work goes on afterwards', 'stall', true],
    ['does not blame the event loop for a lease that was not renewed', 'advance', false],
  ] as const)('%s', async (_, passTime, isBlamed) => {
    const { arbiter, election, clock, win } = scripted()
    const result = election.lead(async ({ token, signal }) => (token === 1n ? aborted(signal) : token))
    await win(1n)
    clock[passTime](5000)
    await win(2n)
    await result
    expect(arbiter.reports.some(({ error }) => String(error).includes('was blocked'))).toBe(isBlamed)
  })

  it.each([
    ['does not blame the event loop if the work sees the end of the lease before the timer does', 5, false],
    ['names a blocked event loop, also if the work ends with the lease', 700, true],
  ] as const)('%s', async (_, blockedMs, isBlamed) => {
    const { arbiter, election, clock, win } = scripted()
    let finish = (): void => undefined
    let leftMs = 0
    const result = election.lead(async (leadership) => {
      leftMs = leadership.remainingMs()
      if (leadership.token === 1n) await new Promise<void>((resolve) => (finish = resolve))
      return leadership.token
    })
    await win(1n)
    clock.advance(leftMs - blockedMs)
    clock.stall(blockedMs + 1)
    finish()
    await win(2n)
    expect(await result).toBe(2n)
    expect(arbiter.reports.some(({ error }) => String(error).includes('was blocked'))).toBe(isBlamed)
  })

  it('passes work that blocks past its lease to onError, which can stop it', async () => {
    const { arbiter, election, clock } = scripted()
    const result = election.lead(() => clock.stall(5000), { onError: () => 'stop' })
    await clock.advanceAsync(0)
    arbiter.candidacy.win(1n)
    await expect(result).rejects.toMatchObject({ code: 'LEADERSHIP_LOST', details: { reason: 'expired' } })
    expect(election.state).toMatchObject({ type: 'failing', reason: 'work' })
  })

  it.each<[string, (leadership: Leadership, step: Promise<void>) => Promise<unknown>]>([
    ['waits for its signal', ({ signal }) => aborted(signal)],
    ['waits for `lost`', ({ lost }) => lost],
    ['checks isValid()', (leadership, step) => step.then(() => leadership.isValid())],
    ['checks remainingMs()', (leadership, step) => step.then(() => leadership.remainingMs())],
    [
      'is refused by a guard',
      (_, step) =>
        step.then(() => Promise.reject(staleToken({ election: 'billing', scope: 's', token: 1n }))),
    ],
    ['never ends', () => new Promise(() => undefined)],
  ])('campaigns again after a pause without asking onError, if the work %s', async (_, work) => {
    const { election, clock, win } = scripted()
    const step = Promise.withResolvers<void>()
    const result = election.lead(
      async (leadership) => (leadership.token === 1n ? work(leadership, step.promise) : 'led again'),
      { onError: () => 'stop', drainMs: 10 },
    )
    await win(1n)
    clock.stall(5000)
    step.resolve()
    await clock.advanceAsync(20)
    expect(election.state.type).toBe('waiting')
    await win(2n)
    expect(await result).toBe('led again')
  })

  it.each([
    ['never looks at its leadership', false, 1],
    ['ends before its signal aborts', true, 0],
  ])('asks onError after a stall about work that %s', async (_, readsSignal, lastStepMs) => {
    const { arbiter, election, clock } = scripted()
    const result = election.lead(
      async (leadership) => {
        if (readsSignal) leadership.signal.throwIfAborted()
        clock.stall(5000)
        if (lastStepMs > 0) await new Promise<void>((resolve) => clock.setTimer(lastStepMs, resolve))
      },
      { onError: () => 'stop' },
    )
    const outcome = result.catch((error: unknown) => error)
    await clock.advanceAsync(0)
    arbiter.candidacy.win(1n)
    await new Promise((resolve) => setImmediate(resolve))
    await clock.advanceAsync(10)
    expect(await outcome).toMatchObject({ code: 'LEADERSHIP_LOST' })
  })

  it('keeps working through a step of the wall clock, unless the step uses up the lease', async () => {
    const { election, clock, win } = scripted()
    void election.lead(({ lost }) => lost)
    await win(1n)
    const leadership = election.leadership!
    const beforeMs = leadership.remainingMs()
    clock.stepWall(200)
    expect(leadership.remainingMs()).toBeCloseTo(beforeMs - 200)
    clock.stepWall(800)
    expect(leadership.isValid()).toBe(false)
    await clock.advanceAsync(1)
    expect(await leadership.lost).toBe('suspended')
  })

  it('does not start the work if the leadership has ended before that', async () => {
    const enteredAfter = new Set<number>()
    const enteredDead: number[] = []
    for (let turns = 0; turns < 30; turns++) {
      const { arbiter, election, clock } = scripted()
      const result = election.lead((leadership) => {
        if (!leadership.isValid()) enteredDead.push(turns)
        if (leadership.token === 1n) enteredAfter.add(turns)
        return leadership.token === 1n ? aborted(leadership.signal) : undefined
      })
      await clock.advanceAsync(0)
      const { candidacy } = arbiter
      candidacy.win(1n)
      for (let turn = 0; turn < turns; turn++) await Promise.resolve()
      candidacy.on.ended({ reason: 'superseded' })
      while (arbiter.candidacies.length < 2) await clock.advanceAsync(10)
      arbiter.candidacy.win(2n)
      await clock.advanceAsync(0)
      await result
    }
    expect(enteredDead).toEqual([])
    expect(enteredAfter.has(0)).toBe(false)
    expect(enteredAfter.has(29)).toBe(true)
  })

  it('reports and retries failures while the arbiter is unreachable', async () => {
    const { arbiter, election, clock, win } = scripted()
    const away = new MandateError('BACKEND_UNAVAILABLE', 'away', {})
    arbiter.failures.push(away, away, away)
    const result = election.lead(() => 'done')
    await clock.advanceAsync(10_000)
    expect(arbiter.reports).toHaveLength(3)
    await win(1n)
    expect(await result).toBe('done')
  })

  it('campaigns within 4 s after a long outage', async () => {
    const { arbiter, election, clock, win } = scripted()
    const away = new MandateError('BACKEND_UNAVAILABLE', 'away', {})
    arbiter.failures.push(...Array.from({ length: 10 }, () => away))
    const result = election.lead(() => 'done')
    await clock.advanceAsync(10 * 4000)
    expect(arbiter.failures).toEqual([])
    await win(1n)
    expect(await result).toBe('done')
  })

  it('rejects when the candidate is refused', async () => {
    const { arbiter, election, clock } = scripted()
    const result = election.lead(() => 'never')
    const refused = expect(result).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    await clock.advanceAsync(0)
    arbiter.candidacy.on.ended({
      reason: 'refused',
      cause: new MandateError('DUPLICATE_ID', 'twice', { id: 'me' }),
    })
    await refused
  })
})

describe('work that throws', () => {
  it('runs again after the release, and after a random delay that doubles from 1 s to 30 s', async () => {
    const { arbiter, election, clock } = scripted()
    const controller = new AbortController()
    const failedAtMs: number[] = []
    const result = election.lead(
      () => {
        failedAtMs.push(clock.trueMs())
        throw new Error('boom')
      },
      { signal: controller.signal },
    )
    for (let attempt = 1; attempt <= 8; attempt++) {
      while (arbiter.candidacies.length < attempt) await clock.advanceAsync(10)
      arbiter.candidacy.win(BigInt(attempt))
      await clock.advanceAsync(0)
      expect(arbiter.candidacy.calls).toEqual(['leave'])
    }
    controller.abort()
    expect(await result).toBeUndefined()
    const pauses = failedAtMs.slice(1).map((at, index) => at - (failedAtMs[index] ?? 0))
    const full = [1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]
    for (const [index, ms] of pauses.entries()) {
      expect(ms).toBeGreaterThanOrEqual((full[index] ?? 0) / 2)
      expect(ms).toBeLessThanOrEqual((full[index] ?? 0) + 10)
    }
    expect(new Set(pauses).size).toBeGreaterThan(5)
  })

  it('ends lead() with its error if onError returns stop, and counts the attempts in a row', async () => {
    const { arbiter, election, clock, win } = scripted()
    const asked: string[] = []
    const errors = ['a', 'b', 'c'].map((message) => new Error(message))
    const result = election.lead(
      () => {
        throw errors.shift() ?? new Error('too often')
      },
      {
        onError: (error, attempt) => {
          asked.push(`${String(error)} ${attempt}, released ${arbiter.candidacy.calls.length === 1}`)
          return attempt === 3 ? 'stop' : 'retry'
        },
      },
    )
    const rejected = expect(result).rejects.toThrow('c')
    for (const token of [1n, 2n, 3n]) {
      await win(token)
      await clock.advanceAsync(4000)
    }
    await rejected
    expect(asked).toEqual([
      'Error: a 1, released true',
      'Error: b 2, released true',
      'Error: c 3, released true',
    ])
    expect(clock.pendingTimers()).toBe(0)
  })

  it('ends lead() if onError resolves with stop', async () => {
    const { election, win } = scripted()
    const work = (): never => {
      throw new Error('a')
    }
    const result = election.lead(work, { onError: () => Promise.resolve('stop') })
    const rejected = expect(result).rejects.toThrow('a')
    await win(1n)
    await rejected
  })

  it('logs advice if onError returns a string that is not a verdict', async () => {
    const { election, clock, win, warnings } = scripted()
    const result = election.lead(({ token }) => (token === 2n ? 'done' : Promise.reject(new Error('a'))), {
      onError: () => 'STOP' as 'stop',
    })
    await win(1n)
    await clock.advanceAsync(1000)
    await win(2n)
    expect(await result).toBe('done')
    expect(warnings).toEqual([expect.stringContaining('STOP')])
  })

  it('after a loss does not call onError; errors other than the abort are reported', async () => {
    for (const quiet of [true, false]) {
      const { arbiter, election, win } = scripted()
      const result = election.lead(
        async ({ signal, token }) => {
          if (token === 2n) return 'again'
          await aborted(signal)
          throw quiet ? signal.reason : new TypeError('a bug')
        },
        { onError: () => 'stop' },
      )
      await win(1n)
      arbiter.candidacy.on.ended({ reason: 'expired' })
      await win(2n)
      expect(await result).toBe('again')
      expect(arbiter.reports).toHaveLength(quiet ? 0 : 1)
    }
  })
})

describe('what lead() reports', () => {
  it.each([
    ['a timer', 1, setTimeout(() => undefined, 0)],
    ['a cron task', 1, { start: () => undefined, stop: () => undefined }],
    ['a list of promises', 1, [new Promise(() => undefined)]],
    ['a generator', 1, (function* () {})()],
    ['an async generator', 1, (async function* () {})()],
    ['an Observable', 1, { '@@observable': () => undefined }],
    ['an RxJS Subscription', 1, { unsubscribe: () => undefined }],
    ['a BullMQ Worker', 1, { run: (): void => undefined, pause: (): void => undefined }],
    ['a stream', 0, { pipe: (): void => undefined, pause: (): void => undefined }],
    ['nothing', 0, undefined],
    ['a result', 0, 'done'],
  ])('no failure for work that returns %s, and %i lines of advice', async (_, lines, value) => {
    const { arbiter, election, win, warnings } = scripted()
    const result = election.lead((): unknown => value)
    await win(1n)
    await result
    expect(warnings).toHaveLength(lines)
    expect(arbiter.reports).toEqual([])
  })

  it('advice, once, to a standby that reads election.leader, but not to a leader', async () => {
    const { arbiter, election, clock, win, warnings } = scripted()
    expect(election.leader).toBeUndefined()
    void election.lead(({ lost }) => lost)
    await win(1n)
    expect(election.leader?.id).toBe(election.candidateId)
    expect(warnings).toEqual([])
    arbiter.candidacy.on.ended({ reason: 'superseded' })
    await clock.advanceAsync(0)
    expect([election.leader, election.leader]).toEqual([undefined, undefined])
    expect(warnings.filter((line) => line.includes('start() or current()'))).toHaveLength(1)
  })

  it('no such advice to work that reads election.leader while it stops', async () => {
    const { election, clock, win, warnings } = scripted()
    const stop = new AbortController()
    const leading = election.lead(({ lost }) => lost.then(() => election.leader), { signal: stop.signal })
    await win(1n)
    stop.abort()
    await clock.advanceAsync(10)
    await leading
    expect(warnings).toEqual([])
  })

  it('no such advice under start()', async () => {
    const { election, clock, warnings } = scripted()
    void election.start()
    await clock.advanceAsync(0)
    expect(election.leader).toBeUndefined()
    expect(warnings).toEqual([])
  })

  it('an error of the work once, if there is no onError', async () => {
    const { arbiter, election, clock, win } = scripted()
    const stop = new AbortController()
    const result = election.lead(() => Promise.reject(new Error('boom')), { signal: stop.signal })
    for (const token of [1n, 2n]) {
      await win(token)
      await clock.advanceAsync(4000)
    }
    expect(arbiter.reports.map(({ error }) => String(error))).toEqual(['Error: boom'])
    stop.abort()
    await clock.advanceAsync(10)
    await result
  })

  it('each thrown object with another message', async () => {
    const { arbiter, election, clock, win } = scripted()
    const stop = new AbortController()
    const result = election.lead(({ token }) => Promise.reject({ message: `m${token}` }), {
      signal: stop.signal,
    })
    for (const token of [1n, 2n]) {
      await win(token)
      await clock.advanceAsync(4000)
    }
    expect(arbiter.reports.map(({ error }) => error)).toEqual([{ message: 'm1' }, { message: 'm2' }])
    stop.abort()
    await clock.advanceAsync(10)
    await result
  })

  it('the same error again, if the work ran for a minute in between', async () => {
    const cluster = testCluster()
    const process = cluster.process('a')
    const election = process.election('billing')
    const stop = new AbortController()
    const failAfter = (ms: number): Promise<never> =>
      new Promise((_, reject) => cluster.clock.setTimer(ms, () => reject(new Error('boom'))))
    const result = election.lead(() => failAfter(100_000), { signal: stop.signal })
    await cluster.advance(250_000)
    expect(process.failures).toMatchObject([{ fromCallback: true }, { fromCallback: true }])
    stop.abort()
    await cluster.run(result)
  })
})

describe('the end of lead()', () => {
  it('by its signal: the lease is renewed until the work has stopped, and the result is undefined', async () => {
    const cluster = testCluster()
    const [a, b] = [cluster.process('a').election('billing'), cluster.process('b').election('billing')]
    const controller = new AbortController()
    const seen: string[] = []
    const first = a.lead(
      async ({ signal }) => {
        await aborted(signal)
        seen.push('a drains')
        // The work takes three leases. Only renewals keep b out.
        await new Promise<void>((resolve) => cluster.clock.setTimer(3000, resolve))
        seen.push(`a is done at ${cluster.clock.trueMs()}`)
        return 'ignored'
      },
      { signal: controller.signal, drainMs: 5000 },
    )
    await cluster.advance(100)
    const second = b.lead(() => {
      seen.push(`b works at ${cluster.clock.trueMs()}`)
      return 'b'
    })
    await cluster.advance(900)
    controller.abort()
    expect(await cluster.run(first)).toBeUndefined()
    expect(await cluster.run(second)).toBe('b')
    expect(seen).toEqual(['a drains', 'a is done at 4000', 'b works at 4000'])
  })

  it('with work that ignores its signal: releases after drainMs, and reports the delay (Cilium#42920)', async () => {
    const cluster = testCluster()
    const controller = new AbortController()
    const process = cluster.process('a')
    const result = process
      .election('billing')
      .lead(() => new Promise<never>(() => undefined), { signal: controller.signal, drainMs: 700 })
    await cluster.advance(100)
    controller.abort()
    await cluster.advance(699)
    expect(process.failures).toEqual([])
    expect(await cluster.run(result, 20)).toBeUndefined()
    expect(process.failures).toMatchObject([{ error: { code: 'TIMEOUT', details: { afterMs: 700 } } }])
    const next = await cluster.run(cluster.process('b').election('billing').campaign(), 20)
    expect(next.isValid()).toBe(true)
  })

  it('with work that fails after drainMs: reports its error, too', async () => {
    const cluster = testCluster()
    const controller = new AbortController()
    const process = cluster.process('a')
    const work = () =>
      new Promise((_, reject) => process.clock.setTimer(2000, () => reject(new Error('late'))))
    const result = process.election('billing').lead(work, { signal: controller.signal, drainMs: 700 })
    await cluster.advance(100)
    controller.abort()
    await cluster.advance(3000)
    await result
    expect(process.failures).toMatchObject([{ error: { code: 'TIMEOUT' } }, { error: { message: 'late' } }])
  })

  it('before it led: resolves with undefined, and leaves the election', async () => {
    const { arbiter, election, clock } = scripted()
    const controller = new AbortController()
    const result = election.lead(() => 'never', { signal: controller.signal })
    await clock.advanceAsync(0)
    controller.abort()
    expect(await result).toBeUndefined()
    expect(arbiter.candidacy.calls).toEqual(['leave'])
    expect(await election.lead(() => 'never', { signal: controller.signal })).toBeUndefined()
  })

  it('by close(): is the same as by its signal', async () => {
    const { arbiter, election, win } = scripted()
    let entered: Leadership | undefined
    const result = election.lead(async (leadership) => {
      entered = leadership
      await aborted(leadership.signal)
    })
    await win(1n)
    await election.close()
    expect(await result).toBeUndefined()
    expect(await entered?.lost).toBe('resigned')
    expect(arbiter.sessions).toEqual(['open', 'close'])
  })

  it('is not caused by resign() in the work, after which lead() campaigns again', async () => {
    const { arbiter, election, clock, win } = scripted()
    const seen: string[] = []
    const result = election.lead(async (leadership) => {
      if (leadership.token === 2n) return 'second'
      await leadership.resign()
      seen.push(`resigned, released ${arbiter.candidacy.calls.length > 0}`)
      return 'first'
    })
    await win(1n)
    expect(seen).toEqual(['resigned, released false'])
    expect(arbiter.candidacy.calls).toEqual(['leave'])
    await clock.advanceAsync(1000)
    await win(2n)
    expect(await result).toBe('second')
  })

  it('by transfer() inside the work: the successor starts after the work has settled', async () => {
    const cluster = testCluster()
    const [a, b] = [cluster.process('a').election('billing'), cluster.process('b').election('billing')]
    const seen: string[] = []
    const controller = new AbortController()
    let answer: string | undefined
    const first = a.lead(
      async (leadership) => {
        await new Promise<void>((resolve) => cluster.clock.setTimer(100, resolve))
        answer = await leadership.transfer('b')
        await new Promise<void>((resolve) => cluster.clock.setTimer(500, resolve))
        seen.push(`a settles at ${cluster.clock.trueMs()}`)
      },
      { signal: controller.signal },
    )
    await cluster.advance(50)
    const second = b.lead(() => void seen.push(`b works at ${cluster.clock.trueMs()}`))
    await cluster.advance(1000)
    controller.abort()
    await cluster.run(Promise.all([first, second]))
    expect(answer).toBe('unknown')
    expect(seen).toEqual(['a settles at 600', 'b works at 600'])
  })
})

describe('options of lead()', () => {
  it('are checked before anything is opened', async () => {
    const { arbiter, election } = scripted()
    const bad = [
      [undefined, {}],
      [() => 1, { drainMs: -1 }],
      [() => 1, { drainMs: Number.NaN }],
      [() => 1, { drainMs: Number.POSITIVE_INFINITY }],
      // In JavaScript null would count as 0, so the election would be released while the work is still running.
      [() => 1, { drainMs: null }],
      [() => 1, { drainMs: '5000' }],
      [() => 1, { drainMS: 5 }],
    ] as const
    for (const [work, options] of bad) {
      await expect(election.lead(work as never, options as never)).rejects.toMatchObject({
        code: 'INVALID_OPTIONS',
      })
    }
    expect(arbiter.sessions).toEqual([])
  })
})

describe('crash and partition', () => {
  it('a disconnected leader stops before the next one starts, and campaigns again after a reconnect', async () => {
    const cluster = testCluster()
    const { backend } = cluster.process('a')
    const a = createElection({ name: 'billing', backend })
    const b = cluster.process('b').election('billing')
    const seen: string[] = []
    let working = 0
    const work = (id: string) => async (leadership: Leadership) => {
      working++
      seen.push(`${id} works, ${working} at work`)
      await aborted(leadership.signal)
      working--
    }
    const controller = new AbortController()
    const leads = [
      a.lead(work('a'), { signal: controller.signal }),
      b.lead(work('b'), { signal: controller.signal }),
    ]
    await cluster.advance(2000)
    cluster.space.disconnect(backend)
    await cluster.advance(4000)
    cluster.space.reconnect(backend)
    await cluster.advance(8000)
    expect(seen).toEqual(['a works, 1 at work', 'b works, 1 at work'])
    cluster.space.revoke('billing')
    await cluster.advance(3000)
    expect(seen.slice(2)).toEqual(['a works, 1 at work'])
    controller.abort()
    await cluster.run(Promise.all(leads))
  })
})

it('reports once that sessions keep ending before a win', async () => {
  const { arbiter, election, clock } = scripted()
  void election.lead(() => 'done')
  for (let count = 0; count < 8; count++) {
    await clock.advanceAsync(6000)
    arbiter.candidacy.on.ended({ reason: 'session-lost' })
  }
  expect(arbiter.reports.map(({ error }) => String(error))).toEqual([
    expect.stringContaining('choose a longer lease'),
  ])
})
