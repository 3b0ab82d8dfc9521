/**
 * Releases the sessions of dead processes on this machine, as they would have done themselves on exit. Both sides need
 * `releaseOnExit`, and a session leaves a note only while all of its users have that option.
 */
import type { BackendDriver, Guarantee, Session } from '../../contract/backend.ts'
import type { Clock, Timer } from '../../seams/clock.ts'
import type { DeadNeighbour, Neighbours, NoteSlot } from '../../seams/neighbours.ts'
import { orUndefined } from '../../system/or-undefined.ts'
import { orAborted } from '../../waiting/abort.ts'
import { requestWithin } from '../../waiting/within.ts'

/** A campaign waits at most this long for a release, after which the lease applies. */
const RELEASE_MS = 3000

export interface DeadSessionsOptions {
  readonly neighbours: Neighbours
  readonly driver: Pick<BackendDriver<Guarantee>, 'openObserver' | 'releaseSession'>
  readonly clock: Clock
  readonly candidateId: string
  readonly leaseMs: number
}

/**
 * Releases dead sessions with this candidate id. It runs before the new session opens, because a store refuses a
 * duplicate id, so it has to learn the scope through an observer. It never rejects.
 */
export async function releasePredecessors(
  options: DeadSessionsOptions,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { neighbours, driver, clock, candidateId } = options
  const dead = (await neighbours.findDead()).filter(({ note }) => note.candidateId === candidateId)
  if (dead.length === 0) return
  const readScope = async (limited: AbortSignal): Promise<string> => {
    const observer = await driver.openObserver({ signal: limited })
    await observer.close()
    return observer.scope
  }
  const scope = await requestWithin(clock, { timeoutMs: RELEASE_MS, signal }, readScope).catch(
    () => undefined,
  )
  if (scope !== undefined) await Promise.all(dead.map((each) => release(options, each, scope, signal)))
}

async function release(
  { driver, clock }: DeadSessionsOptions,
  { note, forget }: DeadNeighbour,
  scope: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  // A ticket from another store could match a live session in this one.
  if (note.scope !== scope) return
  const send = async (limited: AbortSignal): Promise<unknown> =>
    driver.releaseSession?.(note.ticket, { signal: limited })
  await requestWithin(clock, { timeoutMs: RELEASE_MS, signal }, send).then(forget, () => undefined)
}

/** Maintains the note of one open session, and releases the sessions of dead neighbours in the same store. */
export class DeadSessions {
  readonly #options: DeadSessionsOptions
  readonly #session: Pick<Session, 'scope' | 'ticket'>
  readonly #closed = new AbortController()
  /** The number of shares with `releaseOnExit`, and without it. */
  readonly #shares = { released: 0, kept: 0 }
  #slot: NoteSlot | undefined
  #rewrite: Timer | undefined
  #isOutdated = false
  #unwatch: (() => void) | undefined
  #firstCheck: Promise<unknown> | undefined

  constructor(options: DeadSessionsOptions, session: Pick<Session, 'scope' | 'ticket'>) {
    this.#options = options
    this.#session = session
  }

  /** Counts a share that joins (1) or leaves (-1). A share must join before its election campaigns. */
  count(releaseOnExit: boolean, change: 1 | -1): void {
    this.#shares[releaseOnExit ? 'released' : 'kept'] += change
    if (this.#shares.kept > 0 || this.#shares.released === 0 || this.#closed.signal.aborted)
      return this.#withdraw()
    if (this.#slot !== undefined) return
    this.#slot = this.#options.neighbours.openSlot()
    this.#write()
  }

  /** Resolves when the neighbours that are already dead have been released, and watches the others from then on. */
  async releaseNeighbours(signal: AbortSignal | undefined): Promise<void> {
    if (this.#closed.signal.aborted) return
    const { neighbours } = this.#options
    const free = (dead: DeadNeighbour): Promise<void> =>
      release(this.#options, dead, this.#session.scope, this.#closed.signal)
    this.#unwatch ??= neighbours.watch((dead) => void free(dead))
    this.#firstCheck ??= neighbours.findDead().then((dead) => Promise.all(dead.map(free)))
    await (signal === undefined ? this.#firstCheck : orAborted(this.#firstCheck, signal))
  }

  /**
   * Rewrites the note after a win, because some tickets list the session's elections. In a burst of wins, only the
   * first and the last cause a write.
   */
  won(): void {
    if (this.#slot === undefined) return
    this.#isOutdated = true
    if (this.#rewrite !== undefined) return
    // Write immediately, because the work may block or crash the process before the next turn of the event loop.
    this.#write()
    this.#rewrite = this.#options.clock.afterPoll(() => {
      this.#rewrite = undefined
      if (this.#isOutdated) this.#write()
    })
  }

  close(): void {
    this.#closed.abort()
    this.#unwatch?.()
    this.#withdraw()
  }

  #write(): void {
    this.#isOutdated = false
    const { candidateId, leaseMs } = this.#options
    const ticket = orUndefined(() => this.#session.ticket?.())
    if (ticket !== undefined) this.#slot?.write({ scope: this.#session.scope, candidateId, leaseMs, ticket })
  }

  #withdraw(): void {
    this.#rewrite?.cancel()
    this.#rewrite = undefined
    this.#slot?.withdraw()
    this.#slot = undefined
  }
}
