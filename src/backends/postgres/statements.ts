/**
 * The statements of `postgres()`. `mandate_store` has one row. `mandate_session` has one for each process, so that one
 * UPDATE renews all that a process leads. All times come from `clock_timestamp()`, because `now()` is the start of the
 * transaction.
 *
 * Two sessions never hold one election, because `take` deletes the row of the expired session first. If that session is
 * renewed at the same moment, either the renewal comes first and nothing is deleted, or it finds no row. `take` also
 * names the token that was read, and each win and release raises it.
 *
 * `mandate_election.seen` is the token that the leader had read before its win. In token mode its bits are inverted, so
 * that tables of earlier versions need no new column.
 *
 * Each INSERT names its key, so it fails on a table without one. A restore adds the keys last, and would fail on a
 * second row.
 */
import { createHash } from 'node:crypto'
import { LOCK_WAIT_S } from '../database/lock-wait.ts'

/** If the connection of a leader breaks, it has so long to take its lock again. */
const GRACE_S = 0.01

const inMs = (parameter: string): string => `clock_timestamp() + ${parameter}::float8 * interval '1 ms'`
const leftMs = (until: string): string =>
  `greatest(0, extract(epoch FROM ${until} - clock_timestamp()) * 1000)::float8`

export type Statements = ReturnType<typeof statementsFor>

/** The channel for notices. PostgreSQL allows 63 bytes, and a prefix with a schema may have more. */
export function channelOf(prefix: string): string {
  return prefix.length <= 63 ? prefix : createHash('sha256').update(prefix).digest('hex').slice(0, 32)
}

