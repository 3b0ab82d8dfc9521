/** One session of a bare candidate, from opening to end. It does what `runtime/session/` does with promises. */
import type { LossReason, Renewal } from '../../src/contract/backend.ts'
import type {
  ProtocolOptions,
  SessionCallbacks,
  SessionPhase,
  SessionProtocol,
  CandidacyListener,
} from '../../src/embedded/drivers/logless/engine.ts'
import { holderValidityMs } from '../../src/lease/deadline.ts'

/** The callbacks of a session to its application. */
export type BareLife = Omit<SessionCallbacks<never>, 'post'>

/** An open session. */
export interface BareSession {
  readonly protocol: Pick<SessionProtocol<never>, 'key' | 'candidacy' | 'close' | 'stop'>
  readonly link: { close(): void }
}

interface LifeEvents {
  opened(): void
  /** A granted election that was waiting for this can be reported. */
  supported(): void
  /** The deadline has passed, so all leaderships of the session are over. */
  lapsed(): void
  failed(reason: LossReason): void
  over(): void
}

export class Life implements BareLife {
  readonly candidacies = new Map<string, CandidacyListener>()
  phase: SessionPhase = 'opening'
  session!: BareSession
  readonly #options: ProtocolOptions
  readonly #on: LifeEvents
  #renewal: Renewal | null = null
  #isWatched = false

  constructor(options: ProtocolOptions, on: LifeEvents) {
    this.#options = options
    this.#on = on
  }

  get isSupported(): boolean {
    return this.remainingMs > 0
  }

  /** Until the deadline; 0 if it has passed. */
  get remainingMs(): number {
    if (this.phase !== 'open' || this.#renewal === null) return 0
    const { env, timing } = this.#options
    const { grantedMs, sentAt } = this.#renewal
    return Math.max(0, holderValidityMs(grantedMs, timing) - env.clock.elapsedMs(sentAt))
  }

  changePeer(): void {}

  opened(): void {
    if (this.phase !== 'opening') return
    this.phase = 'open'
    this.#on.opened()
  }

  renewed(renewal: Renewal): void {
    if (this.#renewal !== null && !this.isSupported) this.#on.lapsed()
    this.#renewal = renewal
    this.#watch()
    this.#on.supported()
  }

  /** One timer for the deadline, however often it moves. */
  #watch(): void {
    if (this.#isWatched || this.#renewal === null || this.phase !== 'open') return
    const { clock } = this.#options.env
    const leftMs = this.remainingMs
    if (leftMs <= 0) return this.#on.lapsed()
    this.#isWatched = true
    clock.setTimer(leftMs, () => {
      this.#isWatched = false
      this.#watch()
    })
  }

  fails(reason: LossReason): void {
    this.phase = 'closing'
    this.#on.failed(reason)
  }

  closed(): void {
    if (this.phase === 'closing') this.stop()
  }

  /** The application closes the session. */
  end(): void {
    if (this.phase !== 'open') return
    this.fails('resigned')
    this.session.protocol.close()
    // Without an answer, the session ends with its lease.
    const { env, leaseMs } = this.#options
    env.clock.setTimer(leaseMs, () => this.stop())
  }

  stop(): void {
    if (this.phase === 'over') return
    this.phase = 'over'
    this.session.protocol.stop()
    this.session.link.close()
    this.#on.over()
  }
}
