/**
 * Tells the callers whose `waitMs` is over who holds their lock, or else why they are still waiting.
 *
 * A caller that hears of a holder may drop its work, because somebody else is doing it. So a holder counts only if it was
 * seen after the caller became overdue, in one of three ways:
 *
 * - A caller of this process has the lock.
 * - A search has observed another holder in the store, while the queue campaigns.
 * - The campaign was a single attempt, and has lost.
 *
 * That the store makes the campaign wait proves nothing, because a database makes everybody wait after lost data.
 */
import { isRival } from '../election/campaign/try-campaign.ts'
import { cancelled } from '../waiting/abort.ts'
import { backOffMs } from '../waiting/back-off.ts'
import { outsideWork } from '../waiting/inside-work.ts'
import { pause } from '../waiting/pause.ts'
import type { LockCandidate, Progress } from './lock-candidate.ts'
import type { Holder, Obstacle } from './messages.ts'

/** The first and the longest interval at which a search checks whether the store has answered the campaign. */
const CHECK_MS = [5, 500] as const

/** Both answers make the caller leave its queue, and do nothing if it has already left. */
export interface OverdueCaller {
  /** Whether its `waitMs` is 0. Such a caller is overdue from the start, but still waits for one whole attempt. */
  readonly hasNoWait: boolean
  refused(holder: Holder): void
  failed(error: unknown): void
}

/** What is known of the campaign that is under way. */
interface Watch {
  readonly candidate: LockCandidate
  /** Whether the latest state that a search has observed had no holder. */
  wasSeenFree: boolean
  /** Cancels the search, if there is one. */
  search?: AbortController | undefined
}

export class OverdueCallers {
  readonly #callers = new Set<OverdueCaller>()
  #watch: Watch | undefined

  get size(): number {
    return this.#callers.size
  }

  /** Why a caller has neither got the lock nor heard of a holder. */
  get obstacle(): Obstacle {
    return this.#watch === undefined ? { is: 'silent' } : obstacleOf(this.#watch)
  }

  add(caller: OverdueCaller): void {
    this.#callers.add(caller)
    const watch = this.#watch
    if (watch !== undefined && watch.search === undefined && needsSearch(caller, watch))
      void this.#search(watch)
  }

  delete(caller: OverdueCaller): void {
    this.#callers.delete(caller)
    if (this.#callers.size === 0) this.#watch?.search?.abort()
  }

  /** A caller of this process has the lock. */
  heldHere(): void {
    for (const caller of this.#callers) caller.refused('this process')
  }

  /** The single attempt of `candidate` has seen a holder. `callers` were overdue when it began. */
  attemptLost(candidate: LockCandidate, callers: Iterable<OverdueCaller>): void {
    for (const caller of callers) caller.refused(holderOf(candidate))
  }

  campaignBegan(candidate: LockCandidate): void {
    this.#watch = { candidate, wasSeenFree: false }
    void this.#search(this.#watch)
  }

  campaignEnded(): void {
    this.#watch?.search?.abort()
    this.#watch = undefined
  }

  /** A holder may have left before a new caller came, so each pass answers only those who were overdue at its start. */
  async #search(watch: Watch): Promise<void> {
    // A single attempt leaves its election just before it ends, which makes the search fail.
    const isOver = (): boolean => this.#watch !== watch || watch.candidate.shared.closed.aborted
    while (!isOver()) {
      const callers = [...this.#callers].filter((caller) => needsSearch(caller, watch))
      if (callers.length === 0) break
      const { signal } = (watch.search = new AbortController())
      const [result] = await Promise.allSettled([outsideWork(() => untilHolderSeen(watch, signal))])
      if (signal.aborted || isOver()) continue
      for (const caller of callers)
        if (result.status === 'fulfilled') caller.refused(holderOf(watch.candidate))
        else caller.failed(result.reason)
    }
    watch.search = undefined
  }
}

/**
 * A single attempt finds the holder by itself. On a record store that takes until the holder's next renewal, which is too
 * long for a caller that has already waited for its `waitMs`.
 */
function needsSearch({ hasNoWait }: OverdueCaller, { candidate }: Watch): boolean {
  return !hasNoWait || !candidate.plan.isSingleAttempt
}

/** Observes the lock, once the campaign has to wait for it. @throws the failure of the store; CANCELLED */
async function untilHolderSeen(watch: Watch, signal: AbortSignal): Promise<void> {
  const { candidate } = watch
  const { clock, random } = candidate.settings.env
  for (let check = 1; ; check++) {
    const { progress } = candidate
    if (progress.is === 'failing') throw progress.error
    if (mustWait(progress)) break
    await pause(clock, backOffMs(random, check, ...CHECK_MS), signal)
  }
  for await (const state of await candidate.shared.observe(signal)) {
    if (state.type === 'unknown') throw state.cause
    watch.wasSeenFree = state.type !== 'led' || !isRival(candidate.shared, state.leader)
    if (!watch.wasSeenFree) return
  }
  throw cancelled(signal)
}

function obstacleOf({ candidate, wasSeenFree }: Watch): Obstacle {
  const { progress, plan } = candidate
  const { backend, leaseMs } = candidate.settings
  if (progress.is === 'failing') return progress
  if (progress.is === 'awaiting-admission') return { is: 'queued' }
  // A store such as Kubernetes never holds a winner back. So if the lock is free, this process is waiting for its round.
  if (backend.capabilities.expiry === 'observed') return { is: wasSeenFree ? 'round' : 'silent' }
  // A single attempt ends when it sees a holder, so the lock is free if that attempt is still waiting.
  const isFree = wasSeenFree || (plan.isSingleAttempt && mustWait(progress))
  if (!isFree) return { is: 'silent' }
  const wait = backend.heldBack?.(leaseMs)
  return wait === undefined ? { is: 'held-back' } : { is: 'lost-data', ...wait }
}

function holderOf({ shared }: LockCandidate): Holder {
  return shared.entry?.isBehindTransaction === true ? 'an open transaction' : 'another process'
}

/** Whether the store works, and the campaign waits for the lock rather than for an answer. */
function mustWait({ is }: Progress): boolean {
  return is === 'on-standby' || is === 'awaiting-gap' || is === 'awaiting-round'
}
