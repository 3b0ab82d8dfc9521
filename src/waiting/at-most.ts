/** Limits the requests that are under way. */

interface Turn {
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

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
  const waiting = new Set<Turn>()
  let free = count
  let answers = 0
  const awaitTurn = (signal: AbortSignal | undefined): Promise<void> => {
    // Many requests may share the caller's signal, and Node.js warns of more than ten listeners.
    const own = AbortSignal.any(signal === undefined ? [] : [signal])
    let leave!: () => void
    return new Promise<void>((resolve, reject) => {
      const turn: Turn = { resolve, reject }
      leave = () => void (waiting.delete(turn) && turn.reject(own.reason))
      waiting.add(turn)
      own.addEventListener('abort', leave)
    }).finally(() => own.removeEventListener('abort', leave))
  }
  return async (signal, request) => {
    signal?.throwIfAborted()
    if (free > 0) free--
    else await awaitTurn(signal)
    const answersBefore = answers
    try {
      const answer = await request()
      answers++
      return answer
    } catch (error) {
      const isSilent = isTimeOut(error) && answers === answersBefore
      if (isSilent && signal?.aborted !== true) {
        for (const turn of waiting) turn.reject(error)
        waiting.clear()
      }
      throw error
    } finally {
      const [next] = waiting
      if (next === undefined) free++
      else if (waiting.delete(next)) next.resolve()
    }
  }
}
