import type {
  Backend,
  BackendCapabilities,
  BackendDriver,
  BackgroundFailure,
  Cancellable,
  Candidacy,
  CandidacyEvents,
  CandidacyRequest,
  Metadata,
  ObserveEvents,
  Renewal,
  Session,
} from '../../src/contract/backend.ts'
import { defineBackend } from '../../src/runtime/define-backend.ts'
import { memoryCapabilities } from '../../src/backends/memory/driver.ts'
import { advanceUntil, manualClock } from '../../src/testing/manual-clock.ts'
import type { ManualClock } from '../../src/testing/manual-clock.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'

/** Advances `clock` until `promise` settles, and settles as it does. */
export async function settle<T>(clock: ManualClock, promise: PromiseLike<T>, withinMs = 30_000): Promise<T> {
  let isSettled = false
  const settled = (): void => void (isSettled = true)
  promise.then(settled, settled)
  if (await advanceUntil(clock, () => isSettled, withinMs)) return promise
  throw new Error(`not settled within ${withinMs} ms`)
}

/** A candidacy whose events the test sends. */
export class ScriptedCandidacy implements Candidacy {
  readonly request: CandidacyRequest
  readonly on: CandidacyEvents
  readonly calls: string[] = []
  /** The signals that `transfer()` and `proclaim()` were given. */
  readonly signals: (AbortSignal | undefined)[] = []
  hasReported = false
  /** The answer of `leave()`. A test may replace it. */
  leaves: () => Promise<'left' | 'was-not-holder' | 'unknown'> = () => Promise.resolve('left')
  transfers: () => Promise<'done' | 'refused' | 'unknown'> = () => Promise.resolve('refused')
  readonly #clock: ManualClock

  constructor(request: CandidacyRequest, on: CandidacyEvents, clock: ManualClock) {
    this.request = request
    this.on = on
    this.#clock = clock
  }

  win(token: bigint, renewal: Renewal = this.renewal()): void {
    this.on.won({ token, renewal })
  }

  /** A renewal that is sent now. */
  renewal(grantedMs = 1000): Renewal {
    return { sentAt: this.#clock.holderInstant(), grantedMs }
  }

  leave(): Promise<'left' | 'was-not-holder' | 'unknown'> {
    this.calls.push('leave')
    return this.leaves()
  }

  transfer(to: string, { signal }: Cancellable): Promise<'done' | 'refused' | 'unknown'> {
    this.signals.push(signal)
    this.calls.push(`transfer ${to}`)
    return this.transfers()
  }

  proclaim(metadata: Metadata, { signal }: Cancellable): Promise<'done' | 'was-not-holder' | 'unknown'> {
    this.signals.push(signal)
    this.calls.push(`proclaim ${JSON.stringify(metadata)}`)
    return Promise.resolve('done')
  }
}

/** A backend whose events the test sends. */
export class ScriptedArbiter {
  readonly clock: ManualClock = manualClock()
  readonly reports: BackgroundFailure[] = []
  readonly candidacies: ScriptedCandidacy[] = []
  readonly observers: ObserveEvents[] = []
  readonly sessions: string[] = []
  readonly backend: Backend
  /** Errors of the next attempts to open a session or an observer. */
  readonly failures: unknown[] = []
  /** Renews the whole session, if it was created with `tellsTogether`. */
  renewAll: ((renewal: Renewal) => void) | undefined
  /** The exit hook of the next sessions. */
  releaseAtExit: (() => void) | undefined
  readonly #tellsTogether: boolean

  constructor(capabilities: Partial<BackendCapabilities> = {}, o: { readonly tellsTogether?: boolean } = {}) {
    this.#tellsTogether = o.tellsTogether ?? false
    this.backend = defineBackend(() => this.#driver({ ...memoryCapabilities, ...capabilities }), {
      clock: this.clock,
      random: seededRandom(1),
      onBackgroundFailure: (failure) => void this.reports.push(failure),
      timing: { leaseMs: 1000, maxClockDrift: 0.001, tickMs: 1 },
      defaultCandidateId: 'me',
    })
  }

  /** The newest candidacy. */
  get candidacy(): ScriptedCandidacy {
    const newest = this.candidacies.at(-1)
    if (newest === undefined) throw new Error('there is no candidacy')
    return newest
  }

  #driver(capabilities: BackendCapabilities): BackendDriver {
    return {
      capabilities,
      open: () =>
        this.failures.length > 0 ? Promise.reject(this.failures.shift()) : Promise.resolve(this.#session()),
      openObserver: () =>
        this.failures.length > 0
          ? Promise.reject(this.failures.shift())
          : Promise.resolve({
              scope: 'scripted',
              observe: (_election, on) => this.#observe(on),
              close: () => Promise.resolve(),
            }),
    }
  }

  #session(): Session {
    this.sessions.push('open')
    return {
      scope: 'scripted',
      releaseAtExit: this.releaseAtExit,
      enter: (request, on) => {
        const candidacy = new ScriptedCandidacy(request, on, this.clock)
        this.candidacies.push(candidacy)
        return candidacy
      },
      observe: (_election, on) => this.#observe(on),
      close: () => {
        this.sessions.push('close')
        return Promise.resolve()
      },
      ...(this.#tellsTogether ? { onRenewed: (reported) => void (this.renewAll = reported) } : {}),
    }
  }

  #observe(on: ObserveEvents): { close(): void } {
    this.observers.push(on)
    return { close: () => void this.observers.splice(this.observers.indexOf(on), 1) }
  }
}
