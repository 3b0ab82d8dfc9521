// The table in the README. It quotes the tables in docs/performance.md, so that the two pages cannot disagree.
import { rowsOf, table } from './page.mjs'

const CONTENDERS = {
  'Mandate on PostgreSQL': { store: 'PostgreSQL', candidates: 'Mandate' },
  '`pg_advisory_lock`': { store: 'PostgreSQL', candidates: 'pg_advisory_lock' },
  '`redis-semaphore`': { store: 'Redis', candidates: 'redis-semaphore' },
}

/** A cell of the handover table without its slowest trial. */
const typical = (cell) => /^\*\*(.+)\*\*/.exec(cell)?.[1] ?? cell

function describe(handover, faults) {
  const leadsOn = faults['cut off: two leaders'].startsWith('still')
  return {
    'shuts down': typical(handover['SIGTERM']),
    'is killed': typical(handover['kill -9']),
    freezes: faults['paused: successor after'],
    'is cut off': leadsOn ? '**two leaders**' : faults['cut off: successor after'],
  }
}

/** `page` is the text of docs/performance.md. */
export function summaryOf(page) {
  const columns = Object.entries(CONTENDERS).map(([title, { store, candidates }]) => {
    const rowIn = (block) => {
      const row = rowsOf(page, block).find((each) => each.store === store && each.candidates === candidates)
      if (row === undefined) throw new Error(`the README needs the figures of ${title} from ${block}`)
      return row
    }
    return { title, cells: describe(rowIn('handover'), rowIn('faults')) }
  })
  return table(
    Object.keys(columns[0].cells).map((event) => ({
      'The leader': event,
      ...Object.fromEntries(columns.map(({ title, cells }) => [title, cells[event]])),
    })),
  )
}
