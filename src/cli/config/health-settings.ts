/** What the health checks of `run` and `serve` have in common. */
import type { HealthCheck, HealthOptions } from '../../election/health/health.ts'
import type { Resolved } from './config.ts'
import type { SettingValues } from './settings.ts'

type HealthKey = 'healthInterval' | 'healthTimeout' | 'healthFailures' | 'healthSuccesses'

export function healthOptions(check: HealthCheck, values: Pick<SettingValues, HealthKey>): HealthOptions {
  return {
    check,
    intervalMs: values.healthInterval,
    timeoutMs: values.healthTimeout,
    failures: values.healthFailures,
    successes: values.healthSuccesses,
  }
}

/** Returns a warning for each health setting that the command ignores. */
export function unusedHealthSettings(resolved: Resolved, command: 'run' | 'serve'): readonly string[] {
  const { health, healthUrl, healthInterval, healthTimeout, healthFailures, healthSuccesses } = resolved
  const isRun = command === 'run'
  const isCampaigningSidecar = !isRun && !resolved.observe.value
  const warnings: string[] = []
  if (health.value !== undefined && isCampaigningSidecar)
    warnings.push(`the health command (${health.source}) has no effect: only \`mandate run\` checks it`)
  if (healthUrl.value !== undefined && !isCampaigningSidecar)
    warnings.push(
      `the health URL (${healthUrl.source}) has no effect: only \`mandate serve\` without --observe checks it`,
    )
  const [check, flag] = isRun ? [health, '--health COMMAND'] : [healthUrl, '--health-url URL']
  for (const { source } of [healthInterval, healthTimeout, healthFailures, healthSuccesses])
    if (check.value === undefined && source.startsWith('flag '))
      warnings.push(`the ${source} has no effect: add ${flag}`)
  return warnings
}
