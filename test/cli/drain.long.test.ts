/** `drain` and `undrain`. A folder stands for a machine. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { job, until } from './processes.ts'
import type { Mandate, Stage } from './processes.ts'
import { test } from './staged.ts'

const node = process.execPath

function machine(stage: Stage, name: string) {
  const env = {
    MANDATE_BACKEND: `local://${join(stage.folder, 'elections')}`,
    MANDATE_DRAIN_FOLDER: join(stage.folder, name, 'drained'),
  }
  return {
    run: () =>
      stage.start(['run', 'job', '--id', name, '--log-format', 'json', '--', node, job, 'orderly'], env),
    ask: (...args: string[]) => stage.finish(args, env),
  }
}

const starts = (run: Mandate, lives: number): Promise<void> =>
  until(
    () => run.told('start').length >= lives,
    `life ${lives} of the command`,
    () => run.stderr,
  )

function startTwoCandidates(stage: Stage, env: NodeJS.ProcessEnv): Mandate {
  stage.program = fileURLToPath(new URL('./fixtures/two-candidates.mjs', import.meta.url))
  const program = stage.start([], env)
  stage.program = undefined
  return program
}

test('a drained machine leads nothing until it is undrained, and its candidates stay alive', async ({
  stage,
}) => {
  const [one, other] = [machine(stage, 'one'), machine(stage, 'other')]
  const first = one.run()
  await starts(first, 1)
  const second = other.run()
  await until(
    () => second.events('campaigning').length > 0,
    'the second candidate',
    () => second.stderr,
  )

  const drained = await one.ask('drain', '--json')
  expect(drained.code).toBe(0)
  expect(JSON.parse(drained.stdout)).toMatchObject({ command: 'drain', outcome: 'done', left: [] })
  expect(first.told('stopping')).toHaveLength(1)
  await starts(second, 1)

  // A process that starts later does not lead either.
  const late = one.run()
  await until(
    () => late.stderr.includes('this machine is drained'),
    'the reason',
    () => late.stderr,
  )
  const status = await one.ask('status', '--json')
  expect(status.stderr).toContain('this machine is drained')
  expect(JSON.parse(status.stdout)).toMatchObject({ command: 'status' })
  expect((await other.ask('status')).stderr).not.toContain('drained')
  second.kill('SIGTERM')
  await second.ended
  expect((await one.ask('leader', 'job')).code).toBe(1)
  const undrained = await one.ask('undrain', '--json')
  expect(JSON.parse(undrained.stdout)).toMatchObject({ command: 'undrain', wasDrained: true })
  await until(
    () => first.told('start').length + late.told('start').length === 2,
    'a leader on the first machine',
    () => first.stderr + late.stderr,
  )
  expect((await one.ask('undrain')).stdout).toBe('this machine was not drained\n')
})

test('a program that starts on a drained machine waits until it is undrained', async ({ stage }) => {
  const env = { MANDATE_DRAIN_FOLDER: join(stage.folder, 'drained') }
  mkdirSync(env.MANDATE_DRAIN_FOLDER)
  const program = startTwoCandidates(stage, env)
  await until(
    () => program.stderr.match(/': this machine is drained/g)?.length === 2,
    'both candidates',
    () => program.stderr,
  )
  expect((await stage.finish(['undrain'], env)).code).toBe(0)
  expect(await program.ended).toBe(0)
  expect(program.told('start')).toHaveLength(1)
})

test('a candidate that Node.js does not let look leads, and the reason is given once', async ({ stage }) => {
  const project = fileURLToPath(new URL('../..', import.meta.url))
  const program = startTwoCandidates(stage, {
    NODE_OPTIONS: `--permission --allow-fs-read="${project}"`,
    MANDATE_DRAIN_FOLDER: join(stage.folder, 'drained'),
  })
  expect(await program.ended).toBe(0)
  expect(program.told('start')).toHaveLength(1)
  expect(program.stderr.match(/cannot find out whether this machine is drained/g)).toHaveLength(1)
})

test('a job that does not stop in time is named, with exit code 75', async ({ stage }) => {
  const { ask } = machine(stage, 'one')
  const env = { MANDATE_BACKEND: 'memory://', MANDATE_DRAIN_FOLDER: join(stage.folder, 'one', 'drained') }
  const args = ['run', 'job', '--lease', '10m', '--grace', '1m', '--', node, job, 'stubborn']
  await starts(stage.start(args, env), 1)
  const { code, lastLine } = await ask('drain', '--wait', '4s')
  expect(code).toBe(75)
  expect(lastLine).toMatch(/^mandate: after 4s this machine still leads job \(process \d+ on .+\)$/)
})

test('the last line of a run that gives up names the drain', async ({ stage }) => {
  mkdirSync(join(stage.folder, 'one', 'drained'), { recursive: true })
  const { code, lastLine } = await machine(stage, 'one').ask('run', 'job', '--wait', '2s', '--', 'true')
  expect(code).toBe(75)
  expect(lastLine).toContain('not elected within 2s: this machine is drained')
})

test('a folder that cannot be made is refused with what to do', async ({ stage }) => {
  const { code, stderr } = await stage.finish(['drain', '--drain-folder', '/proc/drained'])
  expect(code).toBe(78)
  expect(stderr).toContain('set MANDATE_DRAIN_FOLDER to another folder')
})

test('undrain names the fix for each failure', async ({ stage }) => {
  const folder = join(stage.folder, 'drained')
  mkdirSync(folder)
  writeFileSync(join(folder, 'notes.txt'), '')
  const { code, stderr } = await stage.finish(['undrain', '--drain-folder', folder])
  expect(code).toBe(78)
  expect(stderr).toContain('it contains files that do not belong to `mandate drain`')
  expect(stderr).not.toContain('root')
})

test('after Ctrl-C the machine stays drained, and the operator is told', async ({ stage }) => {
  const folder = join(stage.folder, 'drained')
  const drain = stage.start(['drain'], { MANDATE_DRAIN_FOLDER: folder })
  await until(() => existsSync(folder), 'the folder')
  drain.kill('SIGINT')
  expect(await drain.ended).toBe(130)
  expect(drain.stderr).toContain('this machine stays drained until `mandate undrain`')
})
