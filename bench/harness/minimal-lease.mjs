// The least that a fenced lease on PostgreSQL can do, as the floor of a handover: one row with a token and an expiry,
// a release that notifies without a flush, and one prepared bid. It handles no reconnects, failovers or clock steps.
import pg from 'pg'

const LEASE_MS = 10_000

const SETUP = `SELECT pg_advisory_xact_lock(1);
  CREATE TABLE IF NOT EXISTS minimal_lease (name text PRIMARY KEY, token bigint, holder text, until timestamptz);
  LISTEN minimal_lease`
/** This also renews. */
const BID = `INSERT INTO minimal_lease AS lease VALUES ($1, 1, $2, clock_timestamp() + interval '${LEASE_MS} ms')
  ON CONFLICT (name) DO UPDATE
  SET token = lease.token + (lease.holder IS DISTINCT FROM $2)::int, holder = $2, until = excluded.until
  WHERE lease.holder = $2 OR lease.until < clock_timestamp() RETURNING token`
const RELEASE = `UPDATE minimal_lease SET holder = NULL, until = 'epoch' WHERE name = $1 AND holder = $2
  RETURNING set_config('synchronous_commit', 'off', true), pg_notify('minimal_lease', $1)`

/** Campaigns, calls `onElected` with an `isValid` function, and resolves with a function that releases. */
export async function minimalLease(url, name, onElected) {
  const client = new pg.Client(url)
  const values = [name, String(process.pid)]
  let token
  let deadline = 0
  let isStopping = false

  async function bid() {
    if (isStopping) return
    const sentAt = performance.now()
    const [row] = (await client.query({ name: 'bid', text: BID, values })).rows
    if (row === undefined || isStopping) return
    deadline = sentAt + LEASE_MS
    if (row.token !== token) onElected(() => performance.now() < deadline)
    token = row.token
  }

  await client.connect()
  await client.query(SETUP)
  client.on('notification', ({ payload }) => payload === name && void bid())
  setInterval(() => void bid(), LEASE_MS / 3)
  await bid()
  return () => {
    isStopping = true
    deadline = 0
    return client.query(RELEASE, values)
  }
}
