import type { SqlConnection } from '../database/sql-requests.ts'
import type { Login } from './survey.ts'

const DIRECT_SETTINGS = {
  // Each statement is planned once, and by the indexes even while a table is small (`plans.ts`).
  plan_cache_mode: 'force_generic_plan',
  enable_seqscan: 'off',
  // The penalty on the scans that remain would make the server compile them.
  jit: 'off',
  // Each statement carries its own conditions, so a stricter level would only roll some of them back.
  default_transaction_isolation: 'read committed',
}

/**
 * Limits the wait for locks (`lock-timeout.ts`) on a session of our own, and tunes the session if the connection is
 * *direct*. Resolves with whether it is. Never rejects, because a server may lack any of these settings.
 *
 * A pooler may hand its session to another client without resetting it. Most make up the pid that they report at login,
 * so the settings are applied only if the server's process has that pid. Pgpool-II passes on the real one, and counts as
 * direct. It keeps a session for one client, and by default resets it afterwards.
 */
export async function applySettings(
  connection: SqlConnection & Login,
  lockTimeoutMs: number,
): Promise<boolean> {
  const limit = `SET lock_timeout = ${lockTimeoutMs}`
  const settings = Object.entries(DIRECT_SETTINGS).map(
    ([name, value]) => `set_config('${name}', '${value}', false)`,
  )
  const tune = `SELECT ${settings.join(', ')} WHERE pg_backend_pid() = ${Number(connection.loginPid) || 0}`
  try {
    return (await connection.query(`${limit}; ${tune}`)).length > 0
  } catch {
    await connection.query(limit).catch(() => undefined)
    return false
  }
}
