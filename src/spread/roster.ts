import type { Leadership } from '../election/leadership.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { electionOf } from './context.ts'
import type { ReplicaContext } from './context.ts'
import { isMember, SEAT_COUNT } from './plan.ts'
import { TaskSet } from './task-set.ts'

/** How many seats above the highest taken one are watched for newcomers. */
const LOOK_AHEAD = 4
const CLEAR_AGAIN_MS = 100

interface Member {
  readonly token: bigint
  readonly sinceMs: number
}

/** The planner's view of which seats have a live replica. */
export class Roster {
  readonly #context: ReplicaContext
  readonly #ownSeat: number
  readonly #changed: () => void
  readonly #members = new Map<number, Member>()
  readonly #answered = new Set<number>()
  readonly #watches: TaskSet<number>
  readonly #clearings: TaskSet<number>
  #watchedCount = 0

  constructor(context: ReplicaContext, ownSeat: number, changed: () => void) {
    this.#context = context
    this.#ownSeat = ownSeat
    this.#changed = changed
    this.#watches = new TaskSet((seat, { signal }) => this.#watch(seat, signal), context.fail)
    this.#clearings = new TaskSet((seat, { signal }) => this.#clearWhenDead(seat, signal), context.fail)
    this.#adjust()
  }

  /** How long each seat's replica has been seen, in ms. Undefined until every watched seat has been read. */
  agesMs(): ReadonlyMap<number, number> | undefined {
    if (this.#answered.size < this.#watchedCount || !this.#members.has(this.#ownSeat)) return undefined
    const nowMs = this.#context.env.clock.monotonicMs()
    return new Map([...this.#members].map(([seat, { sinceMs }]) => [seat, nowMs - sinceMs]))
  }

  async close(): Promise<void> {
    await Promise.all([this.#watches.stop(), this.#clearings.stop()])
  }

  #adjust(): void {
    const taken = [...this.#members.keys()]
    const highest = Math.max(this.#ownSeat, ...taken, ...(this.#context.plan?.seats ?? []))
    // The range never shrinks, so a replica that returns to its former seat is seen.
    this.#watchedCount = Math.max(this.#watchedCount, Math.min(SEAT_COUNT, highest + 1 + LOOK_AHEAD))
    this.#watches.want(Array.from({ length: this.#watchedCount }, (_, seat) => seat))
    this.#clearings.want(taken.filter((seat) => seat !== this.#ownSeat))
  }

  /** `token` is that of the replica on the seat, or undefined if it has none. */
  #note(seat: number, token: bigint | undefined): void {
    this.#answered.add(seat)
    if (token === undefined) this.#members.delete(seat)
    else if (token !== this.#members.get(seat)?.token)
      this.#members.set(seat, { token, sinceMs: this.#context.env.clock.monotonicMs() })
    this.#adjust()
    this.#changed()
  }

  async #watch(seat: number, signal: AbortSignal): Promise<void> {
    const election = electionOf(this.#context.settings, `seat.${seat}`)
    try {
      for await (const state of election.observe({ signal })) {
        if (state.type === 'unknown' || signal.aborted) continue
        this.#note(seat, state.type === 'led' && isMember(state.leader) ? state.leader.token : undefined)
      }
    } finally {
      await election.close()
    }
  }

  /**
   * Campaigns behind the replica on `seat`, and releases the seat on winning it. Kubernetes and record stores show a dead
   * leader until somebody replaces it, and elsewhere a candidate may learn of an expiry sooner than an observer.
   */
  async #clearWhenDead(seat: number, signal: AbortSignal): Promise<void> {
    const { settings, env } = this.#context
    const election = electionOf(settings, `seat.${seat}`)
    const clear = ({ token }: Leadership): 'cleared' => {
      if (token > (this.#members.get(seat)?.token ?? 0n)) this.#note(seat, undefined)
      return 'cleared'
    }
    try {
      while (!signal.aborted) {
        await election.lead(clear, { signal })
        await pauseAtMost(env.clock, CLEAR_AGAIN_MS, signal)
      }
    } finally {
      await election.close()
    }
  }
}
