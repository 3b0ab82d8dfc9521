import { describe, expect, it } from 'vitest'
import type {
  BackendDriver,
  BackgroundFailure,
  CandidacyEvents,
  Renewal,
  Session,
} from '../contract/backend.ts'
import { defineBackend } from './define-backend.ts'
import { memoryCapabilities } from '../backends/memory/driver.ts'
import { seededRandom } from '../testing/seeded-random.ts'
import { manualClock } from '../testing/manual-clock.ts'

const TIMING = { leaseMs: 1000, maxClockDrift: 0.001, tickMs: 1 }

/** A promise that the test settles. */
function gate<T>() {
  let open!: (value: T) => void
  let fail!: (error: unknown) => void
  const promise = new Promise<T>((resolve, reject) => {
    open = resolve
    fail = reject
  })
  return { promise, open, fail }
}

function scene(change: Partial<BackendDriver> = {}) {
  const calls: string[] = []
  const reports: BackgroundFailure[] = []
  const entered: CandidacyEvents[] = []
  const session = (): Session => ({
    scope: 'test',
    enter: (_request, on) => {
      entered.push(on)
      return {
        leave: () => Promise.resolve('left'),
        transfer: () => Promise.resolve('refused'),
        proclaim: () => Promise.resolve('done'),
      }
    },
    observe: () => ({ close: () => undefined }),
    close: () => {
      calls.push('close session')
      return Promise.resolve()
    },
  })
  const clock = manualClock()
  const backend = defineBackend(
    () => {
      calls.push('create')
      return {
        capabilities: memoryCapabilities,
        start: () => {
          calls.push('start')
          return Promise.resolve()
        },
        open: ({ candidateId, leaseMs }) => {
          calls.push(`open ${candidateId} ${leaseMs}`)
          return Promise.resolve(session())
        },
        openObserver: () => {
          calls.push('open observer')
          return Promise.resolve({
            scope: 'test',
            observe: () => ({ close: () => undefined }),
            close: () => {
              calls.push('close observer')
              return Promise.resolve()
            },
          })
        },
        close: () => {
          calls.push('stop')
          return Promise.resolve()
        },
        ...change,
      }
    },
    {
      clock,
      random: seededRandom(1),
      timing: TIMING,
      onBackgroundFailure: (failure) => void reports.push(failure),
    },
  )
  return { backend, clock, calls, reports, entered, session }
}

const request = (election: string) => ({ election, exclusivity: 'time', priority: 0, metadata: {} }) as const
const quiet: CandidacyEvents = {
  waiting: () => undefined,
  won: () => undefined,
  renewed: () => undefined,
  ended: () => undefined,
}

