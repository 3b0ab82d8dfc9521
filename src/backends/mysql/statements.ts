/**
 * The statements of `mysql()`, each a transaction of its own. One that writes answers with its `last_insert_id`.
 * `mandate_store` has one row. `mandate_session` has one
 * for each process, so that one UPDATE renews all that it leads. All text is binary: names compare by bytes, whatever
 * the character set.
 */

/**
 * Two sessions never hold one election, because `take` is one UPDATE of three rows: the election, the session that held
 * it, and the session that wins. InnoDB locks the rows that an UPDATE changes and reads their newest version, at each
 * isolation level. If the former session is renewed at the same moment, either the renewal comes first and nothing is
 * taken, or it finds that its session has ended. `take` also names the token that was read, and each win and release
 * raises it.
 *
 * `sysdate` is the present moment. The other clocks stand still during a statement. A statement that waited for a row
 * would then shorten a lease that was renewed meanwhile. The connection is set to UTC, but a hook of the application's
 * pool may change that later.
 */
const NOW = `convert_tz(sysdate(6), @@session.time_zone, '+00:00')`
const LONG_AGO = `'1970-01-01'`
const NOW_US = `timestampdiff(MICROSECOND, ${LONG_AGO}, ${NOW})`
const inMs = (parameter: string): string => `${NOW} + INTERVAL ceil(${parameter} * 1000) MICROSECOND`
const leftMs = (until: string): string => `greatest(0, timestampdiff(MICROSECOND, ${NOW}, ${until}) / 1000)`

/**
 * Changes when a replica is promoted or a backup is restored elsewhere, because the newest writes may be lost then. The
 * first comment is for MySQL.
 */
export const SERVER = `/*!80000 @@server_uuid */ /*M! concat(@@server_id, '@', @@hostname, ':', @@port) */`

/**
 * Part of every write except the schema.
 * `read_only` does not bind users such as root, who would go on at a former primary. A write there
 * also breaks its replication.
 */
export const IS_WRITABLE = `concat(@@global.read_only) IN ('0', 'OFF')`

/**
 * True if `join` may take the row. All its assignments must get the same result, in every `sql_mode`.
 * So this uses `utc_timestamp`, which is constant during a statement.
 */
const MAY_JOIN = 'id = $2 OR expires_at <= utc_timestamp(6)'

export type Statements = ReturnType<typeof statementsFor>

