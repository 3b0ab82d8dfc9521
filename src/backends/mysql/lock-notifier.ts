/**
 * MySQL has no notifications. Instead, each process holds a named lock for its session, which the others wait for, and
 * releases it briefly ("rings") when it changes an election. The ring travels with that change (`statements.ts`).
 */
import type { TableEnv } from '../database/define-database.ts'
import type { Call, NamedRow } from '../database/election-table.ts'
import type { Link } from '../database/link.ts'
import { LOCK_WAIT_S, LeaderDeathWatch, type WatchedLeader } from '../database/leader-death-watch.ts'
import { isElection } from '../database/row-names.ts'
import type { Connection, ConnectionSource } from './clients.ts'
import { tablesOf } from './statements.ts'

const STATEMENTS = {
  hold: 'SELECT get_lock($1, 0) AS is_held',
  drop: 'SELECT release_lock($1) AS was_held',
}

/** A busy lock has a new holder within this time, and its waiters should not log in again for each. */
const KEEP_MS = 250

export class LockNotifier {
  readonly #link: Link<Connection>
  /** Absent if there is only one connection. */
  readonly #deathWatch: LeaderDeathWatch<Connection> | undefined

  constructor(link: Link<Connection>, source: ConnectionSource, prefix: string, o: TableEnv) {
    this.#link = link
    // If the election has changed since it was read, this statement finds no row and so does not wait.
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
    if (isPool) this.#deathWatch = new LeaderDeathWatch({ ...o, open, wait, leaders: 1, keepMs: KEEP_MS })
  }

  /** True if the readers of this row will be woken when its leader rings. */
  hears({ name, token, sessionRow }: NamedRow): boolean {
    if (sessionRow === null || !isElection(name)) return false
    return this.#deathWatch?.tryWatch({ election: name, session: sessionRow.id, token }) === true
  }

  /**
   * Releases a session's lock (`drop`), or takes it again (`hold`), since a lock ends with its connection. It
   * never rejects, because elections fall back to polling without locks.
   */
  async use(how: keyof typeof STATEMENTS, session: string, { signal }: Call): Promise<void> {
    const lock = async ({ locks, query }: Connection): Promise<void> => {
      if (locks.has(session) !== (how !== 'hold')) return
      const [row] = await query(STATEMENTS[how], [session])
      // Taking the lock can fail, because a lost connection may still hold it.
      if (row?.['is_held'] === '1') locks.add(session)
      else locks.delete(session)
    }
    await this.#link.run(signal, lock).catch(() => undefined)
  }

  async close(): Promise<void> {
    await this.#deathWatch?.close()
  }
}
