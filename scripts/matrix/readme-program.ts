// Runs the README's program that needs no server, as a newcomer would. It has to outlive a lease, because a runtime
// on which the renewal fails passes every shorter test.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

/** The default lease of `local()` is 10 s. */
const RUNS_MS = 13_000
const LIMIT_MS = 120_000
const FOLDER = /(?<=local\(\{ folder: )'[^']+'/

/** `project` is a folder in which Mandate is installed. */
export async function readmeOutlivesLease(
  project: string,
  runtime: string,
  flags: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
  const source = readme.match(/(?<=^```ts\n).*?(?=^```)/gms)?.find((code) => FOLDER.test(code))
  if (source === undefined) throw new Error('no program of the README uses local()')
  const cwd = mkdtempSync(join(project, 'readme-'))
  writeFileSync(join(cwd, 'leader.mjs'), source.replace(FOLDER, JSON.stringify(join(cwd, 'demo'))))

  const options = { cwd, env: { ...process.env, ...env }, timeout: LIMIT_MS, killSignal: 'SIGKILL' } as const
  const child = spawn(runtime, [...flags, 'leader.mjs'], options)
  const [ended, log] = [once(child, 'close'), text(child.stderr)]
  await Promise.race([ended, once(child.stdout, 'data').then(() => sleep(RUNS_MS))])
  const hasLasted = child.kill('SIGTERM')
  const [code] = (await ended) as [number | null]
  if (!hasLasted || code !== 0 || /MandateWarning|\blost\b/.test(await log))
    throw new Error(`the README's program did not lead until SIGTERM (exit code ${code}):\n${await log}`)
}
