/**
 * Serves the processes that wait for a lock in the order of their arrival. In a plain race, the process that has just
 * released the lock would always win it back, and the most distant one would never get it.
 *
 * A lock has a few *places*, which are standby rows with fixed names, so the request that reads the lock can read them
 * too. A waiter writes the time of its arrival into one of them, and leaves a vacancy to those who arrived earlier. If
 * all places are taken, it overwrites that of a later arrival, so the places end up with those who have waited longest.
 * Two waiters may choose the same place, in which case the loser notices at its next read and chooses again.
 *
 * None of this affects safety, because a bid is still compare-and-set.
 */
import type { DatabaseContext } from './context.ts'
import type { NamedRow, RowContent, SessionIdentity } from './election-table.ts'
import { standbyPrefix } from './row-names.ts'
import type { Snapshot } from './snapshot.ts'

/** With these, a request for one lock still has few enough rows for a prepared statement of PostgreSQL. */
const PLACES = 5
const POLL_MIN_MS = 5
/** A waiter that polls looks this many times in the period for which the others leave a vacancy to it. */
const POLLS_PER_WAIT = 4

/** The pause between two reads of a lock. It begins short after each change, because most holds are short. */
export function lockPollMs({ env, placeMs }: DatabaseContext, unchangedSinceMs: number): number {
  const unchangedMs = env.clock.monotonicMs() - unchangedSinceMs
  return Math.max(POLL_MIN_MS, Math.min(unchangedMs, placeMs) / POLLS_PER_WAIT)
}

/** One campaign's view of the line of a lock, and its own place in it. */
export class LockLine {
  readonly #context: DatabaseContext
  /** The token of a place is the time of arrival. It stays the same if the place has to be written again. */
  readonly #own: Omit<RowContent, 'name'>
  readonly #election: string
  #names: readonly string[] | undefined
  #places: readonly NamedRow[] | undefined
  /** The places of the other waiters, as of the last read. */
  #others: readonly NamedRow[] = []
  /** The place that this campaign has written last, and whether a read has since shown that it is gone. */
  #written: { readonly name: string; readonly done: Promise<void>; isLost: boolean } | undefined
  #isWriting = false
  #lockRow = { token: -1n, sinceMs: 0 }

  constructor(context: DatabaseContext, { id, candidateId }: SessionIdentity, election: string) {
    this.#context = context
    this.#election = election
    this.#own = { token: context.stamp(), session: id, holder: candidateId, metadata: election }
  }

  /** The rows to read together with the lock. */
  get names(): readonly string[] {
    if (this.#names !== undefined) return this.#names
    const prefix = standbyPrefix(this.#election)
    return (this.#names = Array.from({ length: PLACES }, (_, index) => prefix + String(index)))
  }

  get isKnown(): boolean {
    return this.#places !== undefined
  }

  get hasOthers(): boolean {
    return this.#others.length > 0
  }

  /** Whether this campaign has had to wait in the line. */
  get hasJoined(): boolean {
    return this.#written !== undefined
  }

  get isFirst(): boolean {
    return this.#ahead.length === 0
  }

  get pollMs(): number {
    return lockPollMs(this.#context, this.#lockRow.sinceMs)
  }

  /** Takes the answer to a request that has read `names`. */
  saw(snapshot: Snapshot): void {
    const { session: holder, token } = snapshot.row(this.#election)
    if (token !== this.#lockRow.token)
      this.#lockRow = { token, sinceMs: this.#context.env.clock.monotonicMs() }
    this.#places = this.names.map((name) => snapshot.row(name))
    // A winner removes its place only after its work has begun.
    this.#others = this.#places.filter(
      (place) =>
        place.session !== this.#own.session &&
        place.session !== holder &&
        this.#context.aliveForMs(place) > 0,
    )
    if (this.#written !== undefined && !this.#isWriting) {
      const { session, token: arrival } = snapshot.row(this.#written.name)
      this.#written.isLost = session !== this.#own.session || arrival !== this.#own.token
    }
  }

  /** How much longer the lock is left to those ahead, after it has been vacant for `vacantMs`. */
  reservedMs(vacantMs: number): number {
    return this.#ahead.length * this.#context.placeMs - vacantMs
  }

  /**
   * Removes the places of those who have let their turn pass. They have probably died, and would delay every handover
   * until their sessions expire. One that is merely slow writes its place again.
   */
  overtake(): void {
    const ahead = this.#ahead
    for (const place of ahead) this.#context.removals.add(place).catch(() => undefined)
    this.#others = this.#others.filter((place) => !ahead.includes(place))
  }

  /** Takes a place unless this campaign has one. Never rejects, because no election depends on it. */
  write(): Promise<void> {
    if (this.#written?.isLost === false) return this.#written.done
    const name = this.#choosePlace()
    if (name === undefined) return Promise.resolve()
    this.#isWriting = true
    const done = this.#context.puts
      .add({ ...this.#own, name })
      .catch(() => undefined)
      .then(() => void (this.#isWriting = false))
    this.#written = { name, done, isLost: false }
    return done
  }

  /** Gives up the place. A row that another waiter has overwritten has another token, and stays. */
  async remove(): Promise<void> {
    if (this.#written === undefined) return
    const { name, done } = this.#written
    await done
    await this.#context.removals.add({ name, token: this.#own.token })
  }

  get #ahead(): readonly NamedRow[] {
    const { token, session } = this.#own
    return this.#others.filter(
      (place) => place.token < token || (place.token === token && place.session! < session!),
    )
  }

  /** A free place, or else that of a later arrival. The choice is random, so that newcomers rarely collide. */
  #choosePlace(): string | undefined {
    const ahead = this.#ahead
    const free = this.#places?.filter((place) => !this.#others.includes(place)) ?? []
    const choices = free.length > 0 ? free : this.#others.filter((place) => !ahead.includes(place))
    return choices[Math.floor(this.#context.env.random.next() * choices.length)]?.name
  }
}
