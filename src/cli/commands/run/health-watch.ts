/** Runs the command of `--health` as the health check of `run`. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import { healthSettings, HealthWatch } from '../../../election/health.ts'
import { readable } from '../../terminal/error-text.ts'
import { healthCommand } from './health-command.ts'
import { unmarked } from './process-tree.ts'
import type { RunLog } from './run-log.ts'
import type { RunPlan } from './run-plan.ts'

/** Returns null if `--health` is not set. */
export function healthWatch(plan: RunPlan, backend: Backend<Guarantee>, log: RunLog): HealthWatch | null {
  if (plan.health === undefined) return null
  // The check gets no token, because it runs whether or not this process leads.
  const env = { ...unmarked(process.env), MANDATE_ELECTION: plan.election, MANDATE_ID: plan.id }
  const settings = healthSettings(
    {
      check: healthCommand(plan.health, env),
      intervalMs: plan.healthInterval,
      timeoutMs: plan.healthTimeout,
      failures: plan.healthFailures,
      successes: plan.healthSuccesses,
    },
    'health',
  )
  const report = ({ error }: { readonly error: unknown }): void =>
    log.warn('unhealthy', `unhealthy, so this candidate does not campaign: ${readable(error)}`)
  return new HealthWatch(settings, { clock: backend.env.clock, report }, 'health check')
}
