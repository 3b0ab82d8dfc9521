import { describe, expect, it } from 'vitest'
import { MandateError } from '../../errors.ts'
import { timingPresets } from '../../lease/timing.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { sessionOver } from '../../../test/support/driver-session.ts'
import type { OperatorRequest } from '../../contract/backend.ts'
import { deferred, type Deferred } from '../../waiting/deferred.ts'
import type { ManagedSession } from './managed-session.ts'
import type { SessionDriver, SessionEvents } from './store-driver.ts'

const LEASE_MS = 1_000
const noAnswer = new MandateError('BACKEND_UNAVAILABLE', 'no answer', {})
const forbidden = (): Promise<never> =>
  Promise.reject(new MandateError('FORBIDDEN', 'no right to delete', { reason: 'no right to delete' }))

/** A session on a store whose replies the test supplies. `story` lists what happened, in order. */
class Store {
  readonly clock = manualClock()
  readonly story: string[] = []
  readonly session: ManagedSession
  /** The newest call of each kind. */
  acquiring: Deferred<bigint> = deferred()
  releasing: Deferred<'released'> = deferred()
  renewing: Deferred<number | undefined> = deferred()
  waiting: Deferred<boolean> = deferred()
  #events!: SessionEvents

  constructor(replaced: Partial<SessionDriver> = {}) {
    const driver: SessionDriver = {
      scope: 'store',
      grantedMs: LEASE_MS,
      acquire: ({ election }) => {
        this.story.push(`acquire ${election}`)
        return (this.acquiring = deferred()).promise
      },
      release: ({ election }) => {
        this.story.push(`release ${election}`)
        return (this.releasing = deferred()).promise
      },
      renew: () => (this.renewing = deferred()).promise,
      isWaiting: (_, candidate) => {
        this.story.push(`is ${candidate} waiting?`)
        return (this.waiting = deferred()).promise
      },
      close: () => Promise.resolve(void this.story.push('close')),
      ...replaced,
    }
    const report = ({ during }: { readonly during: string }): void => void this.story.push(`report ${during}`)
    const env = { clock: this.clock, random: seededRandom(1), report }
    const store = { observe: () => ({ close: () => undefined }) }
    const timing = { ...timingPresets.default, leaseMs: LEASE_MS }
    this.session = sessionOver({ store, env, timing }, (events) => {
      this.#events = events
      return driver
    }).session
  }

  enter(election = 'e'): ReturnType<ManagedSession['enter']> {
    return this.session.enter(
      { election, exclusivity: 'time', priority: 0, metadata: {} },
      {
        waiting: () => undefined,
        won: ({ token }) => void this.story.push(`won ${election} ${token}`),
        renewed: () => undefined,
        ended: ({ reason }) => void this.story.push(`ended ${election} ${reason}`),
        handoverRequested: ({ to }) => void this.story.push(`hand over to ${to}`),
      },
    )
  }

  async win(token: bigint, election = 'e'): Promise<ReturnType<ManagedSession['enter']>> {
    const candidacy = this.enter(election)
    await this.pass(0)
    this.acquiring.resolve(token)
    await this.pass(0)
    return candidacy
  }

  /** An operator asks the leader with this token to hand over. */
  async requestHandover(
    token: bigint,
    to: string | null,
  ): Promise<{ answer: ReturnType<SessionEvents['handoverRequested']> }> {
    const request: OperatorRequest = { election: 'e', token, to }
    const answer = this.#events.handoverRequested(request)
    await this.pass(0)
    return { answer }
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms)
  }
}

describe('a managed candidacy', () => {
  it('releases a win that arrives after the candidate has left', async () => {
    const store = new Store()
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    await store.pass(0)
    expect(store.story).toEqual(['acquire e'])
    store.acquiring.resolve(1n)
    await store.pass(0)
    store.releasing.resolve('released')
    expect(await left).toBe('left')
    expect(store.story).toEqual(['acquire e', 'release e'])
  })

  it('does not wait for the win of a store whose release cancels it', async () => {
    const store = new Store({ releaseCancels: true })
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'release e'])
    store.releasing.resolve('released')
    expect(await left).toBe('left')
    store.acquiring.resolve(1n)
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'release e'])
  })

  it('enters an election again only after the release is complete', async () => {
    const store = new Store()
    void (await store.win(1n)).leave({})
    store.enter()
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'won e 1', 'release e'])
    store.releasing.resolve('released')
    await store.pass(0)
    expect(store.story.at(-1)).toBe('acquire e')
  })

  it('reports a win only after a renewal has proven the lease', async () => {
    const store = new Store()
    store.enter()
    await store.pass(LEASE_MS)
    store.acquiring.resolve(1n)
    await store.pass(1)
    expect(store.story).not.toContain('won e 1')
    store.renewing.resolve(LEASE_MS)
    await store.pass(1)
    expect(store.story).toContain('won e 1')
  })

  it('ends once if its session is lost', async () => {
    const store = new Store()
    const candidacy = await store.win(1n)
    await store.pass(LEASE_MS / 2)
    store.renewing.resolve(undefined)
    await store.pass(0)
    expect(await candidacy.leave({})).toBe('was-not-holder')
    await store.session.close({})
    expect(store.story.filter((event) => event.startsWith('ended'))).toEqual(['ended e revoked'])
  })

  it('ends once if its session closes before the store is asked', async () => {
    const store = new Store()
    store.enter()
    await store.session.close({})
    expect(store.story).toEqual(['ended e resigned', 'close'])
  })

  it('retries a release that failed', async () => {
    const store = new Store()
    void (await store.win(1n)).leave({})
    await store.pass(0)
    store.releasing.reject(noAnswer)
    await store.pass(200)
    expect(store.story.slice(2)).toEqual(['release e', `report release of election 'e'`, 'release e'])
  })

  it('retries a campaign that failed, and ends if the store refuses it', async () => {
    const store = new Store()
    store.enter()
    await store.pass(0)
    store.acquiring.reject(noAnswer)
    await store.pass(200)
    store.acquiring.reject(new MandateError('INVALID_NAME', 'no such name', { name: 'e', reason: 'x' }))
    await store.pass(5_000)
    const expected = ['acquire e', `report campaign for 'e'`, 'acquire e', 'ended e refused']
    expect(store.story.slice(0, 4)).toEqual(expected)
  })

  it('resolves a leave within a lease, even if the store does not answer', async () => {
    const store = new Store()
    const answers: string[] = []
    void (await store.win(1n)).leave({}).then((answer) => answers.push(answer))
    await store.pass(LEASE_MS + 1)
    expect(answers).toEqual(['unknown'])
  })
})

