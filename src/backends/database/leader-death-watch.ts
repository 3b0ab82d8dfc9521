/**
 * Waits for the locks that leaders' processes hold. A process gives up its lock when it releases an election or dies,
 * and the readers of its elections are then woken. Each wait needs its own connection.
 */
import type { Timer } from '../../seams/clock.ts'
import { requestWithin } from '../../waiting/within.ts'
import type { TableEnv } from './define-database.ts'
import { Link } from './link.ts'
import type { LinkOptions } from './link.ts'

/** A wait ends after this time, because the server keeps old versions of all rows while a statement is running. */
export const LOCK_WAIT_S = 30
const ANSWER_S = 5
/** A read that is answered this long after a wait was sent has most likely reached the server after it. */
const ARRIVAL_MS = 100
/** The delay after a failure, which may mean that the server has run out of connections. */
const AGAIN_MS = 5000

export interface WatchedLeader {
  readonly election: string
  readonly session: string
  readonly token: bigint
}

export interface LeaderDeathWatchOptions<Open> extends TableEnv {
  readonly open: LinkOptions<Open>['open']
  /**
   * Waits at most LOCK_WAIT_S for this leader's lock, on a connection that took `loginMs` to open. Resolves with a
   * notification for each election that it has freed. If there are none, the elections are read again.
   */
  wait(open: Open, leader: WatchedLeader, loginMs: number): Promise<readonly string[]>
  /** The most leaders to wait for at the same time. */
  readonly leaders: number
  /** How long a connection is kept for the next wait, which on a busy lock follows at once. @default not at all */
  readonly keepMs?: number | undefined
}

export class LeaderDeathWatch<Open extends { close(): Promise<void> }> {
  readonly #options: LeaderDeathWatchOptions<Open>
  /** The elections whose readers are woken, by the session of their leader. */
  readonly #elections = new Map<string, Set<string>>()
  /** For each wait, the time by which the server has most likely received it, in `clock.monotonicMs()`. */
  readonly #arrivesAtMs = new WeakMap<ReadonlySet<string>, number>()
  readonly #links = new Set<Link<Open>>()
  #idle: { readonly link: Link<Open>; readonly timer: Timer } | undefined
  #notBefore = -Infinity

  constructor(options: LeaderDeathWatchOptions<Open>) {
    this.#options = options
  }

  /**
   * Arranges for this election's readers to be woken when its leader gives up the lock. Returns false if there is no
   * wait, or if it has only just begun, because the leader could give up the lock between their read and the wait's
   * arrival.
   */
  tryWatch(leader: WatchedLeader): boolean {
    const { session, election } = leader
    const { env, leaders } = this.#options
    let elections = this.#elections.get(session)
    if (elections === undefined) {
      if (this.#elections.size >= leaders || env.clock.monotonicMs() < this.#notBefore) return false
      elections = new Set()
      this.#elections.set(session, elections)
      void this.#wait(leader, elections)
    }
    elections.add(election)
    return env.clock.monotonicMs() >= (this.#arrivesAtMs.get(elections) ?? Infinity)
  }

  async close(): Promise<void> {
    this.#notBefore = Infinity
    this.#takeIdle()
    await Promise.all([...this.#links].map((link) => link.close()))
  }

  async #wait(leader: WatchedLeader, elections: ReadonlySet<string>): Promise<void> {
    const { env, notifier, connectMs, open, wait, keepMs } = this.#options
    const link = this.#takeIdle() ?? new Link({ clock: env.clock, connectMs, open })
    this.#links.add(link)
    const limits = { timeoutMs: (LOCK_WAIT_S + ANSWER_S) * 1000 }
    const startMs = env.clock.monotonicMs()
    let freed: readonly string[] = []
    try {
      freed = await requestWithin(env.clock, limits, (signal) =>
        link.run(signal, (opened) => {
          this.#arrivesAtMs.set(elections, env.clock.monotonicMs() + ARRIVAL_MS)
          return wait(opened, leader, env.clock.monotonicMs() - startMs)
        }),
      )
    } catch {
      this.#notBefore = Math.max(this.#notBefore, env.clock.monotonicMs() + AGAIN_MS)
    }
    this.#elections.delete(leader.session)
    const changed = [...elections].map((election) => `- ${leader.session} ${election}`)
    for (const notification of freed.length > 0 ? freed : changed) notifier.received(notification)
    const mayWaitAgain = env.clock.monotonicMs() >= this.#notBefore
    if (keepMs === undefined || !mayWaitAgain || this.#idle !== undefined) return this.#drop(link)
    this.#idle = { link, timer: env.clock.setTimer(keepMs, () => void this.#drop(this.#takeIdle()!)) }
  }

  #takeIdle(): Link<Open> | undefined {
    const idle = this.#idle
    this.#idle = undefined
    idle?.timer.cancel()
    return idle?.link
  }

  async #drop(link: Link<Open>): Promise<void> {
    await link.close()
    this.#links.delete(link)
  }
}
