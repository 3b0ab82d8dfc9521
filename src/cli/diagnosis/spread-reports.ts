/** Presents the hundreds of elections of a spread as one report, with each replica's share. */
import type { Backend, Guarantee, Metadata } from '../../contract/backend.ts'
import { spreadElectionName, spreadOfElection } from '../../contract/spread-names.ts'
import type { SpreadPart } from '../../contract/spread-names.ts'
import { createElection } from '../../election/election.ts'
import { gauge } from '../../observability/prometheus-text.ts'
import type { MetricFamily } from '../../observability/prometheus-text.ts'
import { decodePlan, isMember, SEAT_COUNT } from '../../spread/plan.ts'
import { SLOT_COUNT } from '../../spread/slots.ts'
import { answerLimitOf } from './read-only-backend.ts'

/** The numbers of keys come from the plan, so they are null while there is none. */
export interface SpreadReport {
  readonly name: string
  readonly planner: string | null
  readonly keys: number | null
  readonly unledKeys: number | null
  /** What each replica really leads, which may lag behind the plan. */
  readonly replicas: readonly { readonly id: string; readonly keys: number | null; readonly slots: number }[]
}

type KnownLeader = { readonly id: string; readonly metadata: Metadata } | null

interface ListedElection {
  readonly name: string
  readonly state?: string
  readonly leader: KnownLeader
}

/** Separates a list of elections into the ordinary ones and the spreads that the others belong to. */
export function foldSpreads<E extends ListedElection>(
  all: readonly E[],
): { readonly elections: readonly E[]; readonly spreads: readonly SpreadReport[] } {
  const leaders = new Map(all.map(({ name, state, leader }) => [name, state === 'unknown' ? null : leader]))
  const names = new Set(all.flatMap(({ name }) => spreadOfElection(name) ?? []))
  return {
    elections: all.filter(({ name }) => spreadOfElection(name) === undefined),
    spreads: [...names].map((name) =>
      spreadReport(name, (part) => leaders.get(spreadElectionName(name, part)) ?? null),
    ),
  }
}

/** Reads one spread election by election, which every backend can do. The list is empty if it has no planner. */
export async function spreadsNamed(
  backend: Backend<Guarantee>,
  name: string,
): Promise<readonly SpreadReport[]> {
  const signal = AbortSignal.timeout(answerLimitOf(backend))
  const leaders = new Map<SpreadPart, KnownLeader>()
  const opened: { close(): Promise<void> }[] = []
  const read = async (part: SpreadPart): Promise<KnownLeader> => {
    const election = createElection({ name: spreadElectionName(name, part), backend })
    opened.push(election)
    const state = await election.current({ signal })
    const leader = state.type === 'led' ? state.leader : null
    leaders.set(part, leader)
    return leader
  }
  try {
    // Most names are not spreads, and the store may refuse the longer name or the access to it.
    const planner = await read('plan').catch(() => null)
    if (planner === null) return []
    const { seats = [], weights = [] } = decodePlan(planner.metadata) ?? {}
    const slots = [...weights.keys()].filter((slot) => weights[slot] !== 0)
    await Promise.all([
      ...seats.map((seat) => read(`seat.${seat}`)),
      ...slots.map((slot) => read(`slot.${slot}`)),
    ])
    return [spreadReport(name, (part) => leaders.get(part) ?? null)]
  } finally {
    await Promise.all(opened.map((election) => election.close()))
  }
}

function spreadReport(name: string, leaderOf: (part: SpreadPart) => KnownLeader): SpreadReport {
  const planner = leaderOf('plan')
  const weights = decodePlan(planner?.metadata ?? {})?.weights
  const owners = Array.from({ length: SLOT_COUNT }, (_, slot) => leaderOf(`slot.${slot}`)?.id)
  const seated = Array.from({ length: SEAT_COUNT }, (_, seat) => leaderOf(`seat.${seat}`))
  const members = seated.flatMap((leader) => (leader !== null && isMember(leader) ? [leader.id] : []))
  const ids = new Set([...members, ...owners.filter((id) => id !== undefined)])
  const keysOf = (id: string | undefined): number | null =>
    weights?.reduce((sum, weight, slot) => sum + (owners[slot] === id ? weight : 0), 0) ?? null
  return {
    name,
    planner: planner?.id ?? null,
    keys: weights?.reduce((sum, weight) => sum + weight, 0) ?? null,
    unledKeys: keysOf(undefined),
    replicas: [...ids]
      .toSorted()
      .map((id) => ({ id, keys: keysOf(id), slots: owners.filter((owner) => owner === id).length })),
  }
}

export const SPREAD_COLUMNS = ['Spread', 'Replica', 'Keys', 'Share', 'Slots', 'Note']

/** The table of `status` and `/ui`: a row for each replica, and one for the keys that nobody leads. */
export function spreadRows({ name, planner, keys: total, unledKeys, replicas }: SpreadReport): string[][] {
  const count = (keys: number | null): string[] => [
    String(keys ?? '-'),
    keys === null || total === null || total === 0 ? '-' : `${Math.round((100 * keys) / total)}%`,
  ]
  const rows = replicas.map(({ id, keys, slots }) => [
    name,
    id,
    ...count(keys),
    String(slots),
    id === planner ? 'planner' : '',
  ])
  if (unledKeys !== 0)
    rows.push([name, '-', ...count(unledKeys), '-', unledKeys === null ? 'no plan' : 'not led'])
  return rows
}

export function spreadMetrics(spreads: readonly SpreadReport[]): readonly MetricFamily[] {
  if (spreads.length === 0) return []
  const unled = spreads.flatMap(({ name, unledKeys }) =>
    unledKeys === null ? [] : { labels: { spread: name }, value: unledKeys },
  )
  const shares = spreads.flatMap(({ name, replicas }) =>
    replicas.flatMap(({ id, keys }) =>
      keys === null ? [] : { labels: { spread: name, replica: id }, value: keys },
    ),
  )
  return [
    gauge('mandate_spread_replica_keys', 'Keys of a spread that each replica leads.', shares),
    gauge('mandate_spread_unled_keys', 'Keys of a spread that no replica leads.', unled),
  ]
}
