import { nextTick } from 'mandate/jobs'

const SAVE = `INSERT INTO customers AS old (id, cron, timezone, next_run_at) VALUES ($1, $2, $3, $4)
  ON CONFLICT (id) DO UPDATE SET cron = $2, timezone = $3, retry_at = NULL, failures = 0, error = NULL,
    next_run_at = CASE WHEN (old.cron, old.timezone) = ($2, $3) THEN old.next_run_at ELSE $4 END`

// Call this from your settings form, on any replica. It returns the next run, or null if the last date has passed, and
// throws INVALID_OPTIONS for a bad schedule. Saving an unchanged schedule keeps a tick that is waiting, and retries it
// at once if it has failed, because the customer may just have corrected a password.
export async function saveSchedule(pool, { id, cron, timezone }) {
  const next = nextTick(cron, { timezone })
  await pool.query(SAVE, [id, cron, timezone, next?.toISOString()])
  return next
}
