/**
 * In token mode, a leader's connection holds an advisory lock, which the server frees when the process dies. Each
 * connection uses its own lock key, because the server may be slow to notice that an earlier connection is gone.
 */
import { LOCK_WAIT_S } from '../database/leader-death-watch.ts'
import type { TableLocation } from './location.ts'
import { tablesOf } from './schema.ts'

/** $1: session ids, with spaces between them. */
export const LOCK = `SELECT pg_advisory_lock(hashtext(id), pg_backend_pid()) FROM unnest(string_to_array($1, ' ')) id`

export const UNLOCK = 'SELECT pg_advisory_unlock(hashtext($1), pg_backend_pid())'

/** The locks of a session, and the waits for them. */
export const locksOf = (id: string): string =>
  `FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND classid = hashtext(${id})::oid`

/**
 * How long a leader whose connection was reset has to take its lock again. It needs a login and two round trips, which
 * the waiting candidate measures on its own connection. Half of that again allows for variation.
 */
export const graceMsFor = (loginMs: number, roundTripMs: number): number =>
  Math.max(10, Math.ceil(1.5 * (loginMs + 2 * roundTripMs)))

/**
 * Waits until the process of this leader has died, and frees its elections in token mode. The server does both, so this
 * works even if the sender has died as well. Does nothing if the leader holds no lock. Answers with the notifications
 * that were sent, one per line. The block reads its arguments from settings, because `pg_stat_statements` would keep an
 * entry for each of its texts.
 */
export function awaitLeaderDeathSql({ sql, channel }: TableLocation, id: string, graceMs: number): string {
  const { election } = tablesOf(sql)
  return `SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
SELECT set_config('lock_timeout', '${LOCK_WAIT_S}s', true), set_config('statement_timeout', '0', true),
  (SELECT set_config('transaction_timeout', '0', true) WHERE current_setting('transaction_timeout', true) <> '0'),
  set_config('mandate.leader', '${Buffer.from(id).toString('hex')}', true), set_config('mandate.grace', '${graceMs / 1000}', true),
  set_config('synchronous_commit', 'off', true); -- the next win waits for the disk
DO $$
DECLARE
  leader text := convert_from(decode(current_setting('mandate.leader'), 'hex'), 'UTF8');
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
    PERFORM pg_sleep(current_setting('mandate.grace')::float8);
  END LOOP;
  WITH freed AS (
    UPDATE ${election} SET session = NULL, token = token + 1
    WHERE was_held AND session = leader AND seen < 0 RETURNING concat(token, ' ', leader, ' ', name) AS notice
  ) SELECT string_agg(concat(notice, pg_notify('${channel}', notice)), chr(10)) INTO notices FROM freed;
  PERFORM set_config('mandate.notices', notices, true);
EXCEPTION WHEN lock_not_available THEN NULL; -- the leader is alive
END $$;
SELECT current_setting('mandate.notices', true) AS answer`
}
