/** A candidate finds its own id in the Lease, as after a restart of its container. */
import { it } from 'vitest'
import { pause } from '../../src/waiting/pause.ts'
import { held, quick, steadyStage } from './stage.ts'

it.concurrent.for([
  ['labels', 'leads'],
  ['renewals', 'DUPLICATE_ID'],
])('after three foreign %s: %s', async ([change, result], { expect, onTestFinished }) => {
  const { api, process, clock } = await steadyStage(onTestFinished)
  const first = held('a', 4)
  api.force('billing', first)
  const ended = process(quick)
    .election('a')
    .campaign()
    .then(
      () => 'leads',
      ({ code }: { code: string }) => code,
    )
  for (const step of '123') {
    await pause(clock, 500)
    api.force('billing', change === 'labels' ? { ...first, metadata: { labels: { step } } } : held('a', 4))
  }
  expect(await ended).toBe(result)
})
