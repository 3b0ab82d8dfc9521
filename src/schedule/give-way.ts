/**
 * Only a replica that waits for an interrupted tick can repeat it. A process that was started after a crash knows nothing
 * of that tick. If it wins the election, it resigns, so that such a replica can lead.
 */
import type { BackendEnv } from '../contract/backend.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { Leadership } from '../election/leadership.ts'
import type { Decisions } from './decisions.ts'

/** How long a new leader gets to reach the tick itself. */
const AFTER_MS = 2000
/** The limit on resignations for the same ticks. This process may win again, and there may be no other replica. */
const TIMES_MAX = 3

export class GiveWay {
  readonly #decisions: Decisions
  readonly #env: BackendEnv
  readonly #isWorking: () => boolean
  /** The interrupted ticks for which this process last resigned, and how many times. */
  #last = { ticks: '', times: 0 }

  constructor(decisions: Decisions, env: BackendEnv, isWorking: () => boolean) {
    this.#decisions = decisions
    this.#env = env
    this.#isWorking = isWorking
  }

  /** Resigns if interrupted ticks remain, but never while a job is running or waiting here. Never rejects. */
  async watch(leadership: Leadership): Promise<void> {
    const { signal } = leadership
    while (!signal.aborted) {
      await pauseAtMost(this.#env.clock, AFTER_MS, signal)
      if (signal.aborted) return
      const ticks = await this.#decisions.interrupted(leadership).then(String, () => undefined)
      const times = ticks === this.#last.ticks ? this.#last.times : 0
      if (ticks === '' || times === TIMES_MAX) return
      if (ticks === undefined || this.#isWorking() || this.#decisions.hasWaiting) continue
      this.#last = { ticks, times: times + 1 }
      await leadership.resign().catch(() => undefined)
    }
  }
}
