import { expect, it } from 'vitest'
import { postgres } from '../postgres.ts'
import { sourceOf } from './clients.ts'

it('keeps sending statements while the listening connection of postgres.js hangs', async () => {
  const answers = [
    Promise.resolve({ unlisten: () => Promise.resolve() }),
    new Promise<never>(() => undefined),
  ]
  const source = sourceOf(
    { unsafe: () => Promise.resolve([{ answer: 1 }]), listen: () => answers.shift()! },
    1000,
  )
  const on = { onNotification: () => undefined, lost: () => undefined }
  await source.connect('mandate', on)
  const again = await source.connect('mandate', on)
  expect(await again.query('SELECT 1 AS answer')).toEqual([{ answer: 1 }])
  await again.close()
})

it('refuses a reserved connection or a transaction of postgres.js, which cannot listen', () => {
  const database = { unsafe: () => Promise.resolve([]) } as never
  expect(() => postgres({ database })).toThrow('not that of reserve() or begin()')
})

it('gives a client of pg one statement at a time, and no empty list of values', async () => {
  const calls: unknown[][] = []
  let running = 0
  const query = async (text: string, values?: unknown[]) => {
    calls.push([text, values, running++])
    await Promise.resolve()
    running--
    if (text === 'fails') throw new Error(text)
    return { rows: [] }
  }
  const source = sourceOf({ query, on: () => undefined, off: () => undefined }, 1000)
  const open = await source.connect('mandate', { onNotification: () => undefined, lost: () => undefined })
  await Promise.allSettled([open.query('fails'), open.query('second', [1]), open.query('third')])
  expect(calls.slice(1)).toEqual([
    ['fails', undefined, 0],
    ['second', [1], 0],
    ['third', undefined, 0],
  ])
})
