/** The leaderships of the last hour, as this process observed them. */
import { spreadOfElection } from '../../../contract/spread-names.ts'

const KEPT_MS = 3_600_000
/** An election whose leader changes all the time must not fill the memory. */
const ENDED_MAX = 200

export interface ObservedLeadership {
  readonly election: string
  readonly leader: string
  readonly token: string
  /** In ms since 1970, as `toMs`. */
  readonly fromMs: number
  /** False: it began before `fromMs`, when this process did not observe the election yet. */
  readonly isStartKnown: boolean
  /** When it ended, or its leader became unknown. Null: it goes on. */
  readonly toMs: number | null
}

export interface ObservedElection {
  readonly name: string
  readonly state: 'led' | 'vacant' | 'unknown'
  readonly leader: { readonly id: string; readonly token: string } | null
  /** For how long the leader has led; null: the backend does not say. */
  readonly heldMs: number | null
}

type EndedLeadership = ObservedLeadership & { readonly toMs: number }

export class LeaderHistory {
  /** By election. Null: it was vacant. */
  #current = new Map<string, ObservedLeadership | null>()
  #ended: readonly EndedLeadership[] = []

  /** Call it with all elections after each change. The leadership of one that is missing, or unknown, ends. */
  update(elections: readonly ObservedElection[], nowMs: number): void {
    const before = this.#current
    this.#current = new Map(
      elections
        // One deploy of a spread would push all other leaderships out of the history.
        .filter(({ name, state }) => state !== 'unknown' && spreadOfElection(name) === undefined)
        .map((each) => [each.name, currentOf(each, before.get(each.name), this.#ended, nowMs)]),
    )
    const goesOn = ({ election, token }: ObservedLeadership): boolean =>
      this.#current.get(election)?.token === token
    const ended = [...before.values()].flatMap((each) => (each === null ? [] : [{ ...each, toMs: nowMs }]))
    this.#ended = [...this.#ended, ...ended]
      .filter((each) => nowMs - each.toMs < KEPT_MS && !goesOn(each))
      .slice(-ENDED_MAX)
  }

  /** The latest first. */
  leaderships(nowMs: number): readonly ObservedLeadership[] {
    const current = [...this.#current.values()].filter((each) => each !== null)
    return [...this.#ended, ...current]
      .filter(({ toMs }) => toMs === null || nowMs - toMs < KEPT_MS)
      .toSorted((a, b) => b.fromMs - a.fromMs)
  }
}

/** `known`: undefined if the election was not observed, or unknown. */
function currentOf(
  { name, leader, heldMs }: ObservedElection,
  known: ObservedLeadership | null | undefined,
  ended: readonly EndedLeadership[],
  nowMs: number,
): ObservedLeadership | null {
  if (leader === null) return null
  if (known?.token === leader.token) return known
  // The leader may have gone on while it was unknown.
  const earlier = ended.find(({ election, token }) => election === name && token === leader.token)
  if (earlier !== undefined) return { ...earlier, toMs: null }
  return {
    election: name,
    leader: leader.id,
    token: leader.token,
    toMs: null,
    fromMs: nowMs - (heldMs ?? 0),
    isStartKnown: heldMs !== null || known !== undefined,
  }
}
