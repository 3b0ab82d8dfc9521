import { expect, it } from 'vitest'
import { copyOf } from './copy.ts'

it('copies all levels, even below a key named __proto__', () => {
  const metadata: unknown = JSON.parse('{"__proto__":{"a":1}}')
  const message = { token: 1n, list: [{ none: null }], bytes: new Uint8Array([1]), metadata }
  const copy = copyOf(message)
  expect(copy).toEqual(structuredClone(message))
  expect(Object.keys(copy.metadata as object)).toEqual(['__proto__'])
  expect(copy.list[0]).not.toBe(message.list[0])
  expect(copy.bytes).not.toBe(message.bytes)
})
