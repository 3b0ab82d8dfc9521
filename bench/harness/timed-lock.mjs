// An advisory lock with its best settings. The server ends a session that has been idle for a lease, so a frozen or
// cut-off holder is replaced, and the holder stops by its own clock before that. It needs PostgreSQL 14.
import pg from 'pg'

const LEASE_MS = 10_000
/** The server's clock may run faster than ours by this fraction. */
const MAX_DRIFT = 0.001

/** `acquire` resolves with an `isValid` function once the lock is held. */
export async function timedLock(url, name) {
  const client = new pg.Client(url)
  let isConnected = true
  let deadline = 0
  const stop = () => (isConnected = false)

  async function heartbeat() {
    // The server's idle timer cannot have started before the request was sent.
    const sentAt = performance.now()
    await client.query('SELECT 1')
    deadline = sentAt + LEASE_MS * (1 - MAX_DRIFT)
    setTimeout(() => void heartbeat().catch(stop), LEASE_MS / 3)
  }

  await client.on('error', stop).on('end', stop).connect()
  await client.query(`SET idle_session_timeout = ${LEASE_MS}`)
  return {
    async acquire() {
      await client.query('SELECT pg_advisory_lock(hashtext($1))', [name])
      // The lock may have been granted long before its answer was read, so only a heartbeat gives a deadline.
      await heartbeat()
      return () => isConnected && performance.now() < deadline
    },
    release() {
      stop()
      return client.end()
    },
  }
}
