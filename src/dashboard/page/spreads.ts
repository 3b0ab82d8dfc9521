/** The table of spreads, with a row for each replica's share. */
import { shareOf, whyUnled, type ReplicaReport, type SpreadReport } from '../../diagnosis/spread-reports.ts'
import { isWrong } from '../../observability/health-state.ts'
import { badge, label, lines, type State } from './cells.ts'
import { markup, type Markup } from './markup.ts'
import { table, type Cell } from './table.ts'

/** A replica's share of a spread. Without a replica, it is the keys that nobody leads, or that cannot be loaded. */
interface Share {
  readonly spread: SpreadReport
  readonly keys: number | null
  readonly replica?: ReplicaReport
}

export function spreadTable(spreads: readonly SpreadReport[], query: URLSearchParams): Markup {
  const shares = spreads
    .toSorted((a, b) => Number(isWrong(b.health)) - Number(isWrong(a.health)))
    .flatMap((spread): Share[] => [
      ...(spread.unledKeys === 0 && !cannotLoad(spread) ? [] : [{ spread, keys: spread.unledKeys || null }]),
      ...spread.replicas.map((replica) => ({ spread, replica, keys: replica.keys })),
    ])
  const applications = new Set(spreads.flatMap(({ member }) => member?.application ?? []))
  const titleOf = ({ name, member }: SpreadReport): string =>
    member === undefined ? name : member.name + (applications.size > 1 ? ` of ${member.application}` : '')
  return table(shares, query, {
    title: 'Spreads',
    keyOf: ({ spread, replica }) => `${spread.name} ${replica?.id ?? ''}`,
    countOf: (rows) => new Set(rows.map(({ spread }) => spread)).size,
    wordsOf: (share) => [
      share.spread.name,
      titleOf(share.spread),
      share.replica?.id,
      stateOf(share).text,
      ...detailsOf(share),
    ],
    columns: {
      Spread: ({ spread }) => label(titleOf(spread)),
      Status: (share) => badge(stateOf(share)),
      Replica: ({ replica }) => label(replica?.id ?? ''),
      Keys: ({ keys }) => keys?.toLocaleString('en') ?? '',
      Share: ({ keys, spread }) => shareBar(shareOf(keys, spread)),
      Details: (share) => markup`${detailsOf(share).map((text) => markup`<div>${lines(text)}</div>`)}`,
    },
  })
}

function stuckWorkOf({ spread, replica }: Share) {
  return (spread.stuck ?? []).filter((work) => work.replica === replica?.id)
}

const cannotLoad = ({ health }: SpreadReport): boolean => health.cause === 'failing-loader'

function detailsOf(share: Share): readonly string[] {
  if (share.replica === undefined && cannotLoad(share.spread)) return [share.spread.health.reason ?? '']
  return [
    ...stuckWorkOf(share).map(({ key = 'a key' }) => `${key}: does not stop`),
    ...(share.replica?.examples ?? []).map(({ key, error }) => `${key}: ${error}`),
  ]
}

function stateOf(share: Share): State {
  const { spread, replica, keys } = share
  if (replica === undefined && cannotLoad(spread)) return { tone: 'bad', text: 'loader fails' }
  if (replica === undefined) return { tone: isWrong(spread.health) ? 'bad' : 'quiet', text: whyUnled(spread) }
  if (stuckWorkOf(share).length > 0) return { tone: 'bad', text: 'stuck' }
  if (replica.failingKeys > 0) return { tone: 'bad', text: `${replica.failingKeys} failing` }
  if (replica.steppedAside) return { tone: 'bad', text: 'stepped aside' }
  if (keys === 0) return { tone: 'quiet', text: 'standing by' }
  // The keys that it runs may be out of date.
  return { tone: cannotLoad(spread) ? 'quiet' : 'good', text: 'running' }
}

function shareBar(percent: number | null): Cell {
  return percent === null ? '' : markup`<progress max="100" value="${percent}"></progress> ${percent}%`
}
