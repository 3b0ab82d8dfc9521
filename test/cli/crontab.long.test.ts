/** A command of `run --once-per` as a job, with real processes on the `local` backend. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { local } from '../../src/backends/local.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { peerTable } from '../integration/loopback.ts'
import { Stage, until } from './processes.ts'

let stage: Stage

beforeEach(() => {
  stage = new Stage()
  stage.env = { MANDATE_BACKEND: `local://${join(stage.folder, 'elections')}` }
})
afterEach(() => stage.close())

const backup = (...args: string[]): string[] => ['run', 'backup', '--once-per', ...args]
const operate = (action: string, ...flags: string[]) =>
  stage.finish(['job', action, 'backup', 'backup', ...flags])
const status = async () => JSON.parse((await stage.finish(['status', 'backup', '--json'])).stdout)

it.each([
  ['is not executable', '#!/bin/sh\n', 0o644, 126],
  ['has no interpreter, which shows only at its start', '#!/no/such/shell\n', 0o755, 127],
])('a script that %s is a failure that leaves the window unused', async (_, text, mode, code) => {
  writeFileSync(join(stage.folder, 'backup'), text, { mode })
  expect(await stage.finish(backup('1h', '--', './backup'))).toMatchObject({ code })
  expect(await status()).toMatchObject({
    problems: [
      {
        command: 'mandate job show backup backup',
        alternative: { command: 'mandate job dismiss backup backup' },
      },
    ],
    jobs: [{ outcome: 'failed', attempt: 0, counts: { failed: 1 } }],
  })
  expect(await stage.finish(backup('1h', '--', 'echo', 'ran'))).toMatchObject({ code: 0, stdout: 'ran\n' })
  expect((await operate('show')).stdout).toMatch(/Z +succeeded +1 .*\n.*Z +failed +- /)
})

it('a command that is missing gives 127 also while the store is down', async () => {
  const { unused } = await peerTable('unused')
  const down = { MANDATE_BACKEND: `postgres://app@${unused}/shop` }
  expect(await stage.finish(backup('1h', '--', './backup'), down)).toMatchObject({
    code: 127,
    stderr: expect.stringMatching(/could not be recorded.*no command/s),
  })
})

it('status offers to forget an overdue command, which then leaves it', async () => {
  await stage.finish(backup('1ms', '--overdue-after', '32d', '--', 'true'))
  expect(await status()).toMatchObject({ problems: [], jobs: [{ overdueAt: expect.any(Number) }] })
  await stage.finish(backup('1ms', '--overdue-after', '2ms', '--', 'true'))
  expect(await status()).toMatchObject({
    problems: [{ alternative: { command: 'mandate job forget backup backup' } }],
  })
  expect(JSON.parse((await operate('forget', '--json')).stdout)).toMatchObject({ outcome: 'forgotten' })
  expect((await status()).jobs).toBeUndefined()
})

it('while a command runs, forget does not wait, and other actions say why they do not apply', async () => {
  const host = stage.start(backup('1h', '--id', 'db-1', '--shell', '--', 'echo ran; sleep 600'))
  await until(
    () => host.stdout !== '',
    'the command',
    () => host.stderr,
  )
  expect(await operate('forget')).toMatchObject({
    code: 75,
    stderr: expect.stringContaining("running on 'db-1'"),
  })
  const advice = { trigger: 'by hand', pause: 'Disable', resume: 'Enable', cancel: 'mandate resign backup' }
  for (const [action, words] of Object.entries(advice))
    expect(await operate(action)).toMatchObject({ code: 64, stderr: expect.stringContaining(words) })
})

it('a job that has replaced a command under the same names can still be controlled', async () => {
  await stage.finish(backup('1h', '--', 'true'))
  const jobs = createJobs({ name: 'backup', backend: local({ folder: join(stage.folder, 'elections') }) })
  await jobs.run('backup', 0, () => undefined)
  await jobs.close()
  expect(await operate('pause')).toMatchObject({ code: 0 })
})
