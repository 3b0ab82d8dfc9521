/** An outage hides what the store holds, which the page must not pass off as its contents. */
import type { Overview } from './overview.ts'

/** Fills the tables of a blind overview from the last whole reading. The verdict and the peers stay as they are now. */
export function withLastKnown(overview: Overview): Overview {
  const { isBlind, lastKnown, name: asked, contents } = overview
  if (!isBlind) return overview
  // Only the store can tell whether the name that was asked about is an election.
  const elections = overview.elections.filter(
    ({ name, state }) => name !== asked || state !== 'unknown' || contents.isElection === true,
  )
  if (lastKnown === undefined) return { ...overview, elections }
  const last = lastKnown.findings
  return {
    ...overview,
    elections: completed(elections, last.elections, ({ name }) => name),
    jobs: completed(overview.jobs, last.jobs, ({ name, job }) => `${name} ${job}`),
    spreads: completed(overview.spreads, last.spreads, ({ name }) => name),
    locks: completed(overview.locks, last.locks, ({ election }) => election),
    members: completed(overview.members, last.members, ({ storedName }) => storedName),
  }
}

function completed<T>(current: readonly T[], last: readonly T[], keyOf: (item: T) => string): T[] {
  const keys = new Set(current.map(keyOf))
  return [...current, ...last.filter((item) => !keys.has(keyOf(item)))]
}
