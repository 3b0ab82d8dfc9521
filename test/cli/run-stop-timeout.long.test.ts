/** A planned stop may outlast the lease, but never the leadership. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect } from 'vitest'
import { Cluster, leading, peerIds } from './cluster.ts'
import { isRunning, job, parentOf, until } from './processes.ts'
import type { Mandate, Stage } from './processes.ts'
import { test } from './staged.ts'

const node = process.execPath
// Short enough to wait for, and longer than the usual stalls of a busy machine.
const LEASE_MS = 5000
const patient = ['--lease', `${LEASE_MS}ms`, '--grace', '500ms']

const isAsked = (run: Mandate): Promise<void> =>
  until(
    () => run.told('ignored').length > 0,
    'the signal',
    () => run.stderr,
  )

/** Three peers, whose leader has been stopping a stubborn command for longer than its lease. */
async function longStop(stage: Stage, how: 'SIGTERM' | 'resign' = 'SIGTERM') {
  const cluster = await Cluster.plan(stage)
  const runs = peerIds.map((id) => cluster.run(id, ...patient, '--', node, job, 'stubborn'))
  const first = await leading(runs)
  const command = stage.track(await first.commandPid())
  if (how === 'SIGTERM') first.kill('SIGTERM')
  else stage.start(['resign', 'job', '--backend', cluster.url])
  await isAsked(first)
  await sleep(1.5 * LEASE_MS)
  expect(isRunning(command), first.stderr).toBe(true)
  expect(runs.flatMap((run) => run.told('start'))).toHaveLength(1)
  return { cluster, runs, first, command }
}

describe('during a stop that outlasts the lease', { concurrent: true }, () => {
  test.for(['SIGTERM', 'resign'] as const)(
    'the successor waits for the command: %s',
    async (how, { stage }) => {
      const { runs, first, command } = await longStop(stage, how)
      process.kill(command, 'SIGINT')
      await leading(runs, 2)
      await until(() => first.events('resigned').length === 1, 'the resignation')
      expect(first.events('guard')).toEqual([])
    },
  )

  test.for([
    ['SIGSTOP', 'supervisor'],
    ['SIGKILL', 'supervisor'],
    ['SIGKILL', 'warden'],
    ['SIGTERM', 'supervisor'],
  ] as const)(
    '%s to the %s ends the command before the next one starts',
    async ([signal, who], { stage }) => {
      const { runs, first, command } = await longStop(stage)
      process.kill(who === 'warden' ? parentOf(command) : first.pid, signal)
      await leading(runs, 2)
      expect(isRunning(command)).toBe(false)
    },
  )

  test('the command is reported as stuck, and `resign --force` ends it', async ({ stage }) => {
    const { cluster, runs, first, command } = await longStop(stage)
    const remedy = 'mandate resign job --force'
    await until(() => first.events('waiting').length > 0, 'the report')
    expect(first.events('waiting')).toMatchObject([{ level: 'warn', msg: expect.stringContaining(remedy) }])
    const status = await stage.finish(['status', 'job', '--check', '--backend', cluster.url])
    expect(status).toMatchObject({ code: 1, stdout: expect.stringContaining(remedy) })
    stage.start(['resign', 'job', '--force', '--backend', cluster.url])
    await leading(runs, 2)
    expect(isRunning(command)).toBe(false)
    expect(first.events('guard')).toMatchObject([{ msg: expect.stringContaining('forced the handover') }])
  })

  test('`resign --force` waits out a lease that is longer than the usual --wait', async ({ stage }) => {
    const cluster = await Cluster.plan(stage, '?timing=calm')
    const runs = peerIds.map((id) => cluster.run(id, '--lease', '12s', '--', node, job, 'stubborn'))
    await leading(runs)
    const { code, stderr } = await cluster.ask('resign', 'job', '--force')
    expect(code, stderr).toBe(0)
  })

  test('the command is killed if the lease can no longer be renewed', async ({ stage }) => {
    const { runs, first, command } = await longStop(stage)
    for (const other of runs) if (other !== first) other.kill('SIGSTOP')
    await until(() => !isRunning(command), 'the death of the command')
    for (const other of runs) other.kill('SIGCONT')
    expect(await first.ended).toBe(137)
  })
})

