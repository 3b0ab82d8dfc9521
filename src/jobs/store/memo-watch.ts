/** Keeps up the store's own watch of a memo. A poll covers for it, so its failures are not reported. */
import { exponentialMs } from '../../waiting/back-off.ts'
import type { MemoBackend } from './memos.ts'

/** A watch that ends sooner was probably refused, or is being cut off by a proxy. */
const LASTING_MS = 30_000
/** The first and the longest pause after such an end. */
const RETRY_MS = [2000, 600_000] as const

export class MemoWatch {
  readonly #backend: MemoBackend
  readonly #election: string
  readonly #changed: () => void
  readonly #closed: AbortSignal
  #watching: Promise<void> | undefined
  #isUp = false
  #failures = 0
  #retryAtMs = -Infinity

  /** `changed` is also called when a watch has begun or ended, because a change may have been missed around then. */
  constructor(backend: MemoBackend, election: string, changed: () => void, closed: AbortSignal) {
    this.#backend = backend
    this.#election = election
    this.#changed = changed
    this.#closed = closed
  }

  get isUp(): boolean {
    return this.#isUp
  }

  /** Begins a watch, unless there is one or the last has just failed. */
  resume(): void {
    if (this.#backend.memo.watch === undefined || this.#nowMs < this.#retryAtMs) return
    this.#watching ??= this.#watch()
  }

  /** Call it once `closed` has aborted. */
  async ended(): Promise<void> {
    await this.#watching
  }

  async #watch(): Promise<void> {
    const startMs = this.#nowMs
    const changed = (): void => {
      this.#isUp = true
      this.#changed()
    }
    await this.#backend.memo.watch?.(this.#election, changed, { signal: this.#closed }).catch(() => undefined)
    this.#failures = this.#nowMs - startMs < LASTING_MS ? this.#failures + 1 : 0
    if (this.#failures > 0) this.#retryAtMs = this.#nowMs + exponentialMs(this.#failures, ...RETRY_MS)
    if (this.#isUp) this.#changed()
    this.#isUp = false
    this.#watching = undefined
  }

  get #nowMs(): number {
    return this.#backend.env.clock.monotonicMs()
  }
}
