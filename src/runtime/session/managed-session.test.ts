import { describe, expect, it } from 'vitest'
import { createElection } from '../../election/election.ts'
import type { Leadership } from '../../election/leadership/leadership.ts'
import { MandateError } from '../../errors.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { sessionOver } from '../../../test/support/driver-session.ts'
import type { BackendCapabilities, BackgroundFailure, CandidacyEvents } from '../../contract/backend.ts'
import { memory, memorySpace } from '../../backends/memory.ts'
import { defineStore } from '../define-store.ts'
import type { Claim, SessionDriver, SessionEvents, StoreDriver } from './store-driver.ts'
import type { FailureKind } from '../../errors/kinds.ts'

const capabilities: BackendCapabilities = {
  guarantee: 'linearizable',
  exclusivity: ['time'],
  tokenSource: 'a number',
  order: 'race',
  transfer: 'directed',
  proclaim: true,
  earlyLoss: [],
  limits: { minLeaseMs: 100, nameBytes: 250, metadataBytes: 1024, nestedNames: true },
}
const timing = { leaseMs: 1000, maxClockDrift: 0.001, tickMs: 1 }
const candidate = { id: 'me' }
const forbidden = (): Promise<never> =>
  Promise.reject(new MandateError('FORBIDDEN', 'no right to delete', { reason: 'no right to delete' }))

/** A session of a store that grants everything at once. */
function sessionWith(replaced: Partial<SessionDriver> = {}): SessionDriver {
  return {
    scope: 'store',
    grantedMs: timing.leaseMs,
    acquire: () => Promise.resolve(1n),
    release: () => Promise.resolve('released'),
    renew: () => Promise.resolve(timing.leaseMs),
    close: () => Promise.resolve(),
    ...replaced,
  }
}

function stage(open: (on: SessionEvents) => SessionDriver, replaced: Partial<StoreDriver> = {}) {
  const clock = manualClock()
  const reports: string[] = []
  const store: StoreDriver = {
    capabilities,
    scope: () => Promise.resolve('store'),
    open: (_, on) => Promise.resolve().then(() => open(on)),
    observe: () => ({ close: () => undefined }),
    ...replaced,
  }
  const options = { clock, timing, random: seededRandom(1) }
  const onBackgroundFailure = ({ during, error }: BackgroundFailure): void =>
    void reports.push(`${during}: ${String(error)}`)
  const backend = defineStore(() => store, { ...options, onBackgroundFailure })
  /** Wins an election immediately, and returns the leadership. */
  const lead = async (name: string): Promise<Leadership> => {
    const campaign = createElection({ name, backend, candidate }).campaign()
    await clock.advanceAsync(0)
    return campaign
  }
  /** Calls `lead()`, and returns the times at which its work began. */
  const work = (name: string): number[] => {
    const begins: number[] = []
    void createElection({ name, backend, candidate }).lead(({ signal }) => {
      begins.push(clock.trueMs())
      return new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()))
    })
    return begins
  }
  return { backend, clock, lead, work, reports }
}

/** One session over a driver, without a backend around it. */
function alone(replaced: Partial<SessionDriver>) {
  const clock = manualClock()
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const store = { observe: () => ({ close: () => undefined }) }
  const { session } = sessionOver({ store, env, timing }, () => sessionWith(replaced))
  const heard: string[] = []
  const on: CandidacyEvents = {
    waiting: () => undefined,
    won: ({ token }) => void heard.push(`won ${token}`),
    renewed: () => undefined,
    ended: ({ reason }) => void heard.push(`ended ${reason}`),
  }
  const enter = (election: string): void => {
    session.enter({ election, exclusivity: 'time', priority: 0, metadata: {} }, on)
  }
  return { clock, session, heard, enter }
}

const unavailable = (message: string, kind: FailureKind): Error =>
  new MandateError('BACKEND_UNAVAILABLE', message, {}, { kind })

it.each([
  ['acquire', 'invalid-certificate'],
  ['renew', 'invalid-certificate'],
  ['renew', 'read-only'],
] as const)('%s reports an outage once, and then the %s failure that follows it', async (call, lasting) => {
  const outage = [unavailable('reset', 'unreachable'), unavailable('refused', 'unreachable')]
  const fail = (): Promise<never> => Promise.reject(outage.shift() ?? unavailable(lasting, lasting))
  const { clock, work, reports } = stage(() => sessionWith({ [call]: fail }))
  work('e')
  await clock.advanceAsync(10_000)
  expect(reports.slice(0, 2)).toEqual([expect.stringContaining('reset'), expect.stringContaining(lasting)])
})

it('a campaign reports an outage once, and then the refusal that follows it', async () => {
  const outage = [unavailable('reset', 'unreachable'), unavailable('refused', 'unreachable')]
  const acquire = (): Promise<never> =>
    Promise.reject(outage.shift() ?? unavailable('it only reads', 'read-only'))
  const { clock, work, reports } = stage(() => sessionWith({ acquire }))
  work('e')
  await clock.advanceAsync(10_000)
  expect(reports).toEqual([expect.stringContaining('reset'), expect.stringContaining('it only reads')])
})

