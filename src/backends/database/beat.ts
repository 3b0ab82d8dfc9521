/**
 * The *beat* renews a session more often than its lease requires, for one of two reasons. A server without an identity
 * does not reveal a failover, so every session renews so often that a failover shows as a gap (`SessionCanary.beatMs`).
 * And without notifications, a leader has to poll its mailbox for operators' requests, which a standby need not do.
 *
 * On a server without an identity, a new session has to wait a lease. So the session of locks is kept for a while after
 * its last use, *unreferenced*, which means that it does not keep the process alive.
 */
import type { Clock, Timer } from '../../seams/clock.ts'
import { unreferencedClock } from '../../system/clock.ts'
import { POLL_MAX_MS, type DatabaseContext } from './context.ts'
import type { SessionCanary } from './session-canary.ts'

/** How long after its last lock an unreferenced session is kept. It is the time that Kubernetes gives a process to stop. */
const UNREFERENCED_MS = 30_000

interface BeatingSession {
  readonly canary: SessionCanary
  isStandby(): boolean
  /** Has to call `schedule` when it has its answer. */
  renew(): Promise<unknown>
}

export class Beat {
  readonly #context: DatabaseContext
  readonly #session: BeatingSession
  #timer: Timer | undefined
  /** Set once the session is kept unreferenced. `giveUp` has a function of each application that keeps it. */
  #unreferenced: { readonly clock: Clock; readonly giveUp: Set<() => void>; sinceMs: number } | undefined
  #isOver = false

  constructor(context: DatabaseContext, session: BeatingSession) {
    this.#context = context
    this.#session = session
  }

  schedule(fromMs = this.#context.env.clock.monotonicMs()): void {
    const { env, notifier } = this.#context
    const { beatMs } = this.#session.canary
    this.cancel()
    if (this.#isOver || (beatMs === Infinity && notifier.isReceiving)) return
    const delayMs = fromMs + Math.min(beatMs, POLL_MAX_MS) - env.clock.monotonicMs()
    this.#timer = (this.#unreferenced?.clock ?? env.clock).setTimer(Math.max(0, delayMs), () => {
      if (beatMs === Infinity && this.#session.isStandby()) this.schedule()
      else void this.#beat()
    })
  }

  cancel(): void {
    this.#timer?.cancel()
  }

  stop(): void {
    this.#isOver = true
    this.cancel()
  }

  keepUnreferenced(unref: () => void, giveUp: () => void): void {
    const { clock } = this.#context.env
    if (this.#unreferenced === undefined) {
      this.#unreferenced = { clock: unreferencedClock(clock), giveUp: new Set(), sinceMs: 0 }
      unref()
      this.schedule(-Infinity)
    }
    this.#unreferenced.giveUp.add(giveUp)
    this.#unreferenced.sinceMs = clock.monotonicMs()
  }

  /** After a failed beat, an unreferenced session has to wait a lease like a new one, so it is not worth keeping. */
  async #beat(): Promise<void> {
    const [{ status }] = await Promise.allSettled([this.#session.renew()])
    if (this.#unreferenced === undefined) return
    const { clock, sinceMs, giveUp } = this.#unreferenced
    if (status === 'rejected' || clock.monotonicMs() - sinceMs > UNREFERENCED_MS)
      for (const each of giveUp) each()
  }
}