/** `prefix` begins the names of the tables, perhaps with their database. */
export function statementsFor(prefix: string) {
  const [store, session, election] = ['store', 'session', 'election'].map((table) => `${prefix}_${table}`)
  return {
    schema: [
      `CREATE TABLE IF NOT EXISTS ${session} (candidate varbinary(255) PRIMARY KEY, id varbinary(36) NOT NULL UNIQUE,
  expires_at datetime(6) NOT NULL, lease_us bigint NOT NULL) ENGINE=InnoDB`,
      `CREATE TABLE IF NOT EXISTS ${election} (name varbinary(255) PRIMARY KEY, token bigint NOT NULL,
  seen bigint, session varbinary(36), holder varbinary(255), metadata blob) ENGINE=InnoDB`,
      // MySQL commits each CREATE TABLE by itself. `prepare` looks only for this table, so it is created last.
      `CREATE TABLE IF NOT EXISTS ${store} (one tinyint PRIMARY KEY, scope varbinary(36) NOT NULL,
  server varbinary(300) NOT NULL, quiet_until datetime(6) NOT NULL) ENGINE=InnoDB`,
      `INSERT IGNORE INTO ${store} VALUES (1, uuid(), ${SERVER}, ${LONG_AGO})`,
    ],
    scope: `SELECT concat('mysql:', scope) AS answer FROM ${store}`,
    logsStatements: `SELECT 1 FROM dual WHERE @@log_bin AND @@binlog_format = 'STATEMENT'`,
    quiet: `UPDATE ${store} SET server = ${SERVER}, quiet_until = greatest(${inMs('$1')},
  ${NOW} + INTERVAL (SELECT coalesce(max(lease_us), 0) FROM ${session}
    WHERE expires_at + INTERVAL lease_us MICROSECOND > ${NOW}) MICROSECOND)
WHERE one = 1 AND server <> ${SERVER} AND ${IS_WRITABLE}`,
    join: `INSERT INTO ${session} SELECT $1, $2, ${inMs('$3')}, ceil($4 * 1000) FROM dual WHERE ${IS_WRITABLE}
ON DUPLICATE KEY UPDATE
  id = if(${MAY_JOIN}, $2, id), lease_us = if(${MAY_JOIN}, ceil($4 * 1000), lease_us),
  expires_at = if(${MAY_JOIN}, ${inMs('$3')}, expires_at + INTERVAL 0 * last_insert_id(greatest(1, ceil(${leftMs('expires_at')}))) SECOND)`,
    renew: `UPDATE ${session} SET expires_at = ${inMs('$2')} + INTERVAL 0 * last_insert_id(crc32(${SERVER})) SECOND
WHERE id = $1 AND expires_at > ${NOW} AND ${IS_WRITABLE}`,
    /** No row: the server takes writes. */
    isReadOnly: `SELECT 1 FROM dual WHERE NOT ${IS_WRITABLE}`,
    leave: `DELETE FROM ${session} WHERE id = $1 AND ${IS_WRITABLE}`,
    read: `SELECT e.token, e.session, e.holder, e.metadata, o.server <> ${SERVER} AS is_moved, s.expires_at > ${NOW} AS is_held,
  ${leftMs('greatest(coalesce(s.expires_at, o.quiet_until), o.quiet_until)')} AS free_in_ms,
  ${leftMs('s.expires_at')} * 1000 / s.lease_us AS leases_left, if(${IS_WRITABLE}, concat(crc32(${SERVER})), NULL) AS history,
  is_used_lock(coalesce(e.session, '-')) <> connection_id() AS can_hear, @@global.read_only AS read_only
FROM ${store} o LEFT JOIN ${election} e ON e.name = $1 LEFT JOIN ${session} s ON s.id = e.session`,
    make: `INSERT IGNORE INTO ${election} (name, token) SELECT $1, 0 FROM dual WHERE ${IS_WRITABLE}`,
    // $1: election, $2: the token that was read. No row: it has changed, or a transaction holds it.
    test: `SELECT 1 FROM ${election} WHERE name = $1 AND token = $2 FOR UPDATE SKIP LOCKED`,
    take: `UPDATE ${election} e LEFT JOIN ${session} s ON s.id = e.session JOIN ${session} m ON m.id = $3 JOIN ${store} o
SET s.expires_at = ${LONG_AGO}, m.expires_at = ${inMs('$4')}, e.seen = $2, e.session = m.id, e.holder = m.candidate, e.metadata = $6,
  e.token = last_insert_id(greatest(e.token + 1, $7 + 1, ${NOW_US}))
WHERE e.name = $1 AND e.token = $2 AND (s.id IS NULL OR s.expires_at <= ${NOW}) AND m.expires_at > ${NOW}
  AND o.server = ${SERVER} AND o.quiet_until <= ${NOW} AND ${IS_WRITABLE}`,
    free: `UPDATE ${election} e SET token = token + 1 + 0 * last_insert_id(session <=> $2), session = NULL
WHERE name = $1 AND ${IS_WRITABLE} AND if(session = $2, token <= $3 OR seen = $3,
  token = $3 AND (SELECT expires_at > ${NOW} FROM ${session} WHERE id = e.session) IS NOT TRUE)`,
    publish: `UPDATE ${election} SET metadata = $3 WHERE name = $1 AND session = $2 AND ${IS_WRITABLE}`,
    readMemo: `SELECT metadata FROM ${election} WHERE name = $1`,
    writeMemo: `INSERT INTO ${election} (name, token, metadata) SELECT $1, 0, $3 FROM dual WHERE ${IS_WRITABLE}
ON DUPLICATE KEY UPDATE metadata = if(metadata = $2, $3, metadata)`,
    // There are no notices. Each process holds a lock with the name of its session, and gives it up for a moment when
    // it frees an election.
    hold: 'SELECT get_lock($1, 0) AS is_held',
    ring: 'SELECT release_lock($1) AS was_held, get_lock($1, 1) AS is_held',
    drop: 'SELECT release_lock($1) AS was_held',
    // $1: election, $2: the token that was read, $3: the time to wait in s. No row: the election has changed since.
    hear: `SELECT get_lock(session, $3) AS is_free, release_lock(session)
FROM ${election} WHERE name = $1 AND token = $2 AND session IS NOT NULL`,
  }
}
