import { expect, it } from 'vitest'
import { typedKeys } from './clients.ts'

it('gives the times of a URL as numbers, and leaves out tls=false', () => {
  expect(typedKeys('redis://h/2?connectTimeout=10000&family=0&tls=false')).toEqual({
    address: 'redis://h/2?family=0',
    typed: { connectTimeout: 10_000 },
  })
  expect(typedKeys('rediss://:a@h?commandTimeout=0')).toEqual({ address: 'rediss://:a@h', typed: {} })
})
