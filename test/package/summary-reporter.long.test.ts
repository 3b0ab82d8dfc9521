import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

const root = resolve(import.meta.dirname, '../..')
let folder = ''

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'mandate-reporter-'))
})
afterAll(() => {
  rmSync(folder, { recursive: true })
})

/** Runs vitest on one file with the project's reporter. Returns the exit code and the last line. */
function run(
  text: string,
  env: Record<string, string> = {},
  lines = 1,
): { status: number | null; lastLine: string | undefined } {
  writeFileSync(
    join(folder, 'sample.test.ts'),
    `import { expect, it } from '${root}/node_modules/vitest'\n${text}`,
  )
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--root', folder]
  args.push('--reporter=default', `--reporter=${join(root, 'scripts/summary-reporter.mjs')}`)
  const { MANDATE_REQUIRE_SERVERS: _, MANDATE_TEST_REPORT: __, ...inherited } = process.env
  const child = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    cwd: folder,
    env: { ...inherited, ...env },
  })
  return { status: child.status, lastLine: child.stdout.trimEnd().split('\n').slice(-lines).join('\n') }
}

describe('the last line of a test run', () => {
  const mixed = "it('a', () => {})\nit.skip('b', () => {})\n"

  it('counts passed, failed and skipped tests', () => {
    const run1 = run(`${mixed}it('c', () => { expect(1).toBe(2) })\n`)
    expect(run1).toEqual({ status: 1, lastLine: '1 passed, 1 failed, 1 skipped' })
  })

  it('names each failed test in the report, with the first line of its error', () => {
    const report = join(folder, 'report.json')
    run(`${mixed}it('c', () => { throw new Error('too late\\nthe log') })\n`, { MANDATE_TEST_REPORT: report })
    expect(JSON.parse(readFileSync(report, 'utf8'))).toMatchObject([{ failures: ['c: too late'] }])
  })

  it('counts a file that does not load as a failure', () => {
    expect(run("throw new Error('no')\n")).toEqual({ status: 1, lastLine: '0 passed, 1 failed, 0 skipped' })
  })

  it('counts an unhandled rejection as a failure', () => {
    const rejecting = "it('a', () => { void Promise.reject(new Error('no')) })\n"
    expect(run(rejecting)).toEqual({ status: 1, lastLine: '1 passed, 1 failed, 0 skipped' })
  })

  it('a skipped test fails the run only if all servers are required', () => {
    expect(run(mixed)).toEqual({ status: 0, lastLine: '1 passed, 0 failed, 1 skipped' })
    const required = run(mixed, { MANDATE_REQUIRE_SERVERS: 'all' })
    expect(required).toEqual({ status: 1, lastLine: '1 passed, 0 failed, 1 skipped' })
  })

  it('a run that may lack root skips only the tests that need it', () => {
    const env = { MANDATE_REQUIRE_SERVERS: 'all', MANDATE_MAY_LACK: 'root' }
    const excused = `it('a', () => {})\nit.skip("b (needs root)", () => {})\n`
    expect(run(excused, env).status).toBe(0)
    expect(run(`${excused}it.skip('c', () => {})`, env, 2)).toEqual({
      status: 1,
      lastLine: 'must not be skipped: c\n1 passed, 0 failed, 2 skipped',
    })
  })

  it('follows the failures that were retried', () => {
    const retried = "it('a', ({ task }) => { task.meta.retriedAfterStall = ['too late'] })\n"
    expect(run(retried, {}, 3).lastLine).toMatch(/^1 retried after a stall.*\n {2}a: too late\n1 passed/)
  })
})
