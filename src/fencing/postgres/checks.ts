/**
 * The guard's checks, each as one anonymous PL/pgSQL block. They take no parameters and contain no `$`, `?` or backslash,
 * because every ORM has its own syntax for placeholders and would rewrite those.
 */
import type { Fence } from '../guard.ts'
import { mark, markedTransactions } from './marks.ts'
import {
  backendMaySignal,
  IDLE_SETTING,
  limitIdleTime,
  REMEDY,
  staleTransactions,
  terminate,
  warnIfUnbounded,
} from './stale-transactions.ts'

/** SQLSTATE codes. PostgreSQL leaves the class MD to applications. */
export const STALE_TOKEN = 'MD001'
export const FOREIGN_SCOPE = 'MD002'
export const NO_ACTIVE_TRANSACTION = '25P01'

/** The first key of the advisory lock at which transactions queue. */
export const LOCK_CLASS = 7218
/** How long a newer leader waits for the transactions of former ones before it ends them. */
export const GRACE_MS = 10_000

/** Returns a row if the last quiet check of this transaction accepted its token. */
export const WAS_ACCEPTED = "SELECT 1 WHERE current_setting('mandate.fence', true) = 'accepted'"

export interface CheckOptions {
  /** The guard's own table, or the prefix of the backend's tables. */
  readonly name: string
  readonly idleMs: number | undefined
  /** If set, a refusal raises no error and the transaction stays usable. `WAS_ACCEPTED` then returns the result. */
  readonly isQuiet?: boolean
  /** Leaves out the scan for logins that could not end the transaction. */
  readonly skipsScan?: boolean
}

/** Locks the row of the election until the transaction ends, so that no other candidate can win meanwhile. */
export function electionCheck(fence: Fence, { name, idleMs, skipsScan = false }: CheckOptions): string {
  const backstop = `IF NOT (is_marked AND (${backendMaySignal('leader.id')})) THEN
    ${limitIdleTime('leader.lease')}
  END IF;
  ${skipsScan ? '' : warnIfUnbounded(`${name}_session`)}`
  // The check also reads the session and the resignation record. Otherwise a former leader's overlapping transactions
  // could keep the row locked forever.
  return block(`DECLARE ${variablesOf(fence)}
  marked_as text := '${name}_election'::regclass::oid || ' ' || own_election;
  leader record;
BEGIN
  ${prelude(fence, idleMs)}
  IF own_scope NOT LIKE 'postgres:%' THEN ${raiseForeign("'postgres:'")}; END IF;
  SELECT s.id, s.lease INTO leader FROM ${name}_election e JOIN ${name}_session s ON s.id = e.session
  WHERE e.name = own_election AND e.token = own_token AND s.expires_at > clock_timestamp()
    AND NOT EXISTS (SELECT FROM ${name}_election r WHERE r.name = chr(2) || own_election AND r.token = own_token)
    AND own_scope = (SELECT 'postgres:' || scope FROM ${name}_store) FOR SHARE OF e;
  IF NOT FOUND THEN ${RAISE_STALE}; END IF;
  ${idleMs === undefined ? backstop : ''}
END`)
}

/**
 * Locks the row of the newest token until the transaction ends, after storing the token if it is newer still.
 *
 * Shared row locks overtake a waiting update, so a busy former leader could keep its successor out. Transactions
 * therefore queue at an advisory lock first. Whoever waits there wakes up regularly to end stale transactions, but only
 * after `deadlock_timeout`, so that PostgreSQL still detects deadlocks. A caller with a short `lock_timeout` or
 * `statement_timeout` ends them halfway through it, because it would otherwise give up first on every attempt.
 */
