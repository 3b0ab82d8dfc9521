import type { ObserveEvents, Observer } from '../../contract/backend.ts'

export interface Observation {
  close(): void
}

/** Tracks the observations of one session or reader, so that they can be closed individually or all together. */
export class Observations {
  readonly #open = new Set<Observation>()

  /** Reports nothing after `close`, even if the store still answers. */
  add(on: ObserveEvents, observe: (on: ObserveEvents) => Observation): Observation {
    let isOpen = true
    const whileOpen = (emit: () => void): void => {
      if (isOpen) emit()
    }
    const watch = observe({
      led: (leader) => whileOpen(() => on.led(leader)),
      vacant: () => whileOpen(() => on.vacant()),
      unknown: (cause) => whileOpen(() => on.unknown(cause)),
    })
    const observation = {
      close: () => {
        isOpen = false
        this.#open.delete(observation)
        watch.close()
      },
    }
    this.#open.add(observation)
    return observation
  }

  closeAll(): void {
    for (const observation of this.#open) observation.close()
  }
}

/** An observer without a session of its own. */
export function plainObserver(
  scope: string,
  observe: (election: string, on: ObserveEvents) => Observation,
): Observer & { close(): Promise<void> } {
  const observations = new Observations()
  return {
    scope,
    observe: (election, on) => observations.add(on, (guarded) => observe(election, guarded)),
    close: () => {
      observations.closeAll()
      return Promise.resolve()
    },
  }
}
