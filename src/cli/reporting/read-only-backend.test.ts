import { expect, it } from 'vitest'
import { MandateError } from '../../errors.ts'
import { requestTimeoutOf, silence } from '../../diagnosis/reading.ts'

it.each([
  [10_000, 8],
  [60_000, 15],
  [3_600_000, 20],
])('with a lease of %i ms a command waits %i s for an answer, and says so', (leaseMs, seconds) => {
  const cancelled = new MandateError('CANCELLED', 'cancelled', {})
  const error = silence(cancelled, requestTimeoutOf({ timing: { leaseMs } }), 'db:5432')
  expect(String(error)).toContain(`no answer from db:5432 within ${seconds} s`)
})
