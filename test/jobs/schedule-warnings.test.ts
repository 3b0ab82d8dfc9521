import { expect, test } from 'vitest'
import { START, testWorld } from './replicas.ts'

async function declared(expression: string, timezone: string) {
  const world = testWorld()
  const { jobs } = world.start('a', { timezone })
  for (const job of ['report', 'digest']) jobs.cron(job, expression, () => undefined)
  await world.pass(500)
  expect(world.failures).toEqual([])
  return { advice: world.advice, nextTick: (await world.settle(jobs.last('report')))?.nextTick }
}

test("AWS's daily expression still runs hourly, with one warning whose replacement runs daily", async () => {
  const { advice, nextTick } = await declared('0 3 * * ? *', 'UTC')
  expect(nextTick).toBe(START + 3 * 60_000)
  expect(advice).toEqual([expect.stringMatching(/means second 0, minute 3, hour \*.*write '0 3 \* \* \*'$/)])
  expect(await declared('0 3 * * *', 'UTC')).toEqual({ advice: [], nextTick: START + 3 * 3_600_000 })
})

test.each([
  ['0 3 ? * 2 *', 'UTC', /month 2 .*AWS counts Sunday as 1/],
  ['0 3 * * *', 'BST', /'BST' means .*Bangladesh/],
  ['0 3 * * *', 'ast', /'ast' means .*Alaska/],
])('%s in %s draws a warning that says what it means', async (expression, timezone, warning) => {
  expect((await declared(expression, timezone)).advice).toEqual([expect.stringMatching(warning)])
})

test.each([
  ['0 0 3 * * ?', 'UTC'],
  ['0 0 3 ? * MON', 'CET'],
  ['0 3 ? * MON', 'gmt'],
  ['0 3 * * * *', 'Europe/London'],
])('%s in %s draws no warning', async (expression, timezone) => {
  expect((await declared(expression, timezone)).advice).toEqual([])
})
