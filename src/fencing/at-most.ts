/** Limits how many requests a guard has in flight. */
import { Limiter } from '../waiting/limiter.ts'

const isTimeOut = (error: unknown): boolean =>
  [error, (error as Error | undefined)?.cause].some(
    (each) => (each as Error | undefined)?.name === 'TimeoutError',
  )

export type Limited = <T>(signal: AbortSignal | undefined, request: () => Promise<T>) => Promise<T>

/**
 * Further requests wait in order, until they may run or their signal aborts. If a request times out and no other was
 * answered in the meantime, the queued requests reject with the same error.
 */
export function atMost(count: number): Limited {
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
