/** What a refusal at the start does to a process with jobs. */
import { execFile } from 'node:child_process'
import { expect, test } from 'vitest'

/** Resolves with the exit code of a program whose backend refuses it. It ends by itself just after the refusal. */
function exitCodeOf(code: string): Promise<unknown> {
  const program = `import { MandateError } from 'mandate'
    import { createJobs } from 'mandate/jobs'
    import { memory } from 'mandate/memory'
    const backend = memory({ onBackgroundFailure: () => setImmediate(() => process.exit(0)) })
    backend.share = () => Promise.reject(new MandateError('UNAUTHORIZED', 'wrong password', {}))
    const jobs = createJobs({ name: 'shop', backend, timezone: 'UTC' })
    ${code}`
  return new Promise((resolve) =>
    execFile(process.execPath, ['--input-type=module', '--eval', program], (error, _, stderr) =>
      resolve(stderr.includes('wrong password') || error === null ? (error?.code ?? 0) : stderr),
    ),
  )
}

test.each([
  ['calls cron()', 1, "jobs.cron('report', '0 3 * * *', () => {})"],
  ['calls every()', 1, "jobs.every('report', 60_000, () => {})"],
  ['handles it', 0, "jobs.cron('report', '0 3 * * *', () => {}); jobs.ready.catch(() => {})"],
  ['schedules nothing', 0, ''],
])('a refused process that %s ends with %i', async (_, exitCode, code) => {
  expect(await exitCodeOf(code)).toBe(exitCode)
})
