import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Batch } from './batch.ts'
import { RequestQueue } from './request-queue.ts'

it("sends waiting items together, up to the table's limit", async () => {
  const queue = new RequestQueue(manualClock(), 1000, new AbortController().signal, { batchMax: 2 })
  const batch = new Batch(queue, async (items) => items.map(({ name }) => name).join(''))
  const requests = await Promise.all(['a', 'b', 'c'].map((name) => batch.add({ name })))
  expect(requests).toEqual(['ab', 'ab', 'c'])
})

it('counts only the writes against that limit', async () => {
  const queue = new RequestQueue(manualClock(), 1000, new AbortController().signal, { batchMax: 2 })
  const writes = ({ name }: { readonly name: string }): boolean => name === name.toUpperCase()
  const batch = new Batch(queue, async (items) => items.map(({ name }) => name).join(''), { writes })
  const requests = await Promise.all(['a', 'b', 'C', 'd', 'E', 'F'].map((name) => batch.add({ name })))
  expect([...new Set(requests)]).toEqual(['abCdE', 'F'])
})
