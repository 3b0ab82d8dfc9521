import { expect, test } from 'vitest'
import { failureReportOf } from './failure-report.ts'

test("the arguments of a failed command are hidden in an earlier release's report", () => {
  const error = String.raw`Command failed: mysqldump -pHunter2\naccess denied`
  expect(failureReportOf({ id: 'a', metadata: { failingSince: '1', error } })?.error).toBe(
    String.raw`Command failed: mysqldump ***\naccess denied`,
  )
})