it('a standby reports the same failure again after an hour without failures', async () => {
  let fail!: (error: Error) => void
  const acquire = (): Promise<never> => new Promise((_, reject) => (fail = reject))
  const { clock, work, reports } = stage(() => sessionWith({ acquire }))
  work('e')
  const counts = []
  for (const soundMs of [5000, 5000, 3_600_000, 5000]) {
    await clock.advanceAsync(soundMs)
    fail(new Error('the disk is full'))
    await clock.advanceAsync(1)
    counts.push(reports.length)
  }
  expect(counts).toEqual([1, 1, 2, 2])
})

describe('the next session', () => {
  it('opens immediately after the store has ended the previous one, and work resumes', async () => {
    let events!: SessionEvents
    const { clock, work } = stage((on) => {
      events = on
      return sessionWith()
    })
    const begins = work('e')
    await clock.advanceAsync(100)
    events.ended()
    await clock.advanceAsync(1000)
    expect(begins).toEqual([0, 100])
  })

  it('opens if the store ended the previous one while that was opening', async () => {
    let opened = 0
    const { backend, clock, work } = stage((on) => {
      opened += 1
      if (opened === 1) on.ended('session-lost')
      return sessionWith()
    })
    // An election that is waiting to campaign keeps its share of the session meanwhile.
    await Promise.all([backend.share({ candidateId: 'me', leaseMs: 1000 }, {}), clock.advanceAsync(0)])
    const begins = work('e')
    await clock.advanceAsync(1000)
    expect([opened, begins.length]).toEqual([2, 1])
  })

  it('waits until the store has closed a session that could not release an election', async () => {
    const open = new Set<number>()
    let last = 0
    const { clock, lead, work } = stage(() => {
      if (open.size > 0) throw new MandateError('DUPLICATE_ID', 'connected already', candidate)
      const session = ++last
      open.add(session)
      const close = (): Promise<void> =>
        new Promise((resolve) => {
          clock.setTimer(500, () => {
            open.delete(session)
            resolve()
          })
        })
      return sessionWith({ release: forbidden, close })
    })
    const leadership = await lead('one')
    const begins = work('two')
    await clock.advanceAsync(10)
    void leadership.resign()
    await clock.advanceAsync(5000)
    expect(begins.length).toBe(2)
  })
})

describe('a release that the store forbids', () => {
  it.each([
    ['resigns', (leadership: Leadership) => leadership.resign()],
    ['hands over', (leadership: Leadership) => leadership.transfer('other')],
  ])('is reported once when the leader %s, although the session cannot be closed either', async (_, end) => {
    const isWaiting = (): Promise<boolean> => Promise.resolve(true)
    const { clock, lead, reports } = stage(() =>
      sessionWith({ release: forbidden, close: forbidden, isWaiting }),
    )
    void end(await lead('e'))
    await clock.advanceAsync(10_000)
    expect(reports).toEqual([expect.stringMatching(/^release of election 'e': .*no right to delete/)])
  })
})

describe('closing', () => {
  it('closes all sessions before the driver, including one that was given up', async () => {
    const story: string[] = []
    const { backend, clock, lead } = stage(
      () =>
        sessionWith({
          release: forbidden,
          close: () =>
            new Promise((resolve) => {
              clock.setTimer(200, () => resolve(void story.push('session')))
            }),
        }),
      { close: () => Promise.resolve(void story.push('driver')) },
    )
    void (await lead('e')).resign()
    await clock.advanceAsync(10)
    const closing = backend.close()
    await clock.advanceAsync(1000)
    await closing
    expect(story).toEqual(['session', 'driver'])
  })

  it('ends a candidacy that begins while the session closes', async () => {
    const { clock, session, heard, enter } = alone({ releasesFirst: true })
    enter('first')
    await clock.advanceAsync(0)
    const closing = session.close({})
    enter('late')
    await clock.advanceAsync(5000)
    await closing
    expect(heard).toEqual(['won 1', 'ended resigned', 'ended session-lost'])
  })

  it('releases the election although a metadata update has no answer', async () => {
    let released = 0
    const { clock, lead } = stage(() =>
      sessionWith({
        updateMetadata: () => new Promise(() => undefined),
        release: () => Promise.resolve((released++, 'released')),
      }),
    )
    const leadership = await lead('e')
    const answer = leadership.proclaim({ a: '1' })
    await clock.advanceAsync(4000)
    expect(await answer).toBe('unknown')
    void leadership.resign()
    await clock.advanceAsync(4000)
    expect(released).toBe(1)
  })
})

it('refuses a second candidacy in the same election, which would share the lease of the first', async () => {
  const { clock, session, heard, enter } = alone({})
  session.setEntryRules({ capabilities, candidateId: 'me' })
  enter('e')
  enter('e')
  await clock.advanceAsync(0)
  expect(heard.toSorted()).toEqual(['ended refused', 'won 1'])
})

it('gives a token the scope of its election, if the store has one for each', async () => {
  const { lead } = stage(() => sessionWith(), { scopeOf: (election) => `store/${election}` })
  expect((await lead('e')).tokenScope).toBe('store/e')
})

