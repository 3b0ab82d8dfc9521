/**
 * Admits the jobs that fall due together to their elections in waves, in random order. Without that, every replica would
 * bid for every job, and the fastest would run them all. A wave limits bids, and never the work that is running.
 */
import type { BackendEnv } from '../contract/backend.ts'
import { pauseAtMost } from '../waiting/pause.ts'

/** The least time between two waves, which also covers the usual skew between replicas' clocks. */
const WAVE_MS = 25
/** A burst takes at least this many waves, so that each replica gets a share. */
const WAVES_MIN = 12
const WAVE_SIZE_MAX = 100
/** A slow store delays the later waves by no more than this. */
const BID_MAX_MS = 2000

/** A job's place in a wave. The job calls exactly one of the two functions. */
export interface Place {
  /** If so, another replica may have begun the tick meanwhile. */
  readonly hasWaited: boolean
  /** Keeps the place for as long as `isBidding` returns true. */
  holdWhile(isBidding: () => boolean): void
  /** Gives the place to the next job. */
  pass(): void
}

interface Occupant {
  readonly sinceMs: number
  isBidding: () => boolean
}

export class Waves {
  readonly #env: BackendEnv
  readonly #closed: AbortSignal
  readonly #waiting: ((place: Place) => void)[] = []
  readonly #occupants = new Set<Occupant>()
  /** How many jobs the present burst has had. */
  #due = 0

  /** When `closed` aborts, all waiting jobs are admitted. */
  constructor(env: BackendEnv, closed: AbortSignal) {
    this.#env = env
    this.#closed = closed
  }

  /** The first job of a burst does not wait. */
  enter(): Promise<Place> {
    if (this.#due++ > 0) return new Promise((admit) => this.#waiting.push(admit))
    const place = this.#occupy(false)
    void this.#admitAll()
    return Promise.resolve(place)
  }

  async #admitAll(): Promise<void> {
    const { clock } = this.#env
    do {
      await pauseAtMost(clock, WAVE_MS, this.#closed)
      for (const occupant of this.#occupants)
        if (!occupant.isBidding() || clock.monotonicMs() - occupant.sinceMs >= BID_MAX_MS)
          this.#occupants.delete(occupant)
      const size = this.#closed.aborted ? Infinity : Math.min(Math.ceil(this.#due / WAVES_MIN), WAVE_SIZE_MAX)
      while (this.#occupants.size < size && this.#waiting.length > 0) this.#admitOne()
    } while (this.#waiting.length > 0)
    this.#occupants.clear()
    this.#due = 0
  }

  #admitOne(): void {
    const [admit] = this.#waiting.splice(Math.floor(this.#env.random.next() * this.#waiting.length), 1)
    admit?.(this.#occupy(true))
  }

  #occupy(hasWaited: boolean): Place {
    const occupant: Occupant = { sinceMs: this.#env.clock.monotonicMs(), isBidding: () => true }
    this.#occupants.add(occupant)
    return {
      hasWaited,
      holdWhile: (isBidding) => (occupant.isBidding = isBidding),
      pass: () => {
        if (this.#occupants.delete(occupant)) this.#admitOne()
      },
    }
  }
}
