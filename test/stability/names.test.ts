import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../scripts/check-text.mjs'
import { root } from '../../scripts/check/steps.mjs'
import { disagreements, type Pages } from './manual-names.ts'
import { lostNames, namesIn } from './names.ts'

const lines = namesIn(root)
const paths: string[] = listFiles(join(root, 'docs'))
const pages: Pages = Object.fromEntries(
  paths
    .filter((path) => path.endsWith('.md') && !path.endsWith('earlier-releases.md'))
    .map((path) => [path, readFileSync(join(root, 'docs', path), 'utf8')]),
)

it('names.txt agrees with the manual', () => {
  expect(disagreements(lines, pages)).toEqual([])
})

it.each([
  'flag status --check',
  'variable MANDATE_BACKEND',
  'exit 75',
  'json status .jobs.isCommand',
  'metric mandate_token',
  'label mandate_job_health job_name',
])("the manual and an earlier release's list both miss `%s` if it goes", (line) => {
  const rest = lines.filter((each) => each !== line)
  expect(disagreements(rest, pages)).toContainEqual(expect.stringContaining('the product lacks'))
  expect(lostNames(lines, rest)).toEqual([line])
})

it.each([
  'command queue',
  'exit 80',
  'json leader .isCommand',
  'metric mandate_queue_length',
  'label mandate_token region',
  'opentelemetry mandate.queue.length',
])('`%s` may be added, but needs a place in the manual', (line) => {
  expect(disagreements([...lines, line], pages)).toContainEqual(expect.stringContaining('the manual lacks'))
  expect(lostNames(lines, [...lines, line])).toEqual([])
})
