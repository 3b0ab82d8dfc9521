/** A source of randomness, injected so that a seed can reproduce a run. */
export interface Random {
  /** Uniform in [0, 1). */
  next(): number
  /** A fresh identifier of 16 lower-case hex digits (64 bits). */
  id(): string
}

/** Uniform in [min, max). */
export function between(random: Random, min: number, max: number): number {
  return min + (max - min) * random.next()
}

export function shuffled<T>(all: readonly T[], random: Random): readonly T[] {
  const drawn = all.map((each) => ({ each, order: random.next() }))
  return drawn.toSorted((one, other) => one.order - other.order).map(({ each }) => each)
}
