import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { isError, messageOf } from './errors.ts'

/** An error from another realm. Jest runs tests in a different realm from Node.js itself. */
const foreign: unknown = runInNewContext("new Error('connect ECONNREFUSED')")

it('recognizes an error from another realm', () => {
  expect([foreign, { message: 'no' }, 'no', null].map(isError)).toEqual([true, false, false, false])
  expect([foreign, 'no'].map(messageOf)).toEqual(['connect ECONNREFUSED', 'no'])
})

it('finds the text of a thrown object, and of an error without a message', () => {
  const thrown = [{ message: 'no' }, { code: 'EPIPE' }, new AggregateError([foreign]), new RangeError(), null]
  expect(thrown.map(messageOf)).toEqual(['no', 'EPIPE', 'connect ECONNREFUSED', 'RangeError', 'null'])
})

it('names the fields of a thrown object without a message, and not their values', () => {
  expect(messageOf({ status: 500, body: 'no' })).toBe('an object with no message: { status, body }')
})

it('includes the cause in the message of a failed fetch', () => {
  const error = new TypeError('fetch failed', { cause: new Error('connect ECONNREFUSED') })
  expect(messageOf(error)).toBe('fetch failed: connect ECONNREFUSED')
})
