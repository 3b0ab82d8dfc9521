// The figures in the README. They quote the tables in docs/performance.md, so that the two pages cannot disagree.
import { rowsOf, table, wrap } from './page.mjs'

const CONTENDERS = {
  'Mandate on PostgreSQL': ['PostgreSQL', 'Mandate'],
  'Token mode (needs fenced writes)': ['PostgreSQL', 'Mandate, token mode'],
  'Advisory lock with timeout': ['PostgreSQL', 'pg_advisory_lock with timeout'],
  '`redis-semaphore`': ['Redis', 'redis-semaphore'],
}

/** The block and the column that each row quotes. */
const EVENTS = {
  'shuts down': ['handover', 'SIGTERM'],
  'is killed': ['handover', 'kill -9'],
  freezes: ['faults', 'paused'],
  'is cut off': ['faults', 'cut off'],
  'loses its connection': ['faults', 'connection closed'],
}

function rowIn(page, block, [store, name]) {
  return rowsOf(page, block).find(
    (row) => row.store === store && row.candidates.replace(/ [\d.]+$/, '') === name,
  )
}

/** A cell without its slowest trial, and without an overlap that ended by itself. */
function brief(row, column) {
  const cell = row?.[column] ?? '-'
  if (cell.includes('overlap over')) return '**two leaders**'
  const gap = /^\*\*(.+?)\*\*/.exec(cell)?.[1] ?? cell.split(',')[0]
  return gap === 'lease' ? `up to ${row.lease}` : gap.replace(/^(.+) lease$/, 'up to $1')
}

function besideClientGo(page) {
  const [ours, theirs] = ['Mandate', 'client-go'].map((name) => rowIn(page, 'handover', ['Kubernetes', name]))
  if ([ours, theirs].some((row) => brief(row, 'SIGTERM') === '-')) return []
  return [
    wrap(
      `On Kubernetes, a shutdown costs ${brief(ours, 'SIGTERM')} with Mandate and ${brief(theirs, 'SIGTERM')} with ` +
        `${theirs.candidates}, which polls every 2 s; after a crash, both wait for the lease.`,
    ),
  ]
}

/** `page` is the text of docs/performance.md. */
export function summaryOf(page) {
  const rows = Object.entries(EVENTS).map(([event, [block, column]]) => {
    const cells = Object.entries(CONTENDERS).map(([title, contender]) => [
      title,
      brief(rowIn(page, block, contender), column),
    ])
    return { 'The leader': event, ...Object.fromEntries(cells) }
  })
  return [table(rows), ...besideClientGo(page)].join('\n\n')
}
