/** The incidents in which work goes on although it was told to stop. */
import { expect } from 'vitest'
import { until, type Mandate } from '../../cli/processes.ts'
import { FINE, repair, type Row } from './scene.ts'

function untilBegun(replica: Mandate): Promise<unknown> {
  return until(
    () => replica.stdout !== '',
    'the work',
    () => replica.stderr,
  )
}

export const STUCK_ROWS: readonly Row[] = [
  [
    'feeds',
    'a key is removed, and its work does not stop',
    async (scene) => {
      const replica = scene.replica('feeds-1', ['deaf key'])
      await scene.expect({
        problems: [/^Spread 'feeds' has a slot that is held by the work of key 'south' on feeds-1/],
        signs: ['work stuck'],
      })
      repair(replica)
      await scene.expect(FINE)
    },
  ],
  [
    'payroll',
    "a job's cancelled work goes on, although the next run succeeds",
    async (scene) => {
      const replica = scene.replica('payroll-1', ['deaf job'])
      await scene.exports('job_name="payroll-report"')
      const trigger = scene.mandate('job', 'trigger', 'payroll', 'payroll-report')
      await untilBegun(replica)
      scene.mandate('job', 'cancel', 'payroll', 'payroll-report')
      await trigger.ended
      await scene.job('trigger', 0)
      await scene.expect({
        problems: [/^Job 'payroll-report' of 'payroll' has work that still runs on payroll-1/],
        signs: ['work stuck'],
      })
      repair(replica)
      await scene.expect(FINE)
    },
  ],
]

/** These need a store that carries `mandate resign --force` from a replica's own login. */
export const FORCED_ROWS: readonly Row[] = [
  [
    'courier',
    'a successor keeps failing while old work still runs',
    async (scene) => {
      const old = scene.replica('courier-1', ['deaf election'], ['election'])
      await untilBegun(old)
      const successor = scene.replica('courier-2', ['election'], ['election'])
      const forcing = scene.mandate('resign', 'courier', '--force')
      expect(await forcing.ended, forcing.stderr).toBe(0)
      await scene.expect({
        problems: [
          /has had failing work on courier-\d .*: no paper/,
          /has work that still runs on courier-1/,
        ],
        signs: [expect.stringMatching(/^work failing on courier-\d/) as string, 'work stuck'],
      })
      for (const replica of [old, successor]) replica.kill('SIGTERM')
      scene.replica('courier-3', ['election'])
      await scene.expect(FINE)
    },
  ],
  [
    'ledger',
    'one name of a list is taken away, and its work does not stop',
    async (scene) => {
      const replica = scene.replica('ledger-1', ['deaf list'])
      await untilBegun(replica)
      const { press } = await scene.mountDashboard()
      const stuck = /^Lock '(debit|credit)' of 'ledger' is held by work on ledger-1/
      const signs = ['work stuck', 'work stuck']
      await press('Take away', 'debit')
      await scene.expect({ problems: [stuck, stuck], signs })
      await press('Force handover', 'debit')
      await scene.expect({
        problems: [/^Lock 'credit' .* is held by work/, /^Lock 'debit' .* still runs on ledger-1/],
        signs,
      })
      repair(replica)
      await scene.expect(FINE)
    },
  ],
]
