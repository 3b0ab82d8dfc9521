import type { Guarantee } from '../contract/backend.ts'
import { deferred } from '../waiting/deferred.ts'
import { answerWithin } from '../waiting/within.ts'
import type { LeaderOf } from './leader.ts'
import { statesOf, type StateSource } from './observe.ts'

/** How long `start()` waits for the store to accept or refuse the candidate. */
const START_MAX_MS = 5000

/** Runs `lead()` in the background for `start()`, which returns early and keeps track of the current leader. */
export class BackgroundCampaign {
  /** The last leader that was observed. */
  leader: LeaderOf<Guarantee> | undefined
  readonly #source: StateSource
  readonly #accepted = deferred<void>()
  readonly #over = new AbortController()

  constructor(source: StateSource) {
    this.#source = source
  }

  accepted(): void {
    this.#accepted.resolve()
  }

  /** Rejects if `leading` fails during startup. A later failure has no caller to go to, so it is reported instead. */
  async begin(leading: Promise<unknown>): Promise<void> {
    const { name, env } = this.#source.settings
    const running = leading.finally(() => this.#over.abort())
    await answerWithin(Promise.race([this.#accepted.promise, running]), undefined, {
      clock: env.clock,
      ms: START_MAX_MS,
    })
    running.catch((error: unknown) => env.report({ during: `campaign for '${name}'`, error, stopped: true }))
    this.#followLeader().catch((error: unknown) =>
      env.report({ during: `observing election '${name}'`, error }),
    )
  }

  async #followLeader(): Promise<void> {
    for await (const state of statesOf(this.#source, this.#over.signal)) {
      if (state.type !== 'unknown') this.leader = state.type === 'led' ? state.leader : undefined
    }
    this.leader = undefined
  }
}
