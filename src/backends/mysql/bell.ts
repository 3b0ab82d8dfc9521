/**
 * MySQL has no notifications. Instead each process holds a named lock for its session, for which the others wait, and
 * lets go of it for a moment when it changes an election.
 */
import type { TableEnv } from '../database/define-database.ts'
import type { Call, NamedRow } from '../database/election-table.ts'
import type { Link } from '../database/link.ts'
import { LOCK_WAIT_S, LockWait, type WatchedLeader } from '../database/lock-wait.ts'
import { isElection } from '../database/row-names.ts'
import type { Connection, ConnectionSource } from './clients.ts'
import { tablesOf } from './statements.ts'

const STATEMENTS = {
  hold: 'SELECT get_lock($1, 0) AS is_held',
  ring: 'SELECT release_lock($1) AS was_held, get_lock($1, 1) AS is_held',
  drop: 'SELECT release_lock($1) AS was_held',
}

export class Bell {
  readonly #link: Link<Connection>
  /** Absent if there is only one connection. */
  readonly #lockWait: LockWait<Connection> | undefined

  constructor(link: Link<Connection>, source: ConnectionSource, prefix: string, o: TableEnv) {
    this.#link = link
    // It finds no row, and so does not wait, if the election has changed since it was read.
    const hear = `SELECT get_lock(session, ${LOCK_WAIT_S}) AS is_free, release_lock(session)
FROM ${tablesOf(prefix).election} WHERE name = $1 AND token = $2 AND session IS NOT NULL`
    const wait = async (
      { query }: Connection,
      { election, token }: WatchedLeader,
    ): Promise<readonly string[]> => {
      await query(hear, [election, token])
      return []
    }
    const { isPool, connect: open } = source
    if (isPool) this.#lockWait = new LockWait({ ...o, open, wait, leaders: 1 })
  }

  /** True if the readers of this row will be woken when its leader rings. */
  hears({ name, token, lease }: NamedRow): boolean {
    if (lease === null || !isElection(name)) return false
    return this.#lockWait?.covers({ election: name, session: lease.id, token }) === true
  }

  /**
   * Releases the lock of a session for a moment (`ring`) or for good (`drop`), or takes it again (`hold`), since a lock
   * ends with its connection. Never rejects: without locks, elections are polled.
   */
  async use(how: keyof typeof STATEMENTS, session: string, { signal }: Call): Promise<void> {
    const lock = async ({ locks, query }: Connection): Promise<void> => {
      if (locks.has(session) !== (how !== 'hold')) return
      const [row] = await query(STATEMENTS[how], [session])
      // A connection that was lost may still hold it.
      if (row?.['is_held'] === '1') locks.add(session)
      else locks.delete(session)
    }
    await this.#link.run(signal, lock).catch(() => undefined)
  }

  async close(): Promise<void> {
    await this.#lockWait?.close()
  }
}
