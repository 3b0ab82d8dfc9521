import { expect } from 'vitest'

/** Matches the error for a wrong option, whatever its wording: `expect(call).toThrow(refusalOf('leaseMs'))`. */
export function refusalOf(option: string | RegExp): Error {
  const name: unknown = typeof option === 'string' ? option : expect.stringMatching(option)
  return expect.objectContaining({
    code: 'INVALID_OPTIONS',
    details: expect.objectContaining({ option: name }),
  })
}
