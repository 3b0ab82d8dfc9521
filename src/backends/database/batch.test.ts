import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Batch } from './batch.ts'
import { RequestQueue } from './request-queue.ts'

it("sends waiting items together, up to the table's limit", async () => {
  const queue = new RequestQueue(manualClock(), 1000, new AbortController().signal, 2)
  const batch = new Batch(queue, async (items) => items.map(({ name }) => name).join(''))
  const requests = await Promise.all(['a', 'b', 'c'].map((name) => batch.add({ name })))
  expect(requests).toEqual(['ab', 'ab', 'c'])
})
