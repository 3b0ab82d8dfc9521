/**
 * Keeps a former leader from committing after its successor has begun. Comparing tokens is not enough for that, because
 * a leader may pass the comparison, freeze, and commit after a takeover. So a check also locks the row that it has
 * compared with until its transaction ends, and a successor has to change that row first. `electionCheck` uses the
 * election's own row, if that is in the same database, and `tokenCheck` a table of the guard's own. A frozen leader
 * would keep its lock forever, so successors end such transactions (`marks.ts`, `stale-transactions.ts`).
 *
 * Each check is one anonymous PL/pgSQL block. It takes no parameters and contains no `$`, `?` or backslash, because
 * every ORM has its own syntax for placeholders and would rewrite those.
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

/**
 * Locks the row of the election until the transaction ends, so that no other candidate can win meanwhile.
 *
 * The lock also keeps the row from being released or taken over, so the row goes on showing a former leader's token. If
 * that were enough to pass, overlapping transactions of that leader could keep the row locked forever. The check
 * therefore also requires a live session, and that no resignation is recorded for the token (the row named `chr(2)`
 * and the election).
 *
 * Without `idleMs`, the `backstop` limits the idle time of a transaction that the backend could not find or signal.
 */
export function electionCheck(fence: Fence, { name, idleMs, skipsScan = false }: CheckOptions): string {
  const backstop = `IF NOT (is_marked AND (${backendMaySignal('leader.id')})) THEN
    ${limitIdleTime('leader.lease')}
  END IF;
  ${skipsScan ? '' : warnIfUnbounded(`${name}_session`)}`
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
 * Checks the token against the newest one that the guard's table has seen. A leader's transactions share a lock on
 * that row, so they run together, and a successor's update of the row waits until they have ended. But shared row locks
 * overtake a waiting update, so a busy former leader could keep its successor out. Transactions therefore pass the
 * advisory lock `queue` first, which serves them in order.
 *
 * Usually the token is stored already and no successor is queuing, and the check ends before its loops. Otherwise each
 * round of the inner loop takes these steps:
 *
 * 1. It reads the row, and refuses another scope or an older token. A successor's token is not in the row until it
 *    commits, so the marks of open transactions count as well.
 * 2. If it has waited for `patience`, it ends the transactions with older tokens. A caller's short `lock_timeout` or
 *    `statement_timeout` cuts the patience to half of it, or that caller would give up first on every attempt.
 * 3. It inserts the election's first token, raises an older one, or shares the lock on an equal one. The row may have
 *    changed since step 1, so each statement has its own condition, and only one that finds its row accepts the token.
 *
 * Step 3 waits for its locks with a timeout, and then begins the next round, so that step 2 gets its turn. Unless the
 * patience is shorter, that timeout exceeds `deadlock_timeout`, so that PostgreSQL still detects deadlocks. The
 * caller's own `lock_timeout` applies to all rounds together.
 *
 * If step 3 finds no row, another transaction has stored a token or deleted the row meanwhile. Raising `no_data_found`
 * rolls the step back, which releases its advisory lock, and the outer loop starts another attempt.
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

/** A check that loses the race for the row this often refuses its token. */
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
