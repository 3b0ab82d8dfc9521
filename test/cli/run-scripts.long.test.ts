/** Which processes of a script `run` signals, and which it waits for. Files stand for work, so no test depends on time. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { peerTable } from '../integration/loopback.ts'
import { isRunning, job, until, type Mandate, type Stage } from './processes.ts'
import { testWithLongLease as test } from './staged.ts'

/** A child that works until the test calls `finish()`. */
const BATCH = `sh -c 'echo begun; until [ -e done ]; do sleep 0.05; done; echo finished'`
/** Finishes its batch. That runs in the background, so that the trap can report the signal at once. */
const WORKER = `trap 'echo asked' TERM; ${BATCH} & wait; wait`

function start(stage: Stage, flags: readonly string[], ...command: string[]): Mandate {
  return stage.start(['run', 'job', '--log-format', 'json', ...flags, '--', ...command], envOf(stage))
}

const envOf = ({ folder }: Stage): NodeJS.ProcessEnv => ({
  MANDATE_BACKEND: `local://${join(folder, 'elections')}`,
  MANDATE_DRAIN_FOLDER: join(folder, 'drained'),
})
const finish = ({ folder }: Stage): void => writeFileSync(join(folder, 'done'), '')
const drain = ({ folder }: Stage): void => mkdirSync(join(folder, 'drained'))

const says = (run: Mandate, text: string): Promise<void> =>
  until(
    () => (run.stdout + run.stderr).includes(text),
    `'${text}'`,
    () => run.stdout + run.stderr,
  )

async function outcomeOf(stage: Stage): Promise<unknown> {
  const { stdout } = await stage.finish(['status', 'job', '--json'], envOf(stage))
  return (JSON.parse(stdout) as { readonly jobs: readonly { outcome: string }[] }).jobs[0]?.outcome
}

