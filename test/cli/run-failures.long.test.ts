/** `run --restart`: other processes can see a command that keeps crashing. */
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { local } from '../../src/backends/local.ts'
import { readFailureReport } from '../../src/election/failure-report.ts'
import { until, type Stage } from './processes.ts'
import { test } from './staged.ts'

async function restarting(stage: Stage, exitCode: number) {
  const folder = join(stage.folder, 'store')
  const flags = ['--backend', `local://${folder}`, '--id', 'a', '--log-format', 'json', '--restart', 'always']
  const mandate = stage.start(['run', 'job', ...flags, '--', 'sh', '-c', `exit ${exitCode}`])
  await until(() => mandate.events('exited').length >= 5, 'five runs')
  const backend = local({ folder })
  onTestFinished(() => backend.close())
  const read = async () => (await readFailureReport(backend, 'job', AbortSignal.timeout(30_000)))?.report
  return { mandate, read }
}

test('a command that keeps crashing is reported until run ends', async ({ stage }) => {
  const { mandate, read } = await restarting(stage, 3)
  await expect.poll(read).toMatchObject({ replica: 'a', error: expect.stringContaining('exited with 3') })
  mandate.kill('SIGTERM')
  await mandate.ended
  expect(await read()).toBeUndefined()
})

test('a short command that keeps succeeding is not reported', async ({ stage }) => {
  const { read } = await restarting(stage, 0)
  expect(await read()).toBeUndefined()
})
