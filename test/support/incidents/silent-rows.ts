/** The incidents that no living process can report: a crontab command that never starts, and work whose machine has died. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { childrenOf, until } from '../../cli/processes.ts'
import type { Mandate } from '../../cli/processes.ts'
import { eventually, FINE, type Row, type Scene } from './scene.ts'

/** Starts the crontab line of one host. */
function line(scene: Scene, host: number, ...args: string[]): Mandate {
  const { name } = scene
  return scene.mandate('run', name, '--id', `${name}-${host}`, '--lease', '10s', '--once-per', ...args)
}

/** On a busy machine a short-lived process may give up on the store, and is then started again. */
async function exits(code: number, start: () => Mandate, attempts = 3): Promise<string> {
  const process = start()
  const ended = await process.ended
  if (attempts > 1 && (ended === 69 || process.stderr.includes('could not be recorded')))
    return exits(code, start, attempts - 1)
  expect(ended, process.stderr).toBe(code)
  return process.stdout
}

function operate(scene: Scene, action: string): Promise<string> {
  return exits(0, () => scene.mandate('job', action, scene.name, scene.name))
}

/** As when its machine dies, no helper process is left to release the election. */
function killWithChildren({ pid, ended }: Mandate): Promise<unknown> {
  const family = (parent: number): number[] => [parent, ...childrenOf(parent).flatMap(family)]
  const pids = family(pid)
  for (const signal of ['SIGSTOP', 'SIGKILL']) for (const each of pids) process.kill(each, signal)
  return ended
}

const CANNOT_START: Row = [
  'backup',
  'a crontab command cannot start, until its script is back',
  async (scene) => {
    const script = join(scene.folder, 'backup')
    const failsOn = (host: number) => ({
      problems: [new RegExp(`^Job 'backup' failed to start .* on backup-${host}: there is no command`)],
      signs: ['job failing'],
    })
    await exits(127, () => line(scene, 1, '1h', '--', script))
    await scene.expect(failsOn(1))
    await operate(scene, 'dismiss')
    await scene.expect(FINE)
    await exits(127, () => line(scene, 2, '1h', '--', script))
    await scene.expect(failsOn(2))
    writeFileSync(script, '#!/bin/sh\necho saved\n', { mode: 0o755 })
    expect(await exits(0, () => line(scene, 3, '1h', '--', script))).toBe('saved\n')
    await exits(127, () => line(scene, 4, '1h', '--', `${script}.old`))
    await scene.expect(FINE)
  },
]

const NEVER_STARTS: Row = [
  'archive',
  'cron no longer starts a command, which is forgotten and returns',
  async (scene) => {
    await exits(0, () => line(scene, 1, '1ms', '--overdue-after', '2s', '--', 'true'))
    await scene.expect({
      problems: [/^Job 'archive' was due .* no host has begun it$/],
      signs: ['job overdue'],
    })
    await operate(scene, 'forget')
    await eventually(async () =>
      expect(await scene.observer.get('/metrics')).not.toContain('job_name="archive"'),
    )
    await exits(0, () => line(scene, 2, '1ms', '--', 'true'))
    await scene.exports('job_name="archive"')
    await scene.expect(FINE)
  },
]

const DEAD_RUNS: readonly Row[] = [
  [
    'import',
    'the only replica dies during a job',
    async (scene) => {
      const replica = scene.replica('import-1', ['endless job'])
      await scene.exports('job_name="import-report"')
      const trigger = scene.mandate('job', 'trigger', 'import', 'import-report')
      await scene.exports('mandate_job_running_seconds{')
      trigger.kill('SIGKILL')
      await scene.expect(FINE)
      await killWithChildren(replica)
      await scene.expect({ problems: [/was interrupted .* on import-1$/], signs: ['job failing'] })
      await scene.job('dismiss', 0)
      await scene.expect(FINE)
    },
  ],
  [
    'vacuum',
    'the only host dies during a crontab command',
    async (scene) => {
      const host = line(scene, 1, '1h', '--shell', '--', 'echo started; exec sleep 600')
      await until(
        () => host.stdout !== '',
        'the command',
        () => host.stderr,
      )
      await scene.expect(FINE)
      await killWithChildren(host)
      await scene.expect({ problems: [/was interrupted .* on vacuum-1$/], signs: ['job failing'] })
      await operate(scene, 'dismiss')
      await scene.expect(FINE)
    },
  ],
]

const DEAD_REPORT: Row = [
  'ledger',
  "a dead replica's report does not make status wait once another has led for a minute",
  async (scene) => {
    const replica = scene.replica('ledger-1', ['election'], ['election'])
    await scene.exports('mandate_election_work_failing{')
    await killWithChildren(replica)
    scene.replica('ledger-2', ['election'])
    await scene.exports('leader="ledger-2"')
    await eventually(async () => expect(await scene.status('ledger')).toMatchObject({ code: 0, stderr: '' }))
    await scene.expect(FINE)
  },
]

/** `namesDeadLeaders`: the store needs a reader to find out that a leader has died, so those rows always run there. */
export function silentRows(store: {
  readonly hasSlowRows: boolean
  readonly namesDeadLeaders: boolean
}): readonly Row[] {
  const { hasSlowRows, namesDeadLeaders } = store
  return [
    ...(namesDeadLeaders ? [DEAD_REPORT] : []),
    ...(hasSlowRows || namesDeadLeaders ? DEAD_RUNS : []),
    ...(hasSlowRows ? [NEVER_STARTS] : []),
    CANNOT_START,
  ]
}