describe('a planned stop', { concurrent: true }, () => {
  test.for([
    ['the command', ['sh', '-c', WORKER]],
    ['a worker behind a wrapper', ['sh', '-c', 'sh -c "$0"; exit', WORKER]],
    ['a worker behind two wrappers', ['sh', '-c', `sh -c 'sh -c "$0"; exit' "$0"; exit`, WORKER]],
  ] as const)('lets %s finish its batch', async ([, command], { stage }) => {
    const run = start(stage, ['--lease', '10m', '--grace', '150ms'], ...command)
    await says(run, 'begun')
    run.kill('SIGTERM')
    await says(run, 'asked')
    // The late signal for daemons comes before this line, and must spare both the worker and its batch.
    if (command.length > 3) await says(run, 'left behind')
    finish(stage)
    await run.ended
    expect(run.stdout).toBe('begun\nasked\nfinished\n')
  })

  test('reaches the child that a shell waits for after a lease, and says so', async ({ stage }) => {
    const run = start(stage, ['--lease', '6s'], 'sh', '-c', `trap 'exit 3' TERM; ${BATCH}`)
    await says(run, 'begun')
    run.kill('SIGTERM')
    expect(await run.ended).toBe(3)
    expect(run.events('waiting')).toContainEqual(
      expect.objectContaining({
        level: 'warn',
        msg: expect.stringMatching(/within 6s.*sh \(pid.*--signal-group-after/),
      }),
    )
  })

  test('signals no process twice when it reaches the group', async ({ stage }) => {
    const run = start(stage, ['--signal-group-after', '1s'], process.execPath, job, 'parent', 'stubborn')
    await run.commandPid(2)
    run.kill('SIGTERM')
    await until(
      () => new Set(run.told('ignored').map(({ pid }) => pid)).size === 2,
      'the signal for the child',
    )
    run.kill('SIGWINCH')
    await until(() => run.told('SIGWINCH').length === 2, 'a later signal')
    expect(run.told('ignored')).toHaveLength(2)
  })

  test.for([
    ['Ctrl+C', 'SIGINT', []],
    ['--signal-group-after 0s', 'SIGTERM', ['--signal-group-after', '0s']],
  ] as const)('reaches the whole group at once with %s', async ([, signal, flags], { stage }) => {
    const run = start(stage, ['--lease', '10m', ...flags], 'sh', '-c', `trap 'exit 3' TERM INT; ${BATCH}`)
    await says(run, 'begun')
    run.kill(signal)
    expect(await run.ended).toBe(3)
  })

  test('reaches a script that a wrapper leaves behind after the first lease', async ({ stage }) => {
    const script = `trap 'exit 3' TERM; echo begun; sleep 600`
    const wrapper = `child_process.spawn('sh', ['-c', process.argv[1]], { stdio: 'inherit' })
      process.on('SIGTERM', () => setInterval(() => fs.existsSync('done') && process.exit(), 50))`
    const run = start(stage, ['--lease', '6s'], process.execPath, '-e', wrapper, script)
    await says(run, 'begun')
    run.kill('SIGTERM')
    await says(run, 'still waiting for the command')
    finish(stage)
    await run.ended
    expect(run.events('guard')).toEqual([])
  })

  test.for([
    ['names', 'that does not signal its child', [process.execPath, job, 'stubborn', 'parent'], 2],
    ['does not name', 'without children', [process.execPath, job, 'stubborn'], 1],
    [
      'does not name',
      'whose group has had the signal',
      ['sh', '-c', `trap : TERM; "$@"`, 'sh', process.execPath, job, 'stubborn'],
      1,
    ],
  ] as const)(
    '%s --signal-group-after for a stuck command %s',
    async ([verb, , command, processes], { stage }) => {
      const run = start(stage, ['--lease', '6s'], ...command)
      await run.commandPid(processes)
      run.kill('SIGTERM')
      const report = () => run.events('waiting').find(({ reason }) => reason === 'stuck')
      await until(() => report() !== undefined, 'the report')
      expect(/its children: .*\(pid.*--signal-group-after/.test(String(report()?.['msg']))).toBe(
        verb === 'names',
      )
    },
  )
})

describe('the children of a command that has succeeded', { concurrent: true }, () => {
  const once = ['--once-per', '10m']

  test('may finish under the lease, and are named after one', async ({ stage }) => {
    const run = start(stage, [...once, '--lease', '6s'], 'sh', '-c', `${BATCH} &`)
    await says(run, 'its children have up to 10m to end: sh (pid')
    expect(await outcomeOf(stage)).toBe('running')
    finish(stage)
    expect(await run.ended).toBe(0)
    expect(run.stdout).toBe('begun\nfinished\n')
    expect(await outcomeOf(stage)).toBe('succeeded')
  })

  test('are not said to be stopped if they have ended by themselves', async ({ stage }) => {
    const run = start(stage, once, 'sh', '-c', 'sleep 0.05 &')
    expect(await run.ended).toBe(0)
    expect(run.events('stopping')).toEqual([])
  })

  test('fail the run if they outlast --stop-timeout, even under --quiet', async ({ stage }) => {
    const run = start(stage, [...once, '--quiet', '--stop-timeout', '1s'], 'sh', '-c', 'sleep 600 &')
    expect(await run.ended).toBe(1)
    const msg = expect.stringMatching(/did not end within 1s: sleep \(pid/)
    expect(run.events().at(-1)).toMatchObject({ level: 'error', reason: 'mandate', msg })
    expect(await outcomeOf(stage)).toBe('failed')
  })

  test.for(['SIGTERM', 'SIGINT'] as const)(
    'leave the run interrupted if %s stops them',
    async (signal, { stage }) => {
      const run = start(stage, once, 'sh', '-c', 'sleep 600 &')
      await says(run, 'left behind')
      run.kill(signal)
      expect(await run.ended).toBe(1)
      expect(await outcomeOf(stage)).toBe('interrupted')
    },
  )

  test.runIf(process.platform === 'linux')(
    'do not include a daemon, which is ended after them',
    async ({ stage }) => {
      const script = `setsid -f sh -c 'echo $$; exec sleep 600'; ${BATCH} &`
      const run = start(stage, once, 'sh', '-c', script)
      await says(run, 'left behind')
      await until(() => /\d+\n/.test(run.stdout), 'the daemon')
      const daemon = stage.track(Number(/\d+/.exec(run.stdout)?.[0]))
      expect(isRunning(daemon)).toBe(true)
      finish(stage)
      expect(await run.ended).toBe(0)
      expect(isRunning(daemon)).toBe(false)
      expect(await outcomeOf(stage)).toBe('succeeded')
    },
  )
})

describe('under --once-per', { concurrent: true }, () => {
  const obliging = ['sh', '-c', `trap 'exit 0' TERM; ${BATCH} & wait`]

  test('a drain lets the command finish', async ({ stage }) => {
    const run = start(stage, ['--once-per', '10m'], ...obliging)
    await says(run, 'begun')
    drain(stage)
    await says(run, 'may finish first')
    expect((await stage.finish(['drain', '--wait', '3s'], envOf(stage))).code).toBe(75)
    finish(stage)
    expect(await run.ended).toBe(0)
    expect(run.events('stopping')).toEqual([])
    expect(await outcomeOf(stage)).toBe('succeeded')
  })

  test('a drain stops the command after --stop-timeout, and the run stays interrupted', async ({ stage }) => {
    const run = start(stage, ['--once-per', '10m', '--stop-timeout', '2s'], ...obliging)
    await says(run, 'begun')
    drain(stage)
    expect(await run.ended).toBe(79)
    expect(await outcomeOf(stage)).toBe('interrupted')
  })

  test('`resign` stops the command during a drain', async ({ stage }) => {
    // The `local` backend does not carry requests.
    const { a } = await peerTable('a')
    const backend = ['--backend', `raft://a@${a}`]
    const run = start(
      stage,
      [...backend, '--self', 'a', '--data', 'a', '--lease', '10s', '--once-per', '10m'],
      ...obliging,
    )
    await says(run, 'begun')
    drain(stage)
    await says(run, 'may finish first')
    stage.start(['resign', 'job', ...backend])
    expect(await run.ended).toBe(79)
  })

  test('`undrain` brings back the restarts of a command that fails', async ({ stage }) => {
    const failsOnce = `[ -e done ] && exit; ${BATCH}; exit 3`
    const run = start(stage, ['--once-per', '10m', '--restart', 'on-failure'], 'sh', '-c', failsOnce)
    await says(run, 'begun')
    drain(stage)
    await says(run, 'may finish first')
    await stage.finish(['undrain'], envOf(stage))
    await says(run, 'called off')
    finish(stage)
    expect(await run.ended).toBe(0)
    expect(run.events('started')).toHaveLength(2)
  })

  test('a command that was stopped is no success, although it exits with 0', async ({ stage }) => {
    const run = start(stage, ['--once-per', '10m'], ...obliging)
    await says(run, 'begun')
    run.kill('SIGTERM')
    expect(await run.ended).toBe(1)
    expect(await outcomeOf(stage)).toBe('interrupted')
  })
})
