/** What log collectors and alert routes use: the JSON log of `mandate run`, and the names of the shipped alerts. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { Stage } from '../cli/processes.ts'

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

export function alertNames(): string[] {
  const names = read('deploy/prometheus/alerts.yml').match(/(?<=- alert: )\w+/g) ?? []
  return names.map((name) => `alert ${name}`)
}

/** The fields come from real runs. Some events need a fault, so those come from the code that logs them. */
export async function logNames(): Promise<string[]> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const lines: string[] = []
  for (const command of ['true', './missing']) {
    const run = stage.start([
      'run',
      'billing',
      '--backend',
      'memory://',
      '--log-format',
      'json',
      '--',
      command,
    ])
    await run.ended
    for (const [name, value] of run.events().flatMap(Object.entries))
      if (value !== null) lines.push(`log-field ${name} ${kindOf(value)}`)
    const last = run.events().at(-1)
    lines.push(`log-end ${command} ${last?.event} ${String(last?.['reason'])} ${String(last?.['exitCode'])}`)
  }
  const sources = globSync('src/cli/commands/run/**/*.ts', { cwd: root, exclude: ['**/*.test.ts'] })
  const events = sources.flatMap((path) => read(path).match(/(?<=\bevent: ')\w+/g) ?? [])
  return [...lines, ...events.map((event) => `log-event ${event}`)]
}

const kindOf = (value: unknown): string =>
  typeof value === 'number' && Math.abs(value - Date.now()) < 86_400_000 ? 'ms since 1970' : typeof value