describe('a defined backend', () => {
  it('starts once with its first use, and stops after the last', async () => {
    const { backend, clock, calls } = scene()
    expect(calls).toEqual(['create'])
    const [session, observer] = await Promise.all([
      backend.share({ candidateId: 'a' }, {}),
      backend.shareObserver({}),
    ])
    await observer.leave()
    expect(calls).toEqual(['create', 'start', 'open a 1000', 'open observer', 'close observer'])
    await session.leave({})
    await clock.advanceAsync(0)
    expect(calls.slice(5)).toEqual(['close session', 'stop'])
    expect(clock.pendingTimers()).toBe(0)
  })

  it('keeps its driver between calls in a row', async () => {
    const { backend, clock, calls } = scene()
    await (await backend.shareObserver({})).leave()
    const session = await backend.share({ candidateId: 'a' }, {})
    await clock.advanceAsync(0)
    await session.leave({})
    expect(calls).toEqual([
      'create',
      'start',
      'open observer',
      'close observer',
      'open a 1000',
      'close session',
    ])
    await backend.close()
    expect([calls.at(-1), clock.pendingTimers()]).toEqual(['stop', 0])
  })

  it('has stopped a peer when its last share is left, so that the port is free', async () => {
    const { backend, calls } = scene({ expectSession: () => undefined })
    await (await backend.share({ candidateId: 'a' }, {})).leave({})
    expect(calls.at(-1)).toBe('stop')
  })

  it('creates a new driver when it starts again', async () => {
    const { backend, clock, calls } = scene()
    for (let life = 1; life <= 2; life++) {
      await (await backend.share({ candidateId: 'a' }, {})).leave({})
      await clock.advanceAsync(0)
    }
    const oneLife = ['create', 'start', 'open a 1000', 'close session', 'stop']
    expect(calls).toEqual([...oneLife, ...oneLife])
  })

  it('runs until it is closed if start() was called', async () => {
    const { backend, calls } = scene()
    await Promise.all([backend.start(), backend.start()])
    await (await backend.share({ candidateId: 'a' }, {})).leave({})
    expect(calls).not.toContain('stop')
    await Promise.all([backend.close(), backend.close()])
    expect(calls.filter((call) => call === 'start' || call === 'stop')).toEqual(['start', 'stop'])
  })

  it('repeats a failed start with the next use', async () => {
    let attempts = 0
    const { backend } = scene({
      start: () => {
        attempts++
        return attempts === 1 ? Promise.reject(new Error('port in use')) : Promise.resolve()
      },
    })
    const both = [backend.share({ candidateId: 'a' }, {}), backend.start()]
    for (const each of both) await expect(each).rejects.toThrow('port in use')
    await backend.start()
    expect(attempts).toBe(2)
  })

  it('gives candidates without an id a default one, the same in all elections', () => {
    const { backend } = scene()
    expect(backend.defaultCandidateId).toMatch(/^.+-[0-9a-f]{16}$/)
    expect(scene().backend.defaultCandidateId).toBe(backend.defaultCandidateId)
  })

  it('reports an error of the failure listener as a warning', async () => {
    const warnings: string[] = []
    const heard = (warning: Error): void => void warnings.push(warning.message)
    process.on('warning', heard)
    const backend = defineBackend(() => ({ capabilities: memoryCapabilities }) as BackendDriver, {
      timing: TIMING,
      onBackgroundFailure: () => {
        throw new Error('a bug of the listener')
      },
    })
    expect(() => backend.env.report({ during: 'renewal', error: 'x' })).not.toThrow()
    await new Promise((resolve) => process.nextTick(resolve))
    process.removeListener('warning', heard)
    expect(warnings).toEqual(['onBackgroundFailure: a bug of the listener'])
  })
})

it('a request for a memo that gets no answer fails with TIMEOUT, which callers retry', async () => {
  const never = (): Promise<never> => gate<never>().promise
  const { backend, clock } = scene({ memo: { read: never, write: never } })
  const { signal } = new AbortController()
  const failure = backend.memo!.read('billing', { signal }).catch((error: unknown) => error)
  await clock.advanceAsync(5000)
  expect(await failure).toMatchObject({ code: 'TIMEOUT', details: { afterMs: 5000 } })
})

