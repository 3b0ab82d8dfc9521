import { expect, it } from 'vitest'
import { offersTls } from './socket.ts'

const greeting = (flags: string): Buffer =>
  Buffer.from(`\x4a\0\0\0\x0a9.6.0\0\x07\0\0\0abcdefgh\0${flags}`, 'latin1')

it.each([
  ['\xff\xff', true],
  ['\xff\xf7', false],
])('a greeting with the flags %j offers TLS: %s, however it is split', (flags, expected) => {
  const whole = greeting(flags)
  expect(offersTls(whole)).toBe(expected)
  for (let bytes = 0; bytes < whole.length; bytes++)
    expect(offersTls(whole.subarray(0, bytes))).toBeUndefined()
})