describe('on its own', { concurrent: true }, () => {
  const start = (stage: Stage, flags: readonly string[], ...habits: string[]): Mandate =>
    stage.start(['run', 'job', '--log-format', 'json', ...flags, '--', node, job, ...habits], {
      MANDATE_BACKEND: flags.includes('--config') ? undefined : 'memory://',
      MANDATE_DRAIN_FOLDER: join(stage.folder, 'drained'),
    })

  test('a command that is too slow for --stop-timeout is killed and told why', async ({ stage }) => {
    const run = start(stage, ['--lease', '10m', '--stop-timeout', '2s'], 'stubborn')
    await run.commandPid()
    run.kill('SIGTERM')
    expect(await run.ended).toBe(137)
    const msg = expect.stringMatching(/within the --stop-timeout of 2s$/)
    expect(run.events('guard')).toMatchObject([{ reason: 'grace', msg }])
  })

  test.for(['SIGTERM', 'drain'])(
    '%s gives the time to a child that outlives the command',
    async (how, { stage }) => {
      const run = start(stage, patient, 'parent', 'orderly')
      await run.commandPid(2)
      if (how === 'drain') mkdirSync(join(stage.folder, 'drained'))
      else run.kill('SIGTERM')
      await isAsked(run)
      await sleep(1.5 * LEASE_MS)
      expect(run.events('exited')).toMatchObject([{ exitCode: 7 }])
      expect(run.events('resigned')).toEqual([])
      expect(run.told('ignored')).toHaveLength(1)
      process.kill(Number(run.told('ignored')[0]?.['pid']), 'SIGINT')
      await until(() => run.events('resigned').length === 1, 'the resignation')
      expect(run.events('guard')).toEqual([])
    },
  )

  test('the children of a command that ends by itself get only the grace period', async ({ stage }) => {
    expect(await start(stage, patient, 'parent', 'leaves').ended).toBe(5)
  })

  test.for(['time', 'token'])('a loss cuts a drain short in %s mode', async (mode, { stage }) => {
    const loseOnFile = join(stage.folder, 'lose')
    const config = stage.scripted({ loseOnFile, reason: 'session-lost' })
    const times = ['--lease', '1h', '--on-loss', 'exit']
    const run = start(stage, ['--config', config, '--exclusivity', mode, ...times], 'stubborn')
    await run.commandPid()
    mkdirSync(join(stage.folder, 'drained'))
    await isAsked(run)
    writeFileSync(loseOnFile, '')
    expect(await run.ended).toBe(79)
    expect(run.events('guard')).toMatchObject([{ msg: expect.stringMatching(/within its grace period$/) }])
  })
})

describe.runIf(process.platform === 'linux')('with a script', { concurrent: true }, () => {
  const worker = `timeout 600 sh -c 'trap "echo asked; exit" TERM; echo ready; sleep 600 & wait'`

  /** Delays the signal for the command's children, so that it cannot be what has ended them. */
  const late = ['--stop-timeout', '1h']
  const wholeGroup = [...late, '--signal-group-after', '0s']

  async function stopping(
    stage: Stage,
    shell: string,
    script: string,
    flags: readonly string[] = [],
    signal: NodeJS.Signals = 'SIGTERM',
  ): Promise<Mandate> {
    const run = stage.start(
      ['run', 'job', '--log-format', 'json', ...patient, ...flags, '--', shell, '-c', script],
      {
        MANDATE_BACKEND: 'memory://',
      },
    )
    await until(() => run.stdout.includes('ready'), 'the worker')
    run.kill(signal)
    return run
  }

  test.for([
    ['sh', `${worker}; echo next`],
    ['sh', `trap 'exit 3' TERM; ${worker}; echo next`],
    ['bash', `trap 'exit 3' TERM; ${worker}; echo next`],
    ['bash', `trap 'sleep 0.5; exit 3' TERM; ${worker} & wait`],
  ] as const)(
    'a worker under `timeout` is asked to stop with the group: %s -c %s',
    async ([shell, script], { stage }) => {
      const run = await stopping(stage, shell, script, wholeGroup)
      await run.ended
      expect(run.stdout).toMatch(/^ready\nasked\n/)
    },
  )

  test.for([`${worker}; echo next`, `trap 'exit 3' TERM; ${worker}; echo next`])(
    'a stop that begins with the command alone reaches a `timeout` too: %s',
    async (script, { stage }) => {
      const run = await stopping(stage, 'sh', script, late)
      await run.ended
      expect(run.stdout).toMatch(/^ready\nasked\n/)
    },
  )

  test.for([
    `trap 'sleep 1; echo cleaned; kill $!; wait; exit' TERM; ${worker} & wait`,
    `trap '' TERM; ${worker} & sleep 3; echo cleaned; kill $!; wait`,
  ])('a script may clean up before it stops its `timeout`: %s', async (script, { stage }) => {
    const run = await stopping(stage, 'sh', script, wholeGroup)
    await run.ended
    expect(run.stdout).toMatch(/^ready\ncleaned\nasked\n/)
  })

  test.for([
    ['SIGINT', [], 'sleep 600 & echo ready; wait'],
    ['SIGTERM', ['--kill-signal', 'SIGINT'], 'sleep 600 & echo ready; wait'],
    ['SIGTERM', [], `trap 'sleep 600 & exit' TERM; echo ready; while :; do sleep 0.1; done`],
    ['SIGTERM', [], `setsid -f sh -c 'echo ready; exec sleep 600'; exec sleep 600`],
  ] as const)('%s with %j ends the children of: %s', async ([signal, flags, script], { stage }) => {
    const run = await stopping(stage, 'sh', script, flags, signal)
    await run.ended
    expect(run.events('guard')).toEqual([])
    expect(run.events('stopping')[0]?.msg).toContain('a second signal kills it')
  })

  test('the log names a detached helper that delays the handover', async ({ stage }) => {
    const run = await stopping(
      stage,
      'sh',
      `setsid -f sh -c 'echo ready $$; exec sleep 600'; exec sleep 600`,
      late,
    )
    const helper = stage.track(Number(run.stdout.split(' ')[1]))
    await until(() => run.events('waiting').length > 0, 'the log line')
    expect(run.events('waiting')[0]?.msg).toContain(`: sleep (pid ${helper})`)
    process.kill(helper)
    await run.ended
  })
})
