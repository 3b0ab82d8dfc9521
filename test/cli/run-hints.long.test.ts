/** What `run` tells a person whose command has exited with 0. */
import { describe, expect } from 'vitest'
import { until, type Mandate } from './processes.ts'
import { testWithLongLease as test } from './staged.ts'

const run = (...rest: string[]) => ['run', 'job', '--backend', 'memory://', ...rest]
const times = ({ stderr }: Pick<Mandate, 'stderr'>, text: string): number => stderr.split(text).length - 1
const FOREGROUND = 'stay in the foreground'
const RUNS_AGAIN = 'for a cron job, add --once-per, and for a worker, --restart always'

describe('the hints of run', { concurrent: true }, () => {
  test('a command that exits with 0 at once may be a daemon, a cron job or a worker', async ({ stage }) => {
    const result = await stage.finish(run('--', 'sh', '-c', 'sleep 0.1 &'))
    expect(result.code).toBe(0)
    expect([times(result, FOREGROUND), times(result, RUNS_AGAIN)]).toEqual([1, 1])
  })

  test('a daemon that stays in the group fails the run after a lease', async ({ stage }) => {
    const result = await stage.finish(run('--lease', '6s', '--', 'sh', '-c', 'sleep 600 &'))
    expect(result.code, result.stderr).toBe(1)
    expect(result.lastLine).toMatch(/did not end within 6s: sleep .* keep a daemon in the foreground/)
  })

  test('a command that has run for ten seconds is not taken for a daemon', async ({ stage }) => {
    const result = await stage.finish(run('--', 'sleep', '10'))
    expect([times(result, FOREGROUND), times(result, RUNS_AGAIN)]).toEqual([0, 1])
  })

  test('under --restart, the foreground is mentioned once', async ({ stage }) => {
    const mandate = stage.start(run('--restart', 'always', '--', 'true'))
    await until(() => times(mandate, 'starting the command again') >= 3, 'the third pause')
    mandate.kill('SIGTERM')
    await mandate.ended
    expect([times(mandate, FOREGROUND), times(mandate, RUNS_AGAIN)]).toEqual([1, 0])
  })

  test.for([
    ['a failure', ['--', 'false'], 1],
    ['--once-per', ['--once-per', '10m', '--', 'true'], 0],
    ['--quiet', ['--quiet', '--', 'true'], 0],
    ['a log in JSON', ['--log-format', 'json', '--', 'true'], 0],
  ] as const)('%s gets no hint', async ([, args, code], { stage }) => {
    const result = await stage.finish(run(...args))
    expect(result.code, result.stderr).toBe(code)
    expect([times(result, FOREGROUND), times(result, RUNS_AGAIN)]).toEqual([0, 0])
  })

  test('a command that was asked to stop gets no hint', async ({ stage }) => {
    const script = 'trap "exit 0" TERM; echo ready; sleep 60 & wait'
    const mandate = stage.start(run('--stop-timeout', '30s', '--', 'sh', '-c', script))
    await until(() => mandate.stdout !== '', 'the command')
    mandate.kill('SIGTERM')
    expect(await mandate.ended).toBe(0)
    expect([times(mandate, FOREGROUND), times(mandate, RUNS_AGAIN)]).toEqual([0, 0])
  })
})