describe('a managed session', () => {
  it('ends if it is forbidden to release an election, so that another candidate can lead it', async () => {
    const store = new Store({ release: forbidden })
    const candidacy = await store.win(1n)
    await store.win(2n, 'other')
    expect(await candidacy.leave({})).toBe('unknown')
    // The work of the other election may still drain.
    await store.pass(LEASE_MS)
    expect(store.story).not.toContain('close')
    await store.pass(10 * LEASE_MS)
    expect(store.story.slice(4)).toEqual([
      `report release of election 'e'`,
      'ended other session-lost',
      'close',
    ])
    store.enter('late')
    await store.pass(0)
    expect(store.story.at(-1)).toBe('ended late session-lost')
  })

  it('gives the leader of another election its lease to stop, even after two forbidden releases', async () => {
    const store = new Store({ release: forbidden })
    const leaving = [await store.win(1n), await store.win(2n, 'second')]
    await store.win(3n, 'other')
    await Promise.all(leaving.map((candidacy) => candidacy.leave({})))
    await store.pass(LEASE_MS)
    expect(store.story).not.toContain('close')
    await store.pass(LEASE_MS)
    expect(store.story).toContain('close')
  })

  it('goes on after a forbidden release where each election has its own lease', async () => {
    const store = new Store({ release: forbidden, grantedMs: undefined })
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    store.acquiring.resolve(1n)
    expect(await left).toBe('unknown')
    expect(store.session.ended).toBeUndefined()
  })

  it('ignores the answer to a renewal that arrives after the answer to a later one', async () => {
    const store = new Store()
    let renewals = 0
    store.session.onRenewed?.(() => (renewals += 1))
    await store.pass(LEASE_MS / 3 + 1)
    const early = store.renewing
    await store.pass(LEASE_MS / 3 + 1)
    store.renewing.resolve(LEASE_MS)
    await store.pass(0)
    early.resolve(LEASE_MS)
    await store.pass(0)
    expect(renewals).toBe(1)
  })
})

describe("an operator's handover request", () => {
  it('has no effect on a later leadership', async () => {
    const store = new Store()
    await store.win(7n)
    expect(await (await store.requestHandover(5n, null)).answer).toBeUndefined()
    expect(store.story).toEqual(['acquire e', 'won e 7'])
  })

  it('is refused if the successor is not waiting', async () => {
    const store = new Store()
    await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'x')
    store.waiting.resolve(false)
    expect(await answer).toBe('no-such-candidate')
  })

  it('refuses duplicates of a refused request, but not a later request', async () => {
    const store = new Store()
    await store.win(7n)
    const copies = [await store.requestHandover(7n, 'b'), await store.requestHandover(7n, 'b')]
    store.waiting.resolve(false)
    await store.pass(0)
    const later = await store.requestHandover(7n, 'b')
    store.waiting.resolve(true)
    for (const { answer } of copies) expect(await answer).toBe('no-such-candidate')
    expect(await later.answer).toBe('told')
  })

  it('stays refused when two operators name different targets', async () => {
    const store = new Store()
    await store.win(7n)
    await store.requestHandover(7n, 'b')
    await store.requestHandover(7n, 'c')
    const copy = await store.requestHandover(7n, 'b')
    for (const waits of [false, false, true]) {
      store.waiting.resolve(waits)
      await store.pass(0)
    }
    expect(await copy.answer).toBe('no-such-candidate')
  })

  it('has no effect if the leader resigns meanwhile', async () => {
    const store = new Store()
    const candidacy = await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'b')
    void candidacy.leave({})
    store.waiting.resolve(true)
    expect(await answer).toBeUndefined()
    expect(store.story.slice(2)).toEqual(['is b waiting?', 'release e'])
  })

  it('does not disturb a transfer to another candidate', async () => {
    const store = new Store()
    const candidacy = await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'b')
    const transferred = candidacy.transfer('c', {})
    await store.pass(0)
    store.waiting.resolve(false)
    await store.pass(0)
    store.waiting.resolve(true)
    await store.pass(0)
    // The successor may lead as soon as the store releases the election, so the leader stops first.
    expect(store.story.slice(2)).toEqual([
      'is b waiting?',
      'is c waiting?',
      'ended e transferred',
      'release e',
    ])
    store.releasing.resolve('released')
    expect(await answer).toBe('no-such-candidate')
    expect(await transferred).toBe('done')
  })
})
