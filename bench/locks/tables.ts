// The tables of one store: those that are published, and the comparison with the previous release.
import { duration, integer, table } from '../harness/page.mjs'
import { FREE_LIST, SHARED, type Figures } from './contest.ts'

type Contest =
  | 'one'
  | 'near'
  | 'many'
  | 'atWork'
  | 'random'
  | 'shared'
  | 'hot'
  | 'fenced'
  | 'long'
  | 'list'
  | 'transfers'

/** A contender's figures in each contest. */
export type Row = Readonly<Record<Contest, Figures | undefined>> & {
  readonly name: string
  readonly requests: number | undefined
}

type Figure = 'perSecond' | 'callMs' | 'waitMs' | 'longestWaitMs' | 'cpuMs'
type Columns = Readonly<Record<string, readonly [Contest, Figure]>>

export const rateText = (perSecond: number): string => integer(Number(perSecond.toPrecision(2)))

function textOf(value: number | undefined, figure: Figure): string {
  if (value === undefined) return 'no fence'
  if (figure === 'cpuMs') return `${rateText(1000 * value)} µs`
  return figure === 'perSecond' ? rateText(value) : duration(value)
}

const FREE: Columns = {
  'a call, at random': ['random', 'callMs'],
  'until its work': ['random', 'waitMs'],
  [`until its work, ${SHARED.hotNames} shared names`]: ['shared', 'waitMs'],
  '64 names': ['many', 'perSecond'],
  'CPU for each': ['many', 'cpuMs'],
  '64 names, 5 ms': ['atWork', 'perSecond'],
  'one at a time': ['one', 'perSecond'],
  'on loopback': ['near', 'perSecond'],
}

const HOT: Columns = {
  '1 ms': ['hot', 'perSecond'],
  'longest wait': ['hot', 'longestWaitMs'],
  '1 ms, fenced': ['fenced', 'perSecond'],
  'longest wait, fenced': ['fenced', 'longestWaitMs'],
  '50 ms': ['long', 'perSecond'],
  'longest wait, 50 ms': ['long', 'longestWaitMs'],
}

const LISTS: Columns = {
  [`a call for ${FREE_LIST.listOf} free names`]: ['list', 'callMs'],
  transfers: ['transfers', 'perSecond'],
  'longest wait': ['transfers', 'longestWaitMs'],
}

export function publishedTables(store: string, rows: readonly Row[]): string[] {
  const cells = (row: Row, title: string, columns: Columns) => ({
    [`${title} on ${store}`]: row.name,
    ...Object.fromEntries(
      Object.entries(columns).map(([head, [contest, figure]]) => [
        head,
        textOf(row[contest]?.[figure], figure),
      ]),
    ),
  })
  return [
    table(
      rows.map((row) => ({
        ...cells(row, 'free locks', FREE),
        'requests for each': row.requests?.toFixed(1),
      })),
    ),
    table(rows.map((row) => cells(row, 'a hot lock', HOT))),
    table(rows.map((row) => cells(row, 'lists', LISTS))),
  ]
}

/** Each figure, with its ratios to the previous release's and to the best peer's. */
export function comparison(store: string, [ours, ...peers]: readonly Row[], previous: Row): string {
  const columns = Object.entries({ free: FREE, hot: HOT, lists: LISTS }).flatMap(([kind, each]) =>
    Object.entries(each).map(([head, column]) => [`${kind}: ${head}`, column] as const),
  )
  const lines = columns.map(([head, [contest, figure]]) => {
    const [now, before] = [ours![contest]![figure], previous[contest]![figure]]
    // A peer without a fence is compared by its plain hot lock.
    const theirs = peers.map((peer) => (peer[contest] ?? peer.hot)![figure])
    const best = figure === 'perSecond' ? Math.max(...theirs) : Math.min(...theirs)
    const beside = (other: number): string => `${textOf(other, figure)} (${(now / other).toFixed(2)})`
    return {
      [`on ${store}`]: head,
      checkout: textOf(now, figure),
      [`${previous.name} (ratio)`]: beside(before),
      'best peer (ratio)': peers.length === 0 ? '-' : beside(best),
    }
  })
  return table(lines)
}
