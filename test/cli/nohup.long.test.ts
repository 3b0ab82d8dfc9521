import { expect } from 'vitest'
import { isRunning, job, until } from './processes.ts'
import { testWithLongLease as test } from './staged.ts'

test('under nohup a hang-up ends neither `run` nor other long-running commands', async ({ stage }) => {
  const env = { _: '/usr/bin/nohup', MANDATE_BACKEND: 'memory://' }
  const run = stage.start(['run', 'job', '--', process.execPath, job, 'orderly'], env)
  const serve = stage.start(['serve', 'job', '--http', '127.0.0.1:0'], env)
  const command = await run.commandPid()
  await until(
    () => serve.stderr.includes('leads with token'),
    'a leader',
    () => serve.stderr,
  )
  for (const [each, code] of [
    [run, 7],
    [serve, 0],
  ] as const) {
    each.kill('SIGHUP')
    // Signals may arrive in any order, so the next one is sent after this one was handled.
    await new Promise((resolve) => setTimeout(resolve, 300))
    expect(isRunning(each.pid)).toBe(true)
    each.kill('SIGTERM')
    expect(await each.ended).toBe(code)
  }
  expect(run.told('SIGHUP')).toEqual([])
  expect(isRunning(command)).toBe(false)
})
