import { expect, test } from 'vitest'
import { carriedAtOnce } from './core.ts'
import { MessageBatcher } from './message-batcher.ts'

test('an event batch about thousands of elections sends as few messages as possible', () => {
  const sent: { readonly to: string; readonly letters: readonly number[] }[] = []
  const bag = new MessageBatcher<number>((to, _, letters) => sent.push({ to, letters }))
  const output = Array.from({ length: 10_000 }, (_, letter) => letter)
  for (const letter of output) bag.put('b', '@a', letter)
  bag.put('c', '@a', 1)
  bag.empty()
  const toB = sent.filter(({ to }) => to === 'b').map(({ letters }) => letters)
  expect(toB.flat()).toEqual(output)
  expect(toB.length).toBe(Math.ceil(output.length / carriedAtOnce))
  expect(sent.at(-1)).toEqual({ to: 'c', letters: [1] })
})