it('lets a candidate observe an election through its session, until that closes', async () => {
  const heard: string[] = []
  const observe: StoreDriver['observe'] = (_, on) => (on.vacant(), { close: () => void heard.push('closed') })
  const { backend } = stage(() => sessionWith(), { observe })
  const { session } = await backend.share({ candidateId: 'me', leaseMs: 1000 }, {})
  session.observe('e', {
    vacant: () => void heard.push('vacant'),
    led: () => undefined,
    unknown: () => undefined,
  })
  await backend.close()
  expect(heard).toEqual(['vacant', 'closed'])
})

it('an error that a driver throws refuses the candidacy, like a rejection', async () => {
  const { clock, heard, enter } = alone({
    acquire: () => {
      throw new MandateError('INVALID_NAME', 'no such name', { name: 'e', reason: 'no such name' })
    },
  })
  enter('e')
  await clock.advanceAsync(100)
  expect(heard).toEqual(['ended refused'])
})

it('after a loss before the win is reported, the driver finishes its call before the next one', async () => {
  const calls: string[] = []
  let claim!: Claim
  const { clock, enter } = alone({
    openingRenews: false,
    renew: () => new Promise(() => undefined),
    acquire: (given) => {
      claim = given
      calls.push('acquire')
      return Promise.resolve(1n)
    },
  })
  enter('e')
  await clock.advanceAsync(0)
  claim.lost('superseded')
  calls.push('the old entry is gone')
  await clock.advanceAsync(0)
  expect(calls).toEqual(['acquire', 'the old entry is gone', 'acquire'])
})

it('a leader may resign while an operator asks it to hand over', async () => {
  const clock = manualClock()
  const space = memorySpace({ clock, random: seededRandom(1) })
  const [a, b, operator] = ['a', 'b', 'operator'].map((candidateId) => memory({ space, candidateId }))
  const first = createElection({ name: 'e', backend: a! }).campaign()
  await clock.advanceAsync(10)
  const leadership = await first
  const next = createElection({ name: 'e', backend: b! }).campaign()
  await clock.advanceAsync(10)
  space.delayReplies(a!, 20)
  const asked = operator!.requestHandover?.({ election: 'e', token: leadership.token, to: 'b' }, {})
  // The leader has received the request, and asks whether b waits.
  await clock.advanceAsync(30)
  void leadership.resign()
  await clock.advanceAsync(500)
  expect((await next).isValid()).toBe(true)
  expect(await asked).toBe('ended')
})

it('accepts a plain value or a foreign promise from a JavaScript driver', async () => {
  const thenable = { then: (resolve: (token: bigint) => void) => resolve(7n) }
  for (const acquired of [7n, thenable]) {
    const { lead } = stage(() => sessionWith({ acquire: () => acquired as never }))
    expect((await lead('billing')).token).toBe(7n)
  }
})

it('a session that was opened late is renewed in time for the lease, which counts from the request', async () => {
  const { clock, work } = stage(() => sessionWith(), {
    open: () => new Promise((resolve) => void clock.setTimer(700, () => resolve(sessionWith()))),
  })
  const begins = work('billing')
  await clock.advanceAsync(5000)
  expect(begins).toHaveLength(1)
})

describe('a driver with unconventional return values', () => {
  it.each([false, null, 0, true])('does not win with %s from acquire', async (answer) => {
    const { backend, clock } = stage(() => sessionWith({ acquire: () => Promise.resolve(answer as never) }))
    const campaign = createElection({ name: 'job', backend, candidate }).campaign().catch(String)
    await clock.advanceAsync(0)
    expect(await campaign).toContain(`acquire() of the driver resolved with ${answer}`)
  })

  it.each([false, null, 0, -2])('loses its leadership with %j from renew', async (answer) => {
    const { lead, clock } = stage(() => sessionWith({ renew: () => Promise.resolve(answer as never) }))
    const leadership = await lead('job')
    await clock.advanceAsync(350)
    expect(await leadership.lost).toBe('revoked')
  })

  it.each([true, {}])(
    'gets an error for %j from renew, which is not retried in a tight loop',
    async (answer) => {
      let calls = 0
      const renew = () => Promise.resolve((calls++, answer) as never)
      const { lead, clock, reports } = stage(() => sessionWith({ renew }))
      await lead('job')
      await clock.advanceAsync(900)
      expect(reports).toEqual([expect.stringContaining('renew() of the driver resolved with')])
      expect(calls).toBeLessThan(20)
    },
  )
})

it('gives up a grant that no renewal confirms in time, and says why', async () => {
  let closed = 0
  const renew = (): Promise<number> => new Promise((resolve) => clock.setTimer(1100, () => resolve(1000)))
  const { clock, work, reports } = stage(() =>
    sessionWith({ openingRenews: false, renew, close: async () => void closed++ }),
  )
  const begins = work('job')
  await clock.advanceAsync(5000)
  expect([begins, closed]).toEqual([[], 1])
  expect(reports).toEqual([expect.stringContaining('use a longer lease')])
})