describe('sessions', () => {
  it('subscribe to the renewals of the driver once, however many listeners there are', async () => {
    const listeners: ((renewal: Renewal) => void)[] = []
    const { backend, session } = scene({
      open: () => Promise.resolve({ ...session(), onRenewed: (reported) => void listeners.push(reported) }),
    })
    const { session: shared } = await backend.share({ candidateId: 'a' }, {})
    const heard: string[] = []
    shared.onRenewed?.(({ grantedMs }) => void heard.push(`one ${grantedMs}`))
    shared.onRenewed?.(({ grantedMs }) => void heard.push(`two ${grantedMs}`))
    expect(listeners).toHaveLength(1)
    listeners[0]?.({ sentAt: backend.env.clock.holderInstant(), grantedMs: 7 })
    expect(heard).toEqual(['one 7', 'two 7'])
  })

  it('have no onRenewed if the driver has none', async () => {
    const { backend } = scene()
    expect((await backend.share({ candidateId: 'a' }, {})).session.onRenewed).toBeUndefined()
  })

  it('are shared by candidate and lease, opened once and closed with the last share', async () => {
    const { backend, calls } = scene()
    const shares = await Promise.all([
      backend.share({ candidateId: 'a' }, {}),
      backend.share({ candidateId: 'a', leaseMs: 1000 }, {}),
      backend.share({ candidateId: 'a', leaseMs: 5000 }, {}),
      backend.share({ candidateId: 'b' }, {}),
    ])
    expect(calls.slice(2)).toEqual(['open a 1000', 'open a 5000', 'open b 1000'])
    expect(shares[0].session).toBe(shares[1].session)
    await shares[0].leave({})
    await shares[0].leave({})
    expect(calls).not.toContain('close session')
    await shares[1].leave({})
    expect(calls.filter((call) => call === 'close session')).toHaveLength(1)
  })

  it('keep opening for the other callers when one gives up', async () => {
    const opened = gate<Session>()
    let aborted = false
    const { backend, session } = scene({
      open: (_request, { signal }) => {
        signal?.addEventListener('abort', () => (aborted = true))
        return opened.promise
      },
    })
    const controller = new AbortController()
    const first = backend.share({ candidateId: 'a' }, { signal: controller.signal })
    const second = backend.share({ candidateId: 'a' }, {})
    await Promise.resolve()
    controller.abort()
    await expect(first).rejects.toMatchObject({ code: 'CANCELLED' })
    expect(aborted).toBe(false)
    opened.open(session())
    expect((await second).session.scope).toBe('test')
  })

  it('are aborted when all callers have given up, and closed if they open anyway', async () => {
    const opened = gate<Session>()
    let aborted = false
    const { backend, calls, session } = scene({
      open: (_request, { signal }) => {
        signal?.addEventListener('abort', () => (aborted = true))
        return opened.promise
      },
    })
    await backend.start()
    const controller = new AbortController()
    const share = backend.share({ candidateId: 'a' }, { signal: controller.signal })
    for (let turn = 0; turn < 10; turn++) await Promise.resolve()
    controller.abort()
    await expect(share).rejects.toMatchObject({ code: 'CANCELLED' })
    expect(aborted).toBe(true)
    opened.open(session())
    await backend.close()
    expect(calls.slice(2)).toEqual(['close session', 'stop'])
  })

  it('are opened again by the next caller after a failure', async () => {
    const failures = [new Error('away')]
    const { backend, session } = scene({
      open: () => (failures.length > 0 ? Promise.reject(failures.pop() ?? 'x') : Promise.resolve(session())),
    })
    await expect(backend.share({ candidateId: 'a' }, {})).rejects.toThrow('away')
    expect((await backend.share({ candidateId: 'a' }, {})).session.scope).toBe('test')
  })

  it('are replaced for the next caller after a loss, and closed with their last share', async () => {
    const { backend, calls, entered } = scene()
    const old = await backend.share({ candidateId: 'a' }, {})
    old.session.enter(request('x'), quiet)
    entered[0]?.ended({ reason: 'session-lost' })
    const fresh = await backend.share({ candidateId: 'a' }, {})
    expect(fresh.session).not.toBe(old.session)
    expect(calls).not.toContain('close session')
    await old.leave({})
    expect(calls.filter((call) => call === 'close session')).toHaveLength(1)
    await fresh.leave({})
    expect(calls.filter((call) => call === 'close session')).toHaveLength(2)
  })

  it('open only after the previous session has ended, which would otherwise count as a duplicate', async () => {
    const closed = gate<void>()
    const opens: string[] = []
    const { backend, session } = scene({
      open: () => {
        opens.push('open')
        return Promise.resolve({ ...session(), close: () => closed.promise })
      },
    })
    const leaving = (await backend.share({ candidateId: 'a' }, {})).leave({})
    const next = backend.share({ candidateId: 'a' }, {})
    for (let turn = 0; turn < 20; turn++) await Promise.resolve()
    expect(opens).toHaveLength(1)
    closed.open()
    await leaving
    await next
    expect(opens).toHaveLength(2)
  })

  it('have one candidacy per election, and a late leave() of an old one does not end a new one', async () => {
    const { backend, entered } = scene()
    const { session } = await backend.share({ candidateId: 'a' }, {})
    const ends: unknown[] = []
    const on = { ...quiet, ended: (end: unknown) => void ends.push(end) }
    const first = session.enter(request('x'), { ...quiet })
    session.enter(request('x'), on)
    await Promise.resolve()
    expect(ends).toMatchObject([{ reason: 'refused', cause: { code: 'DUPLICATE_ID' } }])
    entered[0]?.ended({ reason: 'expired' })
    session.enter(request('x'), { ...quiet })
    await first.leave({})
    session.enter(request('x'), on)
    await Promise.resolve()
    expect(ends).toHaveLength(2)
  })

  it.each([
    ['INVALID_NAME', { election: 'a\nb' }],
    ['INVALID_OPTIONS', { exclusivity: 'neither' as never }],
    ['INVALID_OPTIONS', { priority: 0.5 }],
    ['LIMIT_EXCEEDED', { metadata: { a: 'x'.repeat(5000) } }],
  ])(
    'refuse requests beyond the capabilities with %s, before they reach the driver',
    async (code, received) => {
      const { backend, entered } = scene()
      const { session } = await backend.share({ candidateId: 'a' }, {})
      const ends: unknown[] = []
      session.enter({ ...request('x'), ...received }, { ...quiet, ended: (end) => void ends.push(end) })
      expect(ends).toEqual([])
      await Promise.resolve()
      expect(ends).toMatchObject([{ reason: 'refused', cause: { code } }])
      expect(entered).toHaveLength(0)
    },
  )
})

