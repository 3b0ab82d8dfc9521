/** Joins consecutive samples into spans of time. */

export type Spanned<Facts> = Facts & { readonly fromMs: number; toMs: number }

export class Spans<Facts extends object> {
  readonly all: Spanned<Facts>[] = []
  #current = new Map<string, Spanned<Facts>>()

  /** `seen` holds everything that is true now, by key. A span continues if the next sample has its key too. */
  look(atMs: number, seen: Iterable<readonly [key: string, facts: Facts]>): void {
    const next = new Map<string, Spanned<Facts>>()
    for (const [key, facts] of seen) {
      let span = this.#current.get(key)
      if (span === undefined) this.all.push((span = { ...facts, fromMs: atMs, toMs: atMs }))
      span.toMs = atMs
      next.set(key, span)
    }
    this.#current = next
  }
}
