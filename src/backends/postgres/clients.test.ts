import { expect, it } from 'vitest'
import { postgres } from '../postgres.ts'
import { sourceOf } from './clients.ts'

it('sends statements while the listening connection of the package postgres hangs', async () => {
  const answers = [
    Promise.resolve({ unlisten: () => Promise.resolve() }),
    new Promise<never>(() => undefined),
  ]
  const source = sourceOf(
    { unsafe: () => Promise.resolve([{ answer: 1 }]), listen: () => answers.shift()! },
    1000,
  )
  const on = { notice: () => undefined, lost: () => undefined }
  await source.connect('mandate', on)
  const again = await source.connect('mandate', on)
  expect(await again.query('SELECT 1 AS answer')).toEqual([{ answer: 1 }])
  await again.close()
})

it('refuses a reserved connection or a transaction of the package postgres, which cannot listen', () => {
  const database = { unsafe: () => Promise.resolve([]) } as never
  expect(() => postgres({ database })).toThrow('not that of reserve() or begin()')
})