describe('close()', () => {
  it('ends elections first, then sessions, observer and driver', async () => {
    const { backend, calls } = scene()
    const drained = gate<void>()
    const beforeClose = () => {
      calls.push('before')
      return drained.promise
    }
    await backend.share({ candidateId: 'a' }, { beforeClose })
    await backend.shareObserver({})
    const closing = backend.close()
    for (let turn = 0; turn < 20; turn++) await Promise.resolve()
    expect(calls.at(-1)).toBe('before')
    drained.open()
    await closing
    expect(calls.slice(-3)).toEqual(['close session', 'close observer', 'stop'])
    for (const later of [
      backend.start(),
      backend.share({ candidateId: 'a' }, {}),
      backend.shareObserver({}),
    ]) {
      await expect(later).rejects.toMatchObject({ code: 'CLOSED' })
    }
  })

  it('rejects callers with CLOSED while a session opens, and closes that session', async () => {
    const opened = gate<Session>()
    const { backend, calls, session } = scene({ open: () => opened.promise })
    const share = backend.share({ candidateId: 'a' }, {})
    const refused = expect(share).rejects.toMatchObject({ code: 'CLOSED' })
    for (let turn = 0; turn < 10; turn++) await Promise.resolve()
    const closing = backend.close()
    opened.open(session())
    await closing
    await refused
    expect(calls.slice(-2)).toEqual(['close session', 'stop'])
  })

  it('settles when parts of it fail, and reports them', async () => {
    const { backend, reports, session } = scene({
      open: () => Promise.resolve({ ...session(), close: () => Promise.reject(new Error('session')) }),
      close: () => Promise.reject(new Error('driver')),
    })
    await backend.share({ candidateId: 'a' }, { beforeClose: () => Promise.reject(new Error('election')) })
    await backend.close()
    expect(new Set(reports.map((report) => report.during))).toEqual(
      new Set(['close of an election', 'close of a session', 'close of the backend']),
    )
  })
})

describe('releaseSession()', () => {
  it('exists only if the driver has it, and uses the running driver', async () => {
    expect(scene().backend.releaseSession).toBeUndefined()
    const released: string[] = []
    const { backend, calls } = scene({
      releaseSession: ({ session }) => {
        released.push(session)
        return Promise.resolve('released')
      },
    })
    expect(await backend.releaseSession?.({ session: 's1' }, {})).toBe('released')
    expect(released).toEqual(['s1'])
    expect(calls).toEqual(['create', 'start'])
  })
})
