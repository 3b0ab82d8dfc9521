/** The table of the locks that are held. */
import type { StatusLock } from '../../diagnosis/held-locks.ts'
import type { Overview } from '../overview.ts'
import { lockButton } from './buttons.ts'
import { badge, label, relative, someOf, user, wholeDuration, type State } from './cells.ts'
import { markup, type Markup } from './markup.ts'
import { table } from './table.ts'
import type { View } from './view.ts'

export function lockTable(overview: Overview, view: View): Markup {
  return table(overview.locks, view.query, {
    title: 'Locks',
    keyOf: ({ election }) => election,
    wordsOf: (each) => [each.name, each.lock, stateOf(each).text, each.holder, ...each.waiting],
    columns: {
      Lock: ({ name, lock }) =>
        markup`${label(lock)}${name === overview.name ? '' : markup`<small>${user(name)}</small>`}`,
      Status: (lock) => statusCell(lock, overview.at),
      Holder: ({ holder }) => label(holder),
      'Held for': ({ heldMs }) => wholeDuration(heldMs),
      Waiting: ({ waiting }) => someOf(waiting),
      Token: ({ token }) => token,
      Actions: (lock) => lockButton(lock, overview, view),
    },
  })
}

function statusCell(lock: StatusLock, nowMs: number): Markup {
  if (lock.askedToStopAt === null) return badge(stateOf(lock))
  // The time is from the holder's clock.
  const when = relative(Math.min(lock.askedToStopAt, nowMs), nowMs)
  return markup`${badge(stateOf(lock))}<small>asked to stop ${when}</small>`
}

function stateOf({ isStuck, askedToStopAt }: StatusLock): State {
  if (isStuck) return { tone: 'bad', text: 'stuck' }
  return askedToStopAt === null ? { tone: 'good', text: 'held' } : { tone: 'busy', text: 'stopping' }
}
