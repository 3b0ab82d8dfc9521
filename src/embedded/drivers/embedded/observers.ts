/** The observers on one link. Each gets the current state of its election, and then the changes. */
import type { ObserveEvents } from '../../../contract/backend.ts'
import type { Observation } from '../../../runtime/session/observations.ts'
import { emitToObserver, type ObserverState } from './notify-observer.ts'

interface Observed {
  readonly observers: Set<ObserveEvents>
  state: ObserverState | null
}

interface ObserversCallbacks {
  /** Called when an election gets its first observer. */
  began(election: string): void
  /** Called when an election's last observer has left. */
  ended(election: string): void
}

export class Observers {
  readonly #on: ObserversCallbacks
  readonly #observed = new Map<string, Observed>()

  constructor(on: ObserversCallbacks) {
    this.#on = on
  }

  get elections(): readonly string[] {
    return [...this.#observed.keys()]
  }

  /** Adds an observer, which is never called synchronously. */
  add(election: string, on: ObserveEvents): Observation {
    const known = this.#observed.get(election)
    const observed: Observed = known ?? { observers: new Set(), state: null }
    if (known === undefined) {
      this.#observed.set(election, observed)
      this.#on.began(election)
    }
    const { observers, state } = observed
    observers.add(on)
    if (state !== null) {
      queueMicrotask(() => {
        if (observers.has(on) && observed.state === state) emitToObserver(on, state)
      })
    }
    return {
      close: () => {
        if (!observers.delete(on) || observers.size > 0) return
        this.#observed.delete(election)
        this.#on.ended(election)
      },
    }
  }

  emit(election: string, state: ObserverState): void {
    const observed = this.#observed.get(election)
    if (observed === undefined) return
    observed.state = state
    for (const on of [...observed.observers]) emitToObserver(on, state)
  }

  clear(): void {
    for (const { observers } of this.#observed.values()) observers.clear()
    this.#observed.clear()
  }
}
