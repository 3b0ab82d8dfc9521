// Runs steps on the last build. A step that fails does not stop the others.
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findServer } from '../servers.mjs'
import { onPath } from '../servers/on-path.mjs'
import { hasHistory, NO_HISTORY } from './history.mjs'
import { root } from './steps.mjs'

/**
 * @typedef {import('./steps.mjs').Step} Step
 * @typedef {import('../summary-reporter.mjs').FileResult} FileResult
 * @typedef {{ name: string, ok: boolean, ms: number, note?: string, files?: readonly FileResult[] }} Result
 */

export const isRoot = process.getuid?.() === 0

/** Runs a command, and collects what Vitest reports if the command starts it. */
async function execute([file, ...args], { env = {}, holdsOutput = false } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-check-'))
  const report = join(folder, 'report.json')
  const output = holdsOutput ? 'pipe' : 'inherit'
  const child = spawn(file, args, {
    cwd: root,
    stdio: ['ignore', output, output],
    env: { ...env, ...process.env, MANDATE_TEST_REPORT: report },
  })
  const held = []
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => held.push(chunk))
  const stop = () => child.kill()
  process.once('exit', stop)
  const code = await new Promise((resolve) => {
    child.once('close', resolve).once('error', (error) => resolve(console.error(error.message)))
  })
  process.off('exit', stop)
  const files = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : []
  rmSync(folder, { recursive: true })
  return { ok: code === 0, files, output: Buffer.concat(held) }
}

/** On Linux every test can run, so a skip is a failure unless the test names something that this run need not have. */
function allowedSkips(steps) {
  if (process.platform !== 'linux') return {}
  const hasClientGo = steps.some(({ servers }) => servers?.includes('client-go'))
  const absent = [...(isRoot ? [] : ['root']), ...(hasClientGo ? [] : ['client-go'])]
  return { MANDATE_REQUIRE_SERVERS: 'all', MANDATE_MAY_LACK: absent.join(',') }
}

/** @param {Step} step */
function whyNotRunnable({ name, servers = [], needsRoot = false, needsHistory = false }) {
  if (needsRoot && !isRoot) return 'needs root'
  if (needsHistory && !hasHistory()) return NO_HISTORY
  const missing = servers.filter((server) => findServer(server) === undefined)
  if (missing.length === 0) return undefined
  return `missing: ${missing.join(', ')}; run \`npm run check -- --install ${name}\``
}

/** @param {Step} step @returns {Promise<Result>} */
async function runCommands(step, isInBackground = false) {
  const startedAt = performance.now()
  const priority = isInBackground && onPath('chrt') !== undefined ? ['chrt', '--idle', '0'] : []
  const heading = `\n=== ${step.name}`
  if (!isInBackground) console.log(heading)
  const runs = []
  for (const command of step.commands)
    runs.push(
      await execute([...priority, ...command], { env: allowedSkips([step]), holdsOutput: isInBackground }),
    )
  return {
    name: step.name,
    ok: runs.every(({ ok }) => ok),
    ms: performance.now() - startedAt,
    files: runs.flatMap(({ files }) => files),
    ...(isInBackground && {
      note: 'in the idle time of the long tests',
      output: `${heading}\n${runs.map(({ output }) => output).join('')}`,
    }),
  }
}

/** One run for all these steps, so that tests which wait for leases share the cores with tests that compute. */
async function runTests(steps) {
  const startedAt = performance.now()
  const name = steps.length === 1 ? steps[0].name : 'long tests'
  console.log(`\n=== ${steps.map((step) => step.name).join(', ')}`)
  const paths = new Set(steps.flatMap((step) => step.tests()))
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'long', '--project', 'quick']
  // Three workers suit two cores, which the servers need as well.
  const workers = steps.some(({ isSerial }) => isSerial) ? '1' : '3'
  const env = { ...allowedSkips(steps), VITEST_MAX_WORKERS: workers }
  const { ok, files } = await execute([process.execPath, ...vitest, ...paths], { env })
  const whole = { name, ok, ms: performance.now() - startedAt, files }
  if (steps.length === 1) return [whole]
  const parts = steps.map((step) => {
    const own = step.tests().map((path) => files.find((file) => file.path === path))
    return {
      name: `  ${step.name}`,
      ok: own.every((file) => file?.failed === 0 && file.unexcused.length === 0),
      ms: own.reduce((sum, file) => sum + (file?.ms ?? 0), 0),
      note: `the sum of ${own.length} files`,
    }
  })
  return [whole, ...parts]
}

/** @param {readonly Step[]} steps @returns {Promise<Result[]>} */
export async function runSteps(steps) {
  const results = []
  const ready = []
  for (const step of steps) {
    const note = whyNotRunnable(step)
    if (note === undefined) ready.push(step)
    else results.push({ name: step.name, ok: false, ms: 0, note })
  }
  const withTests = ready.filter(({ tests }) => tests !== undefined)
  const idle = withTests.length === 0 ? [] : ready.filter(({ isIdle }) => isIdle)
  for (const step of ready) {
    if (step === withTests[0]) {
      const inBackground = Promise.all(idle.map((each) => runCommands(each, true)))
      results.push(...(await runTests(withTests)))
      for (const result of await inBackground) {
        console.log(result.output)
        results.push(result)
      }
    } else if (step.commands !== undefined && !idle.includes(step)) results.push(await runCommands(step))
  }
  return results
}
