/** Turns what a program gives a database's guard into fences, of which a list of locks has several. */
import { invalidOption } from '../../input/invalid-option.ts'
import { fenceOf, isKnownValid, isList, type Fence, type FenceJson } from '../guard.ts'

type TokenHolder = Parameters<typeof fenceOf>[0]

/** A leadership, the run of a job, a lock, a list of locks, or a fence. */
export type FenceSource = TokenHolder | { readonly locks: readonly TokenHolder[] } | Fence | FenceJson

/**
 * Every transaction checks a list's fences in the same order, or that of a former holder could deadlock with its
 * successor's.
 * @throws INVALID_OPTIONS
 */
export function fencesIn(source: FenceSource, toFence = fenceOf): readonly (Fence | FenceJson)[] {
  if (isFence(source)) return [source]
  if (!hasLocks(source)) return [toFence(source)]
  if (source.locks.length === 0) throw invalidOption('locks', 'an empty list', 'at least one lock')
  const fences = [...new Set(source.locks)].map((lock) => toFence(lock))
  return fences.sort((a, b) => (a.election < b.election ? -1 : 1))
}

/** The fence that an error is about: the one that it names, or else one that is no longer valid. */
export function blamed(
  fences: readonly (Fence | FenceJson)[],
  isNamed: (election: string) => boolean,
): Fence | FenceJson {
  const named = fences.find(({ election }) => isNamed(election))
  return named ?? fences.find((fence) => !isKnownValid(fence)) ?? fences[0]!
}

const isFence = (source: FenceSource): source is Fence | FenceJson => 'scope' in Object(source)

const hasLocks = (source: FenceSource): source is Extract<FenceSource, { locks: unknown }> => isList(source)
