/** A store names a killed holder until its lease has expired, which `run --once-per` must not take for a healthy run. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { descendantsOf, kill, Stage, until } from '../../cli/processes.ts'
import { PostgresServer } from '../postgres.ts'
import { newDatabase } from './databases.ts'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

it('a start skips a healthy run with 0, and the quick restart of a killed one exits with 1', async () => {
  const env = { MANDATE_BACKEND: (await newDatabase(server)).url }
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const backup = [
    'run',
    'backup',
    '--once-per',
    '10m',
    '--lease',
    '10s',
    '--',
    'sh',
    '-c',
    'echo ran; sleep 600',
  ]
  const first = stage.start(backup, env)
  await until(
    () => first.stdout !== '',
    'the command',
    () => first.stderr,
  )
  expect(await stage.finish(backup, env)).toMatchObject({ code: 0, stdout: '' })

  // As in a container that runs out of memory, no process is left to release the election.
  const processes = [first.pid, ...descendantsOf(first.pid)]
  for (const signal of ['SIGSTOP', 'SIGKILL'] as const) for (const pid of processes) kill(pid, signal)
  expect(await stage.finish(backup, env)).toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining('that run was interrupted'),
  })
})

it.each([2, 12])('the replacement of a run that needs %i s to stop exits with 1', async (seconds) => {
  const env = { MANDATE_BACKEND: (await newDatabase(server)).url }
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const script = `trap 'sleep ${seconds}; exit 143' TERM; echo ran; while :; do sleep 0.2; done`
  const backup = ['run', 'backup', '--once-per', '1h', '--', 'sh', '-c', script]
  const evicted = stage.start(backup, env)
  await until(
    () => evicted.stdout !== '',
    'the command',
    () => evicted.stderr,
  )
  evicted.kill('SIGTERM')
  expect(await stage.finish(backup, env)).toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining('that run was interrupted'),
  })
})