export function tokenCheck(fence: Fence, { name: table, idleMs, isQuiet = false }: CheckOptions): string {
  const row = 'election = own_election AND scope = own_scope'
  const share = `PERFORM FROM ${table} WHERE ${row} AND token = own_token FOR SHARE`
  const finish = (result: string): string => `PERFORM set_config('mandate.fence', '${result}', true); RETURN`
  const refuse = (raise: string): string => (isQuiet ? finish('refused') : raise)
  return block(`DECLARE ${variablesOf(fence)}
  marked_as text := concat_ws(' ', '${table}'::regclass::oid, md5(own_scope), own_election);
  queue int := hashtext('${table}'::regclass::oid::text || own_election);
  own_timeout text := current_setting('lock_timeout');
  own_role text := current_setting('role');
  patience interval := least('${GRACE_MS} ms', nullif(own_timeout, '0')::interval / 2,
    nullif(current_setting('statement_timeout'), '0')::interval / 2);
  newest record;
BEGIN
  ${prelude(fence, idleMs)}
  PERFORM FROM ${table} WHERE ${row} AND token = own_token;
  IF FOUND AND pg_try_advisory_xact_lock_shared(${LOCK_CLASS}, queue) THEN
    ${share};
    IF FOUND THEN ${finish('accepted')}; END IF;
  END IF;
  FOR attempt IN 1..${ATTEMPTS_MAX} LOOP LOOP
    SELECT scope, token INTO newest FROM ${table} WHERE election = own_election;
    IF newest.scope <> own_scope THEN ${refuse(raiseForeign('newest.scope'))}; END IF;
    IF newest.token > own_token OR EXISTS (SELECT FROM ${markedTransactions('marked_as')} m WHERE m.token > own_token)
    THEN ${refuse(RAISE_STALE)}; END IF;
    BEGIN
      IF clock_timestamp() >= statement_timestamp() + patience THEN
        PERFORM pg_stat_clear_snapshot();
        PERFORM ${terminate(staleTransactions('marked_as', 'own_token - 1'))};
        PERFORM set_config('role', own_role, true);
      END IF;
    EXCEPTION WHEN insufficient_privilege THEN
      RAISE WARNING 'mandate: cannot end a transaction of the former leader of % (%): ${REMEDY}', own_election, SQLERRM;
    END;
    BEGIN
      PERFORM set_config('lock_timeout', ceil(extract(epoch FROM least(patience,
        current_setting('deadlock_timeout')::interval + '100 ms')) * 1000)::int::text, true);
      IF newest.token IS NULL THEN
        INSERT INTO ${table} (election, scope, token) VALUES (own_election, own_scope, own_token)
        ON CONFLICT (election) DO NOTHING;
      ELSIF newest.token < own_token THEN
        PERFORM pg_advisory_xact_lock(${LOCK_CLASS}, queue);
        UPDATE ${table} SET token = own_token WHERE ${row} AND token < own_token;
      ELSE
        PERFORM pg_advisory_xact_lock_shared(${LOCK_CLASS}, queue);
        ${share};
      END IF;
      IF NOT FOUND THEN RAISE no_data_found; END IF;
      PERFORM set_config('lock_timeout', own_timeout, true);
      ${finish('accepted')};
    EXCEPTION
      WHEN no_data_found THEN EXIT;
      WHEN lock_not_available THEN
        IF clock_timestamp() >= statement_timestamp() + nullif(own_timeout, '0')::interval THEN RAISE; END IF;
    END;
  END LOOP; END LOOP;
  ${refuse(RAISE_STALE)};
END`)
}

/** A check releases its lock and starts over if another transaction has stored a token or deleted the row meanwhile. */
const ATTEMPTS_MAX = 5

/** A statement that begins at the same instant as its transaction is the only one in it. */
const REQUIRE_TRANSACTION = `IF statement_timestamp() = transaction_timestamp() AND current_query() LIKE 'DO %' THEN
    RAISE 'mandate: the token is checked outside of a transaction, where it protects nothing'
    USING ERRCODE = '${NO_ACTIVE_TRANSACTION}';
  END IF;`

/** Safety does not depend on the marks, so a server may refuse their advisory locks. */
function prelude({ token }: Fence, idleMs: number | undefined): string {
  const marks = mark('marked_as', token, { isExempt: idleMs !== undefined })
  const limitIdle = `PERFORM set_config(${IDLE_SETTING}, '${idleMs}', true) WHERE current_setting(${IDLE_SETTING}) = '0';`
  return `${REQUIRE_TRANSACTION}
  BEGIN
    PERFORM ${marks};
    is_marked := true;
  EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR undefined_function THEN NULL;
  END;
  ${idleMs === undefined ? '' : limitIdle}`
}

const RAISE_STALE = `RAISE 'mandate: token % no longer leads the election %', own_token, own_election
    USING ERRCODE = '${STALE_TOKEN}'`

const raiseForeign = (expected: string): string =>
  `RAISE 'mandate: the election % is not guarded by tokens of the scope %', own_election, own_scope
    USING ERRCODE = '${FOREIGN_SCOPE}', DETAIL = ${expected}`

const variablesOf = ({ election, scope, token }: Fence): string => `
  own_election text := ${literal(election)};
  own_scope text := ${literal(scope)};
  own_token bigint := ${token};
  is_marked boolean := false;`

/** In hexadecimal, no text can be mistaken for SQL or for a placeholder. */
const literal = (text: string): string =>
  `convert_from(decode('${Buffer.from(text).toString('hex')}', 'hex'), 'UTF8')`

const block = (code: string): string => `DO '${code.replaceAll("'", "''")}'`
