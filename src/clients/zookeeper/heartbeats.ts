/** The heartbeats of one session. Their answers prove that the ensemble has renewed it (`session-renewal-proof.ts`). */
import type { Operation } from './operations.ts'
import { SessionRenewalProof, beatTiming } from './session-renewal-proof.ts'
import type { BeatTiming } from './session-renewal-proof.ts'
import type { Now, SessionMachineOptions } from './session-types.ts'

/** The limit on unanswered heartbeats. No more are sent until the server catches up. */
const IN_FLIGHT_MAX = 32

/**
 * Every third heartbeat is a write. A proof takes three heartbeats anyway, so it seldom has to wait for one.
 */
const COMMIT_EVERY = 3

const sync: Operation = { op: 'sync', path: '/' }

export class Heartbeats {
  readonly #options: Pick<SessionMachineOptions, 'provenBy' | 'serverTickMs'>
  readonly #renewed: (sentAt: Now) => void
  #timing: BeatTiming
  #proof: SessionRenewalProof<Now>
  #isProving = false
  #inFlight = 0
  /** The heartbeats sent since the connection opened, or since `prove` last changed the mode. */
  #count = 0
  #provenMs = -Infinity
  /** Set after a reconnect, until the new server has proven that its leader has a majority. */
  #rejoinedAt: Now | undefined

  /** `renewed` is called with the latest instant at which the session is proven to have been renewed. */
  constructor(
    options: Pick<SessionMachineOptions, 'provenBy' | 'serverTickMs' | 'timeoutMs'>,
    renewed: (sentAt: Now) => void,
  ) {
    this.#options = options
    this.#renewed = renewed
    this.#timing = beatTiming(options.timeoutMs, options.serverTickMs)
    this.#proof = new SessionRenewalProof(this.#timing.pingGapMs)
  }

  get timing(): BeatTiming {
    return this.#timing
  }

  /** Turns proving on or off, and returns whether that changed anything. */
  prove(isProving: boolean): boolean {
    if (this.#isProving === isProving) return false
    this.#isProving = isProving
    this.#count = 0
    return true
  }

  /**
   * Call this when a server has accepted the session, which was requested at `sentAt`. Returns true if a
   * heartbeat must follow at once.
   *
   * Accepting a session makes the ZooKeeper leader restart its timeout (`Leader.REVALIDATE`). For a new
   * session that proves a renewal, because a majority has written it. An existing session is confirmed by the
   * leader alone, which may have been deposed. It counts once a write on this connection has committed, even if
   * proving begins only later.
   */
  connected(sentAt: Now, timeoutMs: number, isNew: boolean): boolean {
    this.#timing = beatTiming(timeoutMs, this.#options.serverTickMs)
    this.#proof = new SessionRenewalProof(this.#timing.pingGapMs)
    this.#count = 0
    if (isNew || this.#options.provenBy === undefined) this.#proven(sentAt)
    else this.#rejoinedAt = sentAt
    return this.#isProving && this.#rejoinedAt !== undefined
  }

  disconnected(): void {
    this.#inFlight = 0
    this.#rejoinedAt = undefined
    this.#proof.reset()
  }

  /** Returns the next heartbeat to send, or undefined if too many are unanswered. */
  next(now: Now): Operation | undefined {
    if (this.#inFlight >= IN_FLIGHT_MAX) return undefined
    const { provenBy } = this.#options
    const commits = provenBy !== undefined && this.#isProving && this.#count % COMMIT_EVERY === 0
    this.#count += 1
    this.#inFlight += 1
    this.#proof.sent(now, now.ms, commits || provenBy === undefined)
    return commits ? commit(provenBy) : sync
  }

  /**
   * Records the reply to a heartbeat. `isGood` is false if the request as a whole failed, as with
   * THROTTLEDOP, which one server decides alone. A failed check inside a write is still good, because a
   * majority decided it.
   */
  answered(operation: Operation, isGood: boolean, now: Now): void {
    this.#inFlight -= 1
    const proven = this.#proof.acknowledged(now.ms, isGood)
    if (proven !== undefined) this.#proven(proven)
    if (this.#rejoinedAt === undefined || operation.op !== 'multi' || !isGood) return
    this.#proven(this.#rejoinedAt)
    this.#rejoinedAt = undefined
  }

  #proven(sentAt: Now): void {
    if (sentAt.ms <= this.#provenMs) return
    this.#provenMs = sentAt.ms
    this.#renewed(sentAt)
  }
}

/**
 * Returns a transaction that changes nothing. ZooKeeper still assigns it a zxid and commits it on a majority.
 */
function commit(path: string): Operation {
  return { op: 'multi', operations: [{ op: 'check', path, version: -1 }] }
}
