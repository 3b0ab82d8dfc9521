// The statements on the table of customers. They work with any timestamp column that an ORM creates, because times are
// sent in UTC, and a tick is compared by its text, which has all the digits that a Date would lose.
const utc = (ms) => new Date(ms).toISOString()

export async function dueCustomers(pool, exceptIds, limit) {
  const { rows } = await pool.query(
    `SELECT id, cron, timezone, failures, next_run_at::text AS tick_text, extract(epoch FROM next_run_at) AS seconds
      FROM customers WHERE due_at <= $1 AND id <> ALL($2) ORDER BY due_at LIMIT $3`,
    [utc(Date.now()), exceptIds, limit],
  )
  return rows.map(({ seconds, ...customer }) => ({ ...customer, tick: new Date(Math.round(seconds * 1000)) }))
}

// This and the next one do not match a row whose schedule was edited during the sync, so the edit wins.
export function markDone(client, { id, tick_text }, next) {
  return client.query(
    'UPDATE customers SET next_run_at = $3, retry_at = NULL, failures = 0, error = NULL WHERE id = $1 AND next_run_at = $2',
    [id, tick_text, next && utc(next)],
  )
}

export function markFailed(client, { id, tick_text, failures }, error) {
  const delayMs = 5000 * 2 ** Math.min(failures, 9) * (1 + Math.random() / 2)
  // PostgreSQL cannot store the character 0.
  const why = String(error).replaceAll('\0', '').slice(0, 200)
  return client.query(
    'UPDATE customers SET failures = failures + 1, error = $3, retry_at = $4 WHERE id = $1 AND next_run_at = $2',
    [id, tick_text, why, utc(Date.now() + delayMs)],
  )
}

// Makes all customers that wait for a retry due at `atMs`.
export function endDelays(client, atMs) {
  return client.query('UPDATE customers SET retry_at = $1 WHERE retry_at > $1', [utc(atMs)])
}

export async function hasRetriesDue(pool, atMs) {
  return (await pool.query('SELECT FROM customers WHERE retry_at <= $1 LIMIT 1', [utc(atMs)])).rowCount > 0
}

// Describes the customers that have failed twice in a row or are five minutes late, if there are any.
export async function troubles(pool) {
  const { rows } = await pool.query(
    `SELECT id, coalesce(error, 'late') AS why, count(*) OVER () FROM customers
      WHERE failures >= 2 OR due_at < $1 ORDER BY next_run_at LIMIT 3`,
    [utc(Date.now() - 300_000)],
  )
  const names = rows.map(({ id, why }) => `${id} (${why})`).join(', ')
  return rows.length === 0 ? undefined : `${rows[0].count} failing or late, such as ${names}`
}
