/**
 * Batches the keepalives of waiting clients. A peer with hundreds of clients spends most of its time in system calls,
 * because each keepalive would cause a write to every other peer, and each answer a write to its client.
 */
import type { Registry } from '../../protocols/registry/registry.ts'
import type { SessionKey } from '../../protocols/support/types.ts'
import type { EngineHost } from '../peer/peer-engine.ts'

/** Batching starts above this number of sessions. */
export const CROWD_SESSIONS = 100
const BATCHES_PER_HEARTBEAT = 5

export class CrowdBatches {
  readonly #registry: Pick<Registry, 'sessions'>
  readonly #host: Pick<EngineHost<never, never>, 'timers' | 'enqueue'>
  readonly #delayMs: number
  readonly #tasks: (() => void)[] = []

  constructor(
    registry: Pick<Registry, 'sessions'>,
    host: Pick<EngineHost<never, never>, 'timers' | 'enqueue'>,
    heartbeatMs: number,
  ) {
    this.#registry = registry
    this.#host = host
    this.#delayMs = heartbeatMs / BATCHES_PER_HEARTBEAT
  }

  /** Whether the keepalives of this session and their answers wait for a batch. Those of a leader never do. */
  includes(session: SessionKey): boolean {
    const { sessions } = this.#registry
    return sessions.size > CROWD_SESSIONS && sessions.get(session)?.holds.size === 0
  }

  /** Delays the task until its batch is due. All tasks of the batch then run as one task of the peer's event queue. */
  add(task: () => void): void {
    const { timers, enqueue } = this.#host
    if (this.#tasks.push(task) > 1) return
    timers.set('crowd', this.#delayMs, () =>
      enqueue(() => {
        for (const waiting of this.#tasks.splice(0)) waiting()
      }),
    )
  }
}
