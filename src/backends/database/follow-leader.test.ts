import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { followLeader } from './follow-leader.ts'
import { Notifier } from './notifier.ts'

it('pauses between reads that each lose their connection', async () => {
  const clock = manualClock()
  const notifier = new Notifier(clock)
  let reads = 0
  const read = async (): Promise<never> => {
    reads++
    await pause(clock, 1)
    notifier.wake()
    throw new Error('the connection was lost')
  }
  const on = { led: () => undefined, vacant: () => undefined, unknown: () => undefined }
  const following = followLeader('billing', on, { notifier, read, againInMs: () => 10_000 })
  await clock.advanceAsync(1000)
  following.close()
  expect(reads).toBe(10)
})
