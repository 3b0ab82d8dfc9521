/**
 * Announces leaderships with a label on the pod and with events on the Lease. It has its own client, so that it never
 * takes a connection away from a renewal. Errors are reported as background failures.
 */
import type { BackendEnv } from '../../contract/backend.ts'
import type { Clock } from '../../seams/clock.ts'
import type { ClusterAccess } from './access/access.ts'
import { ApiClient } from './api-client.ts'
import type { Label } from './leader-label.ts'
import { LeaseEvents } from './lease-events.ts'
import type { LeaseEventAbout, LockTarget } from './lease-events.ts'
import { PodLabel } from './pod-label.ts'

export interface AnnouncementOptions {
  readonly leaderLabel:
    | { readonly label: Label; readonly pod: string; readonly namespace: string }
    | undefined
  readonly events: boolean
}

/** The longest time that announcements may take when the backend closes. */
const CLOSE_MS = 2000

export class Announcements {
  readonly #client: ApiClient
  readonly #clock: Clock
  readonly #label: PodLabel | undefined
  readonly #events: LeaseEvents | undefined
  #isCleared = false

  constructor(access: ClusterAccess, env: BackendEnv, locks: LockTarget, options: AnnouncementOptions) {
    const client = new ApiClient(access)
    this.#client = client
    this.#clock = env.clock
    const { leaderLabel, events } = options
    this.#label = leaderLabel === undefined ? undefined : new PodLabel({ client, env, ...leaderLabel })
    this.#events = events ? new LeaseEvents({ client, env, ...locks }) : undefined
  }

  /**
   * Call this before campaigning. It clears the label once, because an earlier process in this pod may have died with
   * it.
   */
  expect(): void {
    if (!this.#isCleared) this.#label?.clear()
    this.#isCleared = true
  }

  /** Announces a leadership, and its end when `signal` aborts. */
  lead(about: LeaseEventAbout, predecessor: string, signal: AbortSignal): void {
    // Defer this, so that the candidate hears of its win first. It may resign at once.
    this.#clock.afterPoll(() => {
      if (signal.aborted) return
      this.#label?.add(signal)
      void this.#label?.removeFrom(predecessor, about.candidateId, signal)
      this.#events?.emit(about, 'became leader')
      const end = (): void => {
        this.#label?.remove(signal)
        this.#events?.emit(about, 'stopped leading')
      }
      signal.addEventListener('abort', end, { once: true })
    })
  }

  async close(): Promise<void> {
    await Promise.all([this.#label?.close(CLOSE_MS), this.#events?.close(CLOSE_MS)])
    return this.#client.close()
  }
}
