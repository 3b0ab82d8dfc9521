import { expect, onTestFinished } from 'vitest'
import { Stage } from '../cli/processes.ts'

/** Expects `doctor` to fail for `url`, and to pass once an administrator has run the SQL below its table. */
export async function expectPrintedSqlToHelp(
  url: string,
  runAsAdmin: (sql: string) => Promise<unknown>,
): Promise<void> {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  const doctor = () => stage.finish(['doctor'], { MANDATE_BACKEND: url })
  const { stdout } = await doctor()
  expect(stdout).toMatch(/^backend +PROBLEM /m)
  await runAsAdmin(stdout.slice(stdout.indexOf('\n  ')))
  expect((await doctor()).stdout).toMatch(/^backend +ok /m)
}
