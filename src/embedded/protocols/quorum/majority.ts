/**
 * Counts majorities, for one set of voters, or for two during a joint change (Dissertation §4.3), in which each set
 * must agree. A voter that is listed twice counts once. Other peers don't count.
 */
import type { Configuration, PeerId, VoteResult } from './types.ts'

/** Any two groups of this size share a voter. */
export function majoritySize(count: number): number {
  return Math.floor(count / 2) + 1
}

/** Returns all current voters, each once and sorted, so that all peers use the same order. */
export function voters(configuration: Configuration): PeerId[] {
  return [...new Set([...configuration.voters, ...(configuration.outgoing ?? [])])].toSorted(byCodeUnits)
}

/**
 * Returns the result of the votes so far. A missing voter is undecided, so `pending` may still become either. A set
 * without voters stays `pending`.
 */
export function voteResult(configuration: Configuration, votes: ReadonlyMap<PeerId, boolean>): VoteResult {
  let result: VoteResult = 'won'
  for (const set of voterSets(configuration)) {
    const ofSet = voteResultOfSet(set, votes)
    // Both sets must agree, so a loss in either one is final.
    if (ofSet === 'lost') return 'lost'
    if (ofSet === 'pending') result = 'pending'
  }
  return result
}

/** True if the other voters are a majority of each set. */
export function hasMajorityWithout(missing: readonly PeerId[], configuration: Configuration): boolean {
  const votes = new Map(voters(configuration).map((peer) => [peer, !missing.includes(peer)]))
  return voteResult(configuration, votes) === 'won'
}

/**
 * The highest value that a majority of each set of voters has reached. With two sets the lower value applies, because
 * both must reach it. A set without voters has reached nothing (`-Infinity`).
 */
export function quorumIndex(configuration: Configuration, indexOf: (peer: PeerId) => number): number {
  let lowest = Infinity
  for (const set of voterSets(configuration)) lowest = Math.min(lowest, indexOfMajority(set, indexOf))
  return lowest
}

/** Called for every acknowledgement, so it sorts a short list in place. */
function indexOfMajority(set: readonly PeerId[], indexOf: (peer: PeerId) => number): number {
  const descending: number[] = []
  for (const peer of set) {
    const index = indexOf(peer)
    let place = descending.length
    descending.push(index)
    for (; place > 0 && (descending[place - 1] as number) < index; place--) {
      descending[place] = descending[place - 1] as number
    }
    descending[place] = index
  }
  return descending[majoritySize(set.length) - 1] ?? -Infinity
}

/** Cached, because configurations are immutable and their voter sets are needed many times a second. */
const setsOf = new WeakMap<Configuration, readonly (readonly PeerId[])[]>()

function voterSets(configuration: Configuration): readonly (readonly PeerId[])[] {
  const known = setsOf.get(configuration)
  if (known !== undefined) return known
  const { voters: incoming, outgoing } = configuration
  const sets = [[...new Set(incoming)]]
  if (outgoing !== undefined) sets.push([...new Set(outgoing)])
  setsOf.set(configuration, sets)
  return sets
}

function voteResultOfSet(set: readonly PeerId[], votes: ReadonlyMap<PeerId, boolean>): VoteResult {
  let yes = 0
  let no = 0
  for (const peer of set) {
    const vote = votes.get(peer)
    if (vote === true) yes += 1
    else if (vote === false) no += 1
  }
  const needed = majoritySize(set.length)
  if (yes >= needed) return 'won'
  // With an even number of voters, refusals from half of them are enough, because the rest is not a majority.
  return set.length > 0 && set.length - no < needed ? 'lost' : 'pending'
}

/** Avoids `localeCompare`, whose result depends on the machine's locale. */
function byCodeUnits(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0
}
