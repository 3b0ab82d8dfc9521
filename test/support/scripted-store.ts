/** A managed session on a store whose replies the test supplies. */
import type { BackgroundFailure, Candidacy, CandidacyEvents, Renewal } from '../../src/contract/backend.ts'
import { MandateError } from '../../src/errors.ts'
import { timingPresets } from '../../src/lease/timing.ts'
import type { ManagedSession } from '../../src/runtime/session/managed-session.ts'
import type { Claim, SessionDriver, SessionEvents } from '../../src/runtime/session/store-driver.ts'
import { manualClock } from '../../src/testing/manual-clock.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'
import { sessionOver } from './driver-session.ts'

export const LEASE_MS = 1_000
export const noAnswer = new MandateError('BACKEND_UNAVAILABLE', 'no answer', {})
export const forbidden = (): Promise<never> =>
  Promise.reject(new MandateError('FORBIDDEN', 'no right to delete', { reason: 'no right to delete' }))

/** Members that replace the default ones. Undefined removes an optional one. */
type Replaced<T> = { readonly [Name in keyof T]?: T[Name] | undefined }

export class ScriptedStore {
  readonly clock = manualClock()
  /** What has happened, in order. */
  readonly story: string[] = []
  readonly reports: BackgroundFailure[] = []
  readonly session: ManagedSession
  /** The newest call of each kind. */
  acquiring: PromiseWithResolvers<bigint> = Promise.withResolvers()
  releasing: PromiseWithResolvers<'released' | 'absent'> = Promise.withResolvers()
  renewing: PromiseWithResolvers<number | undefined> = Promise.withResolvers()
  waiting: PromiseWithResolvers<boolean> = Promise.withResolvers()
  /** The claim of the newest `acquire`. */
  claim!: Claim
  events!: SessionEvents

  constructor(replaced: Replaced<SessionDriver> = {}) {
    const driver: SessionDriver = {
      scope: 'store',
      grantedMs: LEASE_MS,
      acquire: (claim) => {
        this.claim = claim
        this.story.push(`acquire ${claim.election}`)
        return (this.acquiring = Promise.withResolvers()).promise
      },
      release: ({ election }, { successor }) => {
        this.story.push(
          successor === undefined ? `release ${election}` : `release ${election} to ${successor}`,
        )
        return (this.releasing = Promise.withResolvers()).promise
      },
      renew: () => (this.renewing = Promise.withResolvers()).promise,
      isWaiting: (_, candidate) => {
        this.story.push(`is ${candidate} waiting?`)
        return (this.waiting = Promise.withResolvers()).promise
      },
      close: () => Promise.resolve(void this.story.push('close')),
    }
    const report = (failure: BackgroundFailure): void => {
      this.reports.push(failure)
      this.story.push(`report ${failure.during}`)
    }
    const env = { clock: this.clock, random: seededRandom(1), report }
    const store = { observe: () => ({ close: () => undefined }) }
    const timing = { ...timingPresets.default, leaseMs: LEASE_MS }
    this.session = sessionOver({ store, env, timing }, (events) => {
      this.events = events
      return Object.assign(driver, replaced)
    }).session
  }

  enter(election = 'e', on: Replaced<CandidacyEvents> = {}): Candidacy {
    const events: CandidacyEvents = {
      waiting: () => void this.story.push(`waiting ${election}`),
      won: ({ token }) => void this.story.push(`won ${election} ${token}`),
      renewed: () => undefined,
      ended: ({ reason }) => void this.story.push(`ended ${election} ${reason}`),
      handoverRequested: ({ to }) => void this.story.push(`hand over to ${to}`),
    }
    const request = { election, exclusivity: 'time', priority: 0, metadata: {} } as const
    return this.session.enter(request, Object.assign(events, on))
  }

  /** Enters the election, and lets the store grant it. */
  async win(token: bigint, election = 'e', on: Replaced<CandidacyEvents> = {}): Promise<Candidacy> {
    const candidacy = this.enter(election, on)
    await this.pass(0)
    this.acquiring.resolve(token)
    await this.pass(0)
    return candidacy
  }

  /** A renewal that is sent now. */
  renewal(): Renewal {
    return { sentAt: this.clock.holderInstant(), grantedMs: LEASE_MS }
  }

  /** An operator asks the leader with this token to hand over. */
  async requestHandover(
    token: bigint,
    to: string | null,
  ): Promise<{ answer: ReturnType<SessionEvents['handoverRequested']> }> {
    const answer = this.events.handoverRequested({ election: 'e', token, to })
    await this.pass(0)
    return { answer }
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms)
  }
}
