/** The signals whose meaning depends on whether `run` has a terminal. `script` provides one, and `setsid` removes it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { isRunning, job, parentOf, until, type Mandate, type Stage } from './processes.ts'
import { testWithLongLease as test } from './staged.ts'

const CTRL_C = '\u0003'
const CTRL_Z = '\u001a'

/** Like an interactive shell, it uses job control, so Ctrl+Z would suspend `run`. */
const IN_TERMINAL = ['bash', '-c', 'exec script -qec "set -m; ${*@Q}; exit" /dev/null', 'bash']
const ENV = { MANDATE_BACKEND: 'memory://', SHELL: '/bin/bash' }

const says = (run: Mandate, text: string): Promise<void> =>
  until(
    () => (run.stdout + run.stderr).includes(text),
    `'${text}'`,
    () => run.stdout + run.stderr,
  )

function standby(stage: Stage, through: readonly string[]): Mandate {
  const config = stage.scripted({ win: false })
  return stage.start(['run', 'job', '--config', config, '--', 'true'], { SHELL: ENV.SHELL }, through)
}

describe.runIf(process.platform === 'linux')('in a terminal', { concurrent: true }, () => {
  test('Ctrl+Z suspends nothing, and says so even under --quiet', async ({ stage }) => {
    const script = 'echo begun; until [ -e done ]; do sleep 0.05; done; echo finished; exec sleep 600'
    const terminal = stage.start(['run', 'job', '--quiet', '--', 'sh', '-c', script], ENV, IN_TERMINAL)
    await says(terminal, 'begun')
    terminal.process.stdin?.write(CTRL_Z)
    await says(terminal, 'Ctrl+Z suspends nothing')
    writeFileSync(join(stage.folder, 'done'), '')
    await says(terminal, 'finished')
    terminal.process.stdin?.write(CTRL_C)
    expect(await terminal.ended).toBe(130)
  })

  test('closing it also ends the child that a script with a trap waits for', async ({ stage }) => {
    const script = `trap 'exit 3' HUP; sh -c 'echo "{\\"event\\":\\"start\\",\\"pid\\":$$}"; exec sleep 600'`
    const terminal = stage.start(['run', 'job', '--quiet', '--', 'sh', '-c', script], ENV, IN_TERMINAL)
    const child = await terminal.commandPid()
    const run = stage.track(parentOf(parentOf(parentOf(child))))
    terminal.kill('SIGKILL')
    await until(() => !isRunning(child) && !isRunning(run), 'the end of `run`')
    expect(isRunning(child)).toBe(false)
  })

  test('closing it ends a standby', async ({ stage }) => {
    const terminal = standby(stage, [...IN_TERMINAL, 'sh', '-c', 'echo "pid $$"; exec "$@"', 'sh'])
    await says(terminal, 'campaigning')
    const run = stage.track(Number(/pid (\d+)/.exec(terminal.stdout)?.[1]))
    terminal.kill('SIGKILL')
    await until(() => !isRunning(run), 'the end of `run`')
    expect(isRunning(run)).toBe(false)
  })
})

describe.runIf(process.platform === 'linux')('without a terminal', { concurrent: true }, () => {
  const SIGNALS = ['SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGTSTP', 'SIGTTIN', 'SIGTTOU'] as const

  test('the signals for a reload reach the command alone', async ({ stage }) => {
    const run = stage.start(['run', 'job', '--', process.execPath, job, 'parent'], ENV, ['setsid'])
    await run.commandPid(2)
    await says(run, 'started the command')
    const pid = Number(/started the command, pid (\d+)/.exec(run.stderr)?.[1])
    for (const signal of SIGNALS) {
      run.kill(signal)
      await until(() => run.told(signal).length > 0, signal)
    }
    run.kill('SIGWINCH')
    await until(() => run.told('SIGWINCH').length === 2, 'a later signal for the group')
    expect(SIGNALS.flatMap((signal) => run.told(signal))).toEqual(SIGNALS.map((event) => ({ event, pid })))
    expect(run.stderr).not.toContain('Ctrl+Z')
  })

  test('a standby ignores them', async ({ stage }) => {
    const run = standby(stage, ['setsid'])
    await says(run, 'campaigning')
    for (const signal of [...SIGNALS, 'SIGTERM'] as const) run.kill(signal)
    expect(await run.ended).toBe(143)
  })
})
