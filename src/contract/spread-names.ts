/** The names of the elections that make up a spread. They are a stored format, by which tools also recognise a spread. */

export type SpreadPart = 'plan' | `seat.${number}` | `slot.${number}`

const PART = /^(.+)\.spread\.(?:plan|(?:seat|slot)\.\d{1,3})$/

export function spreadElectionName(spread: string, part: SpreadPart): string {
  return `${spread}.spread.${part}`
}

/** The name of the spread that an election belongs to, or undefined for an ordinary election. */
export function spreadOfElection(election: string): string | undefined {
  return PART.exec(election)?.[1]
}
