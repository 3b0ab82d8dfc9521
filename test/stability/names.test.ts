import { expect, it } from 'vitest'
import { root } from '../../scripts/check/steps.mjs'
import { disagreements, readPages } from './manual-names.ts'
import { lostNames, namesIn } from './names.ts'

const lines = namesIn(root)
const pages = readPages()

it('names.txt agrees with the manual', ({ skip }) => {
  const isUpdating = expect.getState().snapshotState.snapshotUpdateState === 'all'
  skip(isUpdating, 'names.long.test.ts is about to rewrite the file, and compares the new lines')
  expect(disagreements(lines, pages)).toEqual([])
})

it.each([
  'flag status --check',
  'variable MANDATE_BACKEND',
  'exit 75',
  'exit-for DISK_FULL 69',
  'json status .jobs.isCommand',
  'metric mandate_token',
  'alert MandateNoLeader',
  'label mandate_job_health job_name',
])("the manual and an earlier release's list both miss `%s` if it goes", (line) => {
  const rest = lines.filter((each) => each !== line)
  expect(disagreements(rest, pages)).toContainEqual(expect.stringContaining('the product lacks'))
  expect(lostNames(lines, rest)).toEqual([line])
})

it.each([
  'command queue',
  'exit 80',
  'route /v1/queue',
  'channel mandate:lock .region',
  'json leader .isCommand',
  'metric mandate_queue_length',
  'label mandate_token region',
  'opentelemetry mandate.queue.length',
  'alert MandateQueueFull',
  'log-field region string',
  'log-event queued',
])('`%s` may be added, but needs a place in the manual', (line) => {
  expect(disagreements([...lines, line], pages)).toContainEqual(expect.stringContaining('the manual lacks'))
  expect(lostNames(lines, [...lines, line])).toEqual([])
})
