import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { KeyReads } from './key-reads.ts'

it('sends one read of a key at a time, and gives later callers a later one', async () => {
  const sent: ((error: Error) => void)[] = []
  const reads = new KeyReads(() => new Promise((_, reject) => sent.push(reject)))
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
