/** What `mandate status` prints about locks: how many are held, and the longest holds. */
import type { StatusLock } from '../../diagnosis/held-locks.ts'
import { counted } from '../../diagnosis/problems.ts'
import { roughDuration } from '../../input/duration.ts'
import { table } from '../terminal/table.ts'

const SHOWN_MAX = 5

export function lockTexts(locks: readonly StatusLock[]): string[] {
  if (locks.length === 0) return []
  const rows = locks
    .slice(0, SHOWN_MAX)
    .map(({ lock, holder, token, heldMs, askedToStopAt, isStuck, waiting, election }) => [
      lock,
      holder,
      token,
      heldMs === null ? '-' : roughDuration(heldMs),
      isStuck ? 'stuck' : askedToStopAt === null ? 'held' : 'asked to stop',
      waiting.join(', ') || '-',
      election,
    ])
  const rest =
    locks.length > SHOWN_MAX ? `, of which these ${SHOWN_MAX} for the longest time: --json lists all` : ''
  return [
    `${table(['LOCK', 'HOLDER', 'TOKEN', 'HELD FOR', 'STATE', 'WAITING', 'ELECTION'], rows)}\n${counted(locks.length, 'lock')} held${rest}`,
  ]
}
