// The README's few figures. They quote the table of handovers in docs/performance.md, so they cannot disagree with it.
import { tablesOf, wrap } from './page.mjs'

/** A cell without its slowest trial. */
function brief(row, column) {
  const gap = /^\*\*(.+?)\*\*/.exec(row?.[column] ?? '')?.[1] ?? '-'
  return gap === 'lease' ? `up to ${row.lease}` : gap
}

/** `page` is the text of docs/performance.md. */
export function headlineOf(page) {
  const [rows] = tablesOf(page, 'handover')
  const rowOf = (store, name) =>
    rows.find((row) => row.store === store && row.candidates.replace(/ [\d.]+$/, '') === name)
  const [ours, advisory] = [rowOf('PostgreSQL', 'Mandate'), rowOf('PostgreSQL', 'pg_advisory_lock')]
  const clientGo = rowOf('Kubernetes', 'client-go')
  const besideGo =
    clientGo === undefined ? '' : `, where ${clientGo.candidates} needs ${brief(clientGo, 'SIGTERM')}`
  return wrap(
    `When a leader shuts down, its successor works after a median of ${brief(ours, 'SIGTERM')} on PostgreSQL, where ` +
      `a plain advisory lock needs ${brief(advisory, 'SIGTERM')}. On Kubernetes the median is ` +
      `${brief(rowOf('Kubernetes', 'Mandate'), 'SIGTERM')}${besideGo}. After a crash, Mandate waits ` +
      `${brief(ours, 'kill -9')} for its lease on PostgreSQL, whereas the advisory lock moves on after ` +
      `${brief(advisory, 'kill -9')}.`,
  )
}
