import { expect, it } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { DiskQueue } from './disk-queue.ts'

/** `written` collects a function for each write, which completes it. `reported` collects the reports. */
function setUp() {
  const written: (() => void)[] = []
  const storage = { append: (_: readonly string[], done: () => void) => void written.push(done) } as never
  const clock = manualClock()
  const reported: string[] = []
  const events = {
    wrote: () => undefined,
    late: (problem: string) => void reported.push(problem),
    failed: () => undefined,
  }
  return {
    written,
    clock,
    reported,
    queue: new DiskQueue<string>(storage, clock, (task) => task(), events),
  }
}

it('sends a message whose record is durable, even behind one that waits for a later record', () => {
  const { written, reported, queue } = setUp()
  for (const sequence of [1, 2]) {
    queue.write('engine', sequence, [`record ${sequence}`])
    queue.flush()
  }
  queue.gate('engine', 2, () => reported.push('waits for the second'))
  queue.gate('engine', 1, () => reported.push('waits for the first'))
  written[0]?.()
  expect(reported).toEqual(['waits for the first'])
  written[1]?.()
  expect(reported).toEqual(['waits for the first', 'waits for the second'])
})

it('reports a write that hangs once, but not at the first check after a stall', () => {
  const { written, clock, reported, queue } = setUp()
  const problemAfter = (ms: number): string | undefined => {
    clock.advance(ms)
    queue.flush()
    return queue.problem
  }
  queue.note('record')
  queue.flush()
  expect(problemAfter(60_000)).toBeUndefined()
  expect(problemAfter(1000)).toContain('has hung for 5 s')
  expect(problemAfter(1000)).toContain('has hung for 5 s')
  written[0]?.()
  expect(problemAfter(0)).toBeUndefined()
  expect(reported).toHaveLength(1)
})

it('reports three slow writes in a row once, and not the writes that one stall delays', () => {
  const { written, clock, reported, queue } = setUp()
  const writeSlowly = (writes: number): void => {
    for (let count = 0; count < writes; count++) {
      queue.note('record')
      queue.flush()
    }
    clock.advance(900)
    for (const done of written.splice(0)) done()
  }
  writeSlowly(5)
  expect(reported).toEqual([])
  for (let count = 0; count < 5; count++) writeSlowly(1)
  expect(reported).toEqual([expect.stringContaining('a slower timing')])
})
