/** The Lease changes in ways that no candidate has caused. */
import { it } from 'vitest'
import { pause } from '../../src/waiting/pause.ts'
import { held, quick, steadyStage } from './stage.ts'

it.concurrent.for([
  ['labels', 1],
  ['renewals', 0],
] as const)(
  'foreign %s are reported as the cause of a long wait %i times',
  async ([change, times], { expect, onTestFinished }) => {
    const { api, process, clock } = await steadyStage(onTestFinished)
    const first = held('b', 2)
    api.force('billing', first)
    const candidate = process(quick)
    const won = candidate.election('a').campaign()
    for (const step of '12345678') {
      await pause(clock, 500)
      api.force('billing', change === 'labels' ? { ...first, metadata: { labels: { step } } } : held('b', 2))
    }
    await won
    expect(candidate.failures.filter(({ error }) => String(error).includes('keeps changing'))).toHaveLength(
      times,
    )
  },
)

it.concurrent('a rebuilt cluster is reported once, with the tokenBase to set', async ({
  expect,
  onTestFinished,
}) => {
  const { api, process } = await steadyStage(onTestFinished)
  const leader = process(quick)
  const { token } = await leader.election('a').campaign()
  api.rebuild()
  const reports = () =>
    leader.failures.map(({ error }) => String(error)).filter((text) => text.includes('went back'))
  await expect.poll(reports).toEqual([expect.stringContaining(`Set tokenBase to at least ${token}`)])
})
