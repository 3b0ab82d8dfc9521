/**
 * Waits for the locks that the processes of leaders hold. When a process gives up its lock, it has released an election
 * or is dead. The readers of its elections are then woken. Each wait needs a connection of its own.
 */
import { requestWithin } from '../../waiting/within.ts'
import type { TableEnv } from './define-database.ts'
import { Link } from './link.ts'
import type { LinkOptions } from './link.ts'

/** A statement ends after this time, because the server keeps old versions of all rows while it runs. */
export const LOCK_WAIT_S = 30
const ANSWER_S = 5
/** A read that is answered so long after the start of a wait was most likely run after that start, too. */
const ARRIVAL_MS = 100
/** The pause after a failure. The server may have no connection left. */
const AGAIN_MS = 5000

export interface WatchedLeader {
  readonly election: string
  readonly session: string
  readonly token: bigint
}

export interface LockWaitOptions<Open> extends TableEnv {
  readonly open: LinkOptions<Open>['open']
  /**
   * Waits for the lock of this leader for LOCK_WAIT_S at most. Opening took `loginMs`. Resolves with the
   * notices of the elections that it has freed. Without any, they are read again.
   */
  wait(open: Open, leader: WatchedLeader, loginMs: number): Promise<readonly string[]>
  /** The number of leaders for which it waits at a time. */
  readonly leaders: number
}

export class LockWait<Open extends { close(): Promise<void> }> {
  readonly #options: LockWaitOptions<Open>
  /** The elections whose readers are woken, by the session of their leader. */
  readonly #elections = new Map<string, Set<string>>()
  /** For each wait, the time by which the server has most likely received it, in `clock.monotonicMs()`. */
  readonly #arrivesAtMs = new WeakMap<ReadonlySet<string>, number>()
  readonly #links = new Set<Link<Open>>()
  #notBefore = -Infinity

  constructor(options: LockWaitOptions<Open>) {
    this.#options = options
  }

  /**
   * Wakes the readers of this election when its leader gives up the lock. Returns false if there is no wait, or if it
   * has just begun: the leader may give up the lock between their read and the arrival of the wait.
   */
  covers(leader: WatchedLeader): boolean {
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
    await Promise.all([...this.#links].map((link) => link.close()))
  }

  async #wait(leader: WatchedLeader, elections: ReadonlySet<string>): Promise<void> {
    const { env, notices, connectMs, open, wait } = this.#options
    const link = new Link({ clock: env.clock, connectMs, open })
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
    for (const notice of freed.length > 0 ? freed : changed) notices.received(notice)
    await link.close()
    this.#links.delete(link)
  }
}
