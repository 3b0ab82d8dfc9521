/** Runs the command of `--health` as the health check of `run`. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import { healthSettings, HealthWatch } from '../../../election/health/health.ts'
import { healthOptions } from '../../config/health-settings.ts'
import { healthCommand } from './health-command.ts'
import { unmarked } from './process-tree.ts'
import type { RunLog } from './run-log.ts'
import type { RunPlan } from './run-plan.ts'

/** Returns null if `--health` is not set. */
export function healthWatch(plan: RunPlan, backend: Backend<Guarantee>, log: RunLog): HealthWatch | null {
  if (plan.health === undefined) return null
  // The check gets no token, because it runs whether or not this process leads.
  const env = { ...unmarked(process.env), MANDATE_ELECTION: plan.election, MANDATE_ID: plan.id }
  const settings = healthSettings(healthOptions(healthCommand(plan.health, env), plan), 'health')
  const report = ({ error }: { readonly error: unknown }): void => log.unhealthy(error)
  return new HealthWatch(
    { ...settings, log: log.health },
    { clock: backend.env.clock, report },
    'health check',
  )
}