/** The table names begin with `prefix`, which may include a schema. */
export function statementsFor(prefix: string) {
  const channel = channelOf(prefix)
  // A schema may be named as a keyword is, such as `user`.
  const quoted = prefix.replace(/^(\w+)\./, '"$1".')
  const [store, session, election] = ['store', 'session', 'election'].map((table) => `${quoted}_${table}`)
  /** Changes when the newest writes may be lost: a standby was promoted, or a backup or a dump restored. */
  const TIMELINE = `(left(pg_walfile_name(pg_current_wal_lsn()), 8) || '.' || '${store}'::regclass::oid)`
  /** Without this, a crash of the server could undo a win, a renewal or a release, and then two candidates would lead, or none. */
  const durably = `CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) END`
  const nextToken = 'greatest($7::bigint + 1, floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint)'
  /** In the format that `Notices.received` reads. */
  const notify = (token: string, by: string, name: string): string =>
    `pg_notify('${channel}', concat(${token}, ' ', ${by}, ' ', ${name}))`
  /**
   * The locks of a session, and the waits for them. Each connection of the session locks its own number, because the server may notice late
   * that an earlier connection is lost.
   */
  const locksOf = (id: string): string =>
    `FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND classid = hashtext(${id})::oid`
  return {
    // One request is one transaction. Without the lock, two processes could not create the tables at the same time.
    schema: [
      `SELECT pg_advisory_xact_lock(7218);
CREATE TABLE IF NOT EXISTS ${store} (
  one boolean PRIMARY KEY CHECK (one), scope text NOT NULL, timeline text NOT NULL, quiet_until timestamptz NOT NULL);
CREATE TABLE IF NOT EXISTS ${session} (
  candidate text PRIMARY KEY, id text NOT NULL UNIQUE, expires_at timestamptz NOT NULL, lease interval NOT NULL)
  WITH (fillfactor = 50);
CREATE TABLE IF NOT EXISTS ${election} (
  name text PRIMARY KEY, token bigint NOT NULL, seen bigint, session text, holder text, metadata text)`,
      `INSERT INTO ${store} VALUES (true, gen_random_uuid(), ${TIMELINE}, 'epoch') ON CONFLICT (one) DO NOTHING`,
    ],
    scope: `SELECT 'postgres:' || scope AS answer FROM ${store}`,
    /** The schemas with such tables, that of this login first. A prefix with a schema finds none. */
    schemas: `SELECT nspname::text AS answer FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relname = '${store}' ORDER BY c.oid <> '${store}'::regclass, 1`,
    /** The tables that look empty to this login, because they have row-level security and no policy for it. */
    hidden: `SELECT t::text AS answer FROM unnest(ARRAY[to_regclass('${session}'), to_regclass('${election}')]) t
WHERE row_security_active(t) AND NOT EXISTS (SELECT FROM pg_policy, unnest(polroles) r
  WHERE polrelid = t AND polpermissive AND polcmd IN ('r', '*') AND (r = 0 OR pg_has_role(r, 'USAGE')))`,
    quiet: `UPDATE ${store} SET timeline = ${TIMELINE}, quiet_until = greatest(${inMs('$1')},
  clock_timestamp() + (SELECT max(lease) FROM ${session} WHERE expires_at + lease > clock_timestamp()))
WHERE timeline <> ${TIMELINE}`,
    // FOR UPDATE reads the renewal that the INSERT has waited for, which the snapshot lacks.
    join: `WITH mine AS (
  INSERT INTO ${session} AS known (candidate, id, expires_at, lease)
  VALUES ($1, $2, ${inMs('$3')}, $4::float8 * interval '1 ms')
  ON CONFLICT (candidate) DO UPDATE SET id = excluded.id, expires_at = excluded.expires_at, lease = excluded.lease
  WHERE known.expires_at <= clock_timestamp() OR known.id = excluded.id RETURNING id
) SELECT CASE WHEN EXISTS (SELECT FROM mine) THEN 0 ELSE
  coalesce((SELECT greatest(1, ${leftMs('expires_at')}) FROM ${session} WHERE candidate = $1 FOR UPDATE), 1) END AS answer`,
    renew: `UPDATE ${session} SET expires_at = ${inMs('$2')} WHERE id = $1 AND expires_at > clock_timestamp()
RETURNING ${TIMELINE} AS answer, ${durably}`,
    leave: `WITH gone AS (DELETE FROM ${session} WHERE id = $1 RETURNING id)
SELECT ${notify('token', 'gone.id', 'name')} FROM ${election}, gone WHERE session = gone.id`,
    read: `WITH renewed AS (
  UPDATE ${session} SET expires_at = ${inMs('$3')} WHERE id = $2 AND expires_at > clock_timestamp() RETURNING 1
) SELECT e.token::text, e.session, e.holder, e.metadata, o.timeline <> ${TIMELINE} AS is_moved,
  EXISTS (SELECT FROM renewed) AS is_renewed, s.expires_at > clock_timestamp() AS is_held,
  ${leftMs('greatest(s.expires_at, o.quiet_until)')} AS free_in_ms, e.seen < 0 AS is_by_token,
  ${leftMs('s.expires_at')} / 1000 / extract(epoch FROM s.lease) AS leases_left,
  CASE WHEN e.seen < 0 THEN (SELECT bool_and(granted AND pid <> pg_backend_pid()) ${locksOf('e.session')}) END AS is_unwatched
FROM ${store} o LEFT JOIN ${election} e ON e.name = $1 LEFT JOIN ${session} s ON s.id = e.session`,
    take: `WITH dead AS (
  DELETE FROM ${session} s USING ${election} e
  WHERE e.name = $1 AND e.token = $2::bigint AND s.id = e.session AND s.expires_at <= clock_timestamp() RETURNING s.id
), free AS (
  SELECT e.name FROM ${election} e WHERE e.name = $1 AND e.token = $2::bigint
    AND (e.session IS NULL OR e.session IN (SELECT id FROM dead) OR NOT EXISTS (SELECT FROM ${session} s WHERE s.id = e.session))
  FOR UPDATE SKIP LOCKED -- a transaction of the former leader may lock the row
), mine AS (
  UPDATE ${session} SET expires_at = ${inMs('$4')} WHERE id = $3 AND expires_at > clock_timestamp()
    AND EXISTS (SELECT FROM ${store} WHERE timeline = ${TIMELINE} AND quiet_until <= clock_timestamp())
    AND ($2::bigint = 0 OR EXISTS (SELECT FROM free)) RETURNING id, ${nextToken} AS next
), taken AS (
  UPDATE ${election} e SET token = greatest(e.token + 1, mine.next), seen = e.token # $8::bigint, session = mine.id, holder = $5, metadata = $6
  FROM free, mine WHERE e.name = free.name RETURNING e.name, e.token
), made AS (
  INSERT INTO ${election} (name, token, seen, session, holder, metadata)
  SELECT $1, next, $8::bigint, id, $5, $6 FROM mine WHERE $2::bigint = 0 ON CONFLICT (name) DO NOTHING RETURNING name, token
) SELECT ${durably}, token::text AS answer, ${notify("'-'", '$3::text', 'name')} FROM (TABLE taken UNION ALL TABLE made) won`,
    free: `WITH blocked AS (
  INSERT INTO ${election} (name, token) SELECT $1, 1 WHERE $3::bigint = 0 ON CONFLICT (name) DO NOTHING
), mine AS (
  SELECT name, session = $2 AS is_held FROM ${election} e WHERE name = $1 AND CASE
    WHEN session = $2 THEN token <= $3::bigint OR seen IN ($3::bigint, ~$3::bigint)
    ELSE token = $3::bigint AND NOT EXISTS (SELECT FROM ${session} WHERE id = e.session AND expires_at > clock_timestamp())
  END FOR UPDATE NOWAIT
), freed AS (
  UPDATE ${election} e SET session = NULL, token = e.token + 1 FROM mine WHERE e.name = mine.name RETURNING e.token
) SELECT ${durably}, is_held AS answer, ${notify('freed.token', '$2::text', 'mine.name')} FROM mine, freed`,
    /** Makes `postgresGuard` refuse a token whose release waits for its transactions. Same parameters as `free`. */
    resigned: `INSERT INTO ${election} (name, token)
SELECT chr(2) || name, token FROM ${election} WHERE name = $1 AND session = $2 AND token = $3::bigint
ON CONFLICT (name) DO UPDATE SET token = excluded.token`,
    publish: `WITH mine AS (SELECT name FROM ${election} WHERE name = $1 AND session = $2 FOR UPDATE NOWAIT)
UPDATE ${election} e SET metadata = $3 FROM mine WHERE e.name = mine.name RETURNING ${notify("'-'", '$2::text', 'e.name')}`,
    readMemo: `SELECT metadata FROM ${election} WHERE name = $1`,
    writeMemo: `WITH written AS (
  INSERT INTO ${election} AS known (name, token, metadata) VALUES ($1, 0, $3)
  ON CONFLICT (name) DO UPDATE SET metadata = excluded.metadata WHERE known.metadata = $2 RETURNING 1
) SELECT ${durably} FROM written`,
    lock: `SELECT pg_advisory_lock(hashtext(id), pg_backend_pid()) FROM unnest(string_to_array($1, ' ')) id`,
    unlock: 'SELECT pg_advisory_unlock(hashtext($1), pg_backend_pid())',
    /**
     * Waits until the process of this leader has died, and frees its elections in token mode. The server does both, so
     * this works even if the process that sent the statement has died as well. Does nothing if the leader holds no lock.
     * Answers with the notices that were sent, one a line.
     */
    succeed: (id: string): string => `SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SELECT set_config('lock_timeout', '${LOCK_WAIT_S}s', true), set_config('statement_timeout', '0', true),
  (SELECT set_config('transaction_timeout', '0', true) WHERE current_setting('transaction_timeout', true) <> '0'),
  set_config('synchronous_commit', 'off', true); -- the next win waits for the disk
DO $$
DECLARE
  leader text := convert_from('\\x${Buffer.from(id).toString('hex')}', 'UTF8');
  connection int;
  was_held boolean := false;
  notices text;
BEGIN
  -- Another process waits already.
  IF EXISTS (SELECT ${locksOf('leader')} AND NOT granted) THEN RETURN; END IF;
  LOOP
    SELECT pid INTO connection ${locksOf('leader')} AND granted AND objid = pid::oid LIMIT 1;
    EXIT WHEN NOT FOUND;
    PERFORM pg_advisory_xact_lock_shared(hashtext(leader), connection);
    was_held := true;
    PERFORM pg_sleep(${GRACE_S});
  END LOOP;
  WITH freed AS (
    UPDATE ${election} SET session = NULL, token = token + 1
    WHERE was_held AND session = leader AND seen < 0 RETURNING concat(token, ' ', leader, ' ', name) AS notice
  ) SELECT string_agg(concat(notice, pg_notify('${channel}', notice)), chr(10)) INTO notices FROM freed;
  PERFORM set_config('mandate.notices', notices, true);
EXCEPTION WHEN lock_not_available THEN NULL; -- the leader is alive
END $$;
SELECT current_setting('mandate.notices', true) AS answer`,
  }
}
