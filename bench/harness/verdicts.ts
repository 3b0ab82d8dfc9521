// The table of wins and losses that opens docs/performance.md. It quotes the published tables and judges by their
// figures, so it cannot disagree with them.
import { table, tablesOf } from './page.mjs'

/** A contender and its cell in a published table. */
type Entry = readonly [name: string, cell: string]
type Row = Readonly<Record<string, string>>

interface Figure {
  readonly text: string
  /** Lower is better, so a rate is inverted. */
  readonly cost: number
}

interface Contest {
  readonly what: string
  readonly store: string
  readonly block: string
  /** The name of our contender, if it is not the one that is called Mandate. */
  readonly ours?: string
  readonly entriesOf: (rows: readonly Row[]) => Entry[]
  readonly figureOf: (cell: string) => Figure | undefined
  /** The verdicts for a win and for a loss, if those are not about speed. */
  readonly words?: readonly [string, string]
}

/** Two runs of a benchmark can differ by this factor, so a smaller lead is no win. */
const NOISE = 1.25

/** Reads the first time in a cell. */
function time(cell: string): Figure | undefined {
  const [text, amount, unit] = /([\d.]+) (m?s)\b/.exec(cell) ?? []
  if (text === undefined) return undefined
  const cost = Number(amount) * (unit === 's' ? 1000 : 1)
  return { text: cell.startsWith('up to') ? `up to ${text}` : text, cost }
}

function rate(cell: string): Figure | undefined {
  const perSecond = Number(cell.replaceAll(',', ''))
  return Number.isNaN(perSecond) ? undefined : { text: `${cell} a second`, cost: 1 / perSecond }
}

function overlap(cell: string): Figure | undefined {
  if (cell === '-') return undefined
  const text = /overlap [^*]+/.exec(cell)?.[0]
  return text === undefined ? { text: 'no overlap', cost: 0 } : { text, cost: time(text)!.cost }
}

/** For a table with a row for each store and contender. A wait for the lease counts as the whole lease. */
const onStore = (store: string, column: string) => (rows: readonly Row[]) =>
  rows
    .filter((row) => row['store'] === store)
    .map(({ candidates, lease, [column]: cell = '-' }): Entry => [
      candidates!,
      cell.startsWith('**lease**') ? `up to ${lease}` : cell,
    ])

/** For tables whose first column names the contenders. */
const inColumn = (column: string) => (rows: readonly Row[]) =>
  rows.filter((row) => column in row).map((row): Entry => [Object.values(row)[0]!, row[column]!])

const QUEUES = { PostgreSQL: ['pg-boss', 'Graphile Worker'], Redis: ['BullMQ'] }

/** For a table of jobs, which has a column for each contender. */
const besideQueues = (store: keyof typeof QUEUES, title: string) => (rows: readonly Row[]) => {
  const row = rows.find((each) => each[''] === title) ?? {}
  const cells = { ...row, Mandate: row[`Mandate on ${store}`] } as Partial<Row>
  return ['Mandate', ...QUEUES[store]].map((name): Entry => [name, cells[name] ?? '-'])
}

const LOCKS = { PostgreSQL: 'postgres', Redis: 'redis', MariaDB: 'mysql', MongoDB: 'mongodb' }
const BOTH = ['PostgreSQL', 'Redis'] as const

function handover(what: string, store: string, column: string): Contest {
  return { what, store, block: 'handover', entriesOf: onStore(store, column), figureOf: time }
}

function lock(what: string, store: keyof typeof LOCKS, column: string, figureOf = rate): Contest {
  return { what, store, block: `locks ${LOCKS[store]}`, entriesOf: inColumn(column), figureOf }
}

function job(what: string, store: keyof typeof QUEUES, block: string, row: string): Contest {
  return { what, store, block, entriesOf: besideQueues(store, row), figureOf: time }
}

const CONTESTS: readonly Contest[] = [
  {
    what: 'A leader is cut off',
    store: 'Redis',
    block: 'faults',
    entriesOf: onStore('Redis', 'cut off'),
    figureOf: overlap,
    words: ['safer', 'less safe'],
  },
  ...BOTH.map((store) => job('Lateness of a tick', store, 'jobs queues', 'lateness of a tick')),
  ...BOTH.map((store) => job('Delay of a trigger', store, 'triggers', 'empty work')),
  ...[...BOTH, 'Kubernetes'].map((store) => handover('Handover at a shutdown', store, 'SIGTERM')),
  handover('Takeover after `kill -9`', 'PostgreSQL', 'kill -9'),
  {
    ...handover('Takeover after `kill -9`, token mode', 'PostgreSQL', 'kill -9'),
    ours: 'Mandate, token mode',
  },
  ...([...BOTH, 'MariaDB', 'MongoDB'] as const).map((store) =>
    lock('A free lock', store, 'a call, at random', time),
  ),
  ...BOTH.map((store) => lock('A hot lock, short work', store, '1 ms')),
  lock('A hot lock, fenced work', 'PostgreSQL', '1 ms, fenced'),
  ...BOTH.map((store) => lock('Contended lists of locks', store, 'transfers')),
]

/** The blocks that the table needs, wherever they are published. */
export const quotedBlocks: ReadonlySet<string> = new Set(CONTESTS.map(({ block }) => block))

/** Returns undefined if Mandate or all of its peers are missing from the published table. */
function judge(contest: Contest, pages: string) {
  const { what, store, block, ours = 'Mandate', words = ['faster', 'slower'] } = contest
  const measured = contest.entriesOf(tablesOf(pages, block).flat()).flatMap(([name, cell]) => {
    const figure = contest.figureOf(cell)
    return figure === undefined ? [] : [{ name, ...figure }]
  })
  const own = measured.find(({ name }) => name === ours)
  const [best] = measured
    .filter(({ name }) => !name.startsWith('Mandate'))
    .toSorted((a, b) => a.cost - b.cost)
  if (own === undefined || best === undefined) return undefined

  const isWin = own.cost * NOISE < best.cost
  const isLoss = best.cost * NOISE < own.cost
  const verdict = isWin ? `**${words[0]}**` : isLoss ? words[1] : 'level'
  const peer = best.name.replace(/ [\d.]+$/, '')
  return {
    rank: Number(isLoss) - Number(isWin),
    row: {
      'Mandate is': verdict,
      What: what,
      Store: store,
      Mandate: own.text,
      'Best other': `${best.text} (${peer})`,
    },
  }
}

/** `pages` is the text of all pages with published tables. The wins come first, and the losses last. */
export function verdictsOf(pages: string): string {
  const judged = CONTESTS.flatMap((contest) => judge(contest, pages) ?? [])
  return table(judged.toSorted((a, b) => a.rank - b.rank).map(({ row }) => row))
}
