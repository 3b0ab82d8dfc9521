import type { Rank } from '../contract/backend.ts'

/** The jobs that wait for the same tick, in an order on which replicas with the same jobs agree. */
export class DueJobs {
  readonly #byTick = new Map<number, { readonly waiting: Set<string>; order?: readonly string[] }>()

  add(job: string, tick: number): void {
    const due = this.#byTick.get(tick) ?? { waiting: new Set() }
    this.#byTick.set(tick, due)
    due.waiting.add(job)
  }

  /** Call it before `delete`. The first call for a tick fixes the order, since the jobs then leave one by one. */
  rankOf(job: string, tick: number): Rank {
    const due = this.#byTick.get(tick) ?? { waiting: [job], order: undefined }
    due.order ??= [...due.waiting].sort()
    return { index: Math.max(0, due.order.indexOf(job)), count: due.order.length }
  }

  delete(job: string, tick: number): void {
    const { waiting } = this.#byTick.get(tick) ?? {}
    if (waiting?.delete(job) === true && waiting.size === 0) this.#byTick.delete(tick)
  }
}
