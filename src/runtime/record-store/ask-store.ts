import { MandateError } from '../../errors.ts'
import { NoAnswer, requestWithin } from '../../waiting/within.ts'

/** Like `requestWithin`, but a timeout is reported as BACKEND_UNAVAILABLE. */
export const askStore: typeof requestWithin = (clock, limits, send) =>
  requestWithin(clock, limits, send).catch((error: unknown) => {
    if (!(error instanceof NoAnswer)) throw error
    throw new MandateError('BACKEND_UNAVAILABLE', `the store gave ${error.message}`, {}, { cause: error })
  })
