/** Limits the requests that a guard sends at once. */
import { Limiter } from '../waiting/limiter.ts'

const isTimeOut = (error: unknown): boolean =>
  [error, (error as Error | undefined)?.cause].some(
    (each) => (each as Error | undefined)?.name === 'TimeoutError',
  )

export type InTurn = <T>(signal: AbortSignal | undefined, request: () => Promise<T>) => Promise<T>

/**
 * Further requests wait in their order, or until their signal aborts. If a request times out, and no other one was
 * answered meanwhile, the waiting requests reject with the same error.
 */
export function atMost(count: number): InTurn {
  const limiter = new Limiter(count, (signal) => signal?.reason)
  let answers = 0
  return async (signal, request) => {
    signal?.throwIfAborted()
    const send: typeof request = async () => {
      const answersBefore = answers
      try {
        const answer = await request()
        answers++
        return answer
      } catch (error) {
        const isSilent = isTimeOut(error) && answers === answersBefore
        if (isSilent && signal?.aborted !== true) limiter.rejectWaiting(error)
        throw error
      }
    }
    return limiter.run(send, { signal })
  }
}
