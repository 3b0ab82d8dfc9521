import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { SharedReads } from './shared-reads.ts'

it('lets callers share the next read of a key while one is in flight', async () => {
  const sent: ((error: Error) => void)[] = []
  const reads = new SharedReads(manualClock(), () => new Promise((_, reject) => sent.push(reject)))
  const read = (): Promise<unknown> => reads.read('job').catch((error: Error) => error.message)
  const first = read()
  await setImmediate()
  const later = [read(), read()]
  await setImmediate()
  expect(sent).toHaveLength(1)
  sent[0]?.(new Error('first'))
  await setImmediate()
  sent[1]?.(new Error('second'))
  expect(await Promise.all([first, ...later])).toEqual(['first', 'second', 'second'])
})

it('does not wait long for an earlier read that gets no answer', async () => {
  const clock = manualClock()
  let sent = 0
  const reads = new SharedReads(clock, () =>
    ++sent === 1 ? new Promise(() => undefined) : Promise.resolve(undefined),
  )
  void reads.read('job')
  await setImmediate()
  const second = reads.read('job')
  await clock.advanceAsync(250)
  expect([await second, sent]).toEqual([undefined, 2])
})
