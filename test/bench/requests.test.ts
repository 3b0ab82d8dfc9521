import { expect, it } from 'vitest'
import { requestCounter } from '../../bench/harness/requests.mjs'

function message(type: string, body: string): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(4 + body.length)
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body)])
}

const startup = message('', 'user app')
const prepared = ['P', 'B', 'D', 'E', 'S'].map((type) => message(type, 'QE'))

it.each([
  ['postgres', Buffer.concat([startup, message('Q', 'SELECT 1'), ...prepared])],
  ['redis', Buffer.from('*1\r\n$4\r\nPING\r\n*2\r\n$4\r\nECHO\r\n$6\r\n\r\n*1\r\n\r\n')],
])('two requests of %s count as two, wherever their bytes are split', (protocol, bytes) => {
  for (let at = 0; at <= bytes.length; at++) {
    const count = requestCounter(protocol)
    expect(count(bytes.subarray(0, at)) + count(bytes.subarray(at))).toBe(2)
  }
})
