/** What `discover` returns in the simulated world: the pods that exist, as a caching DNS server knows them. */
import type { Scheduler } from '../time/scheduler.ts'

export class NameServer {
  readonly #scheduler: Scheduler
  readonly #records = new Set<string>()
  /** By name, until when it is left out although its pod exists. */
  readonly #hiddenUntil = new Map<string, number>()
  #cached = { names: [] as readonly string[], at: -Infinity }

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
  }

  add(name: string): void {
    this.#records.add(name)
  }

  remove(name: string): void {
    this.#records.delete(name)
  }

  hide(name: string, forMs: number): void {
    this.#hiddenUntil.set(name, this.#scheduler.now + forMs)
  }

  lookUp(cacheMs: number): readonly string[] {
    const { now } = this.#scheduler
    if (now - this.#cached.at >= cacheMs) {
      const names = [...this.#records].filter((name) => now >= (this.#hiddenUntil.get(name) ?? 0))
      this.#cached = { names, at: now }
    }
    return this.#cached.names
  }
}
