// The figures in the README and at the top of docs/performance.md. They quote that page's tables, so they cannot disagree.
import { rowsOf, table, wrap } from './page.mjs'

const CONTENDERS = {
  'Mandate on PostgreSQL': ['PostgreSQL', 'Mandate'],
  'Token mode (needs fenced writes)': ['PostgreSQL', 'Mandate, token mode'],
  'Advisory lock with timeout': ['PostgreSQL', 'pg_advisory_lock with timeout'],
  '`redis-semaphore` with default settings': ['Redis', 'redis-semaphore'],
}

const CLIENT_GO = ['Kubernetes', 'client-go']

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

/** In token mode, a closed connection starts a race, so the winner of one trial says nothing about the next. */
const isRace = (row, column) => column === 'connection closed' && row?.candidates.endsWith('token mode')

/** A cell without its slowest trial, and without an overlap that ended by itself. */
function brief(row, column) {
  if (isRace(row, column)) return 'reconnects or is replaced'
  const cell = row?.[column] ?? '-'
  if (cell.includes('overlap over')) return '**two leaders**'
  const gap = /^\*\*(.+?)\*\*/.exec(cell)?.[1] ?? cell.split(',')[0]
  return gap === 'lease' ? `up to ${row.lease}` : gap.replace(/^(.+) lease$/, 'up to $1')
}

/** client-go's median varies by seconds between runs, so the summary also names the polling period that bounds it. */
function besideClientGo(page) {
  const ours = rowIn(page, 'handover', ['Kubernetes', 'Mandate'])
  if (ours === undefined) return []
  const theirs = rowIn(page, 'handover', CLIENT_GO)
  const measured = theirs === undefined ? '' : `, so the same shutdown costs ${brief(theirs, 'SIGTERM')}`
  return [
    wrap(
      `On Kubernetes, Mandate's standbys watch the Lease, so a shutdown costs ${brief(ours, 'SIGTERM')}. Those of ` +
        `client-go poll it every 2 to 4.4 s${measured}. After a crash, both wait for the lease.`,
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

/** The README's few figures, of which Mandate wins one and loses two. `page` is the text of docs/performance.md. */
export function headlineOf(page) {
  const after = (column, ...contender) => brief(rowIn(page, 'handover', contender), column)
  const advisory = CONTENDERS['Advisory lock with timeout']
  const clientGo = rowIn(page, 'handover', CLIENT_GO)
  const besideGo =
    clientGo === undefined ? '' : `, where ${clientGo.candidates} needs ${brief(clientGo, 'SIGTERM')}`
  return wrap(
    `When a leader shuts down, its successor works after a median of ${after('SIGTERM', 'PostgreSQL', 'Mandate')} on ` +
      `PostgreSQL, where a plain advisory lock needs ${after('SIGTERM', ...advisory)}. On Kubernetes the median is ` +
      `${after('SIGTERM', 'Kubernetes', 'Mandate')}${besideGo}. After a crash, Mandate waits ` +
      `${after('kill -9', 'PostgreSQL', 'Mandate')} for its lease on PostgreSQL, whereas the advisory lock moves on after ` +
      `${after('kill -9', ...advisory)}.`,
  )
}
