/** After a fail-over from a silent machine, a pool lends its dead connections one by one. */
import { cancelled } from '../../waiting/abort.ts'

export interface Lender<Lent> {
  borrow(): Promise<Lent>
  /** Sends any statement. */
  ask(lent: Lent): Promise<unknown>
  destroy(lent: Lent): void
  /** False: a further connection would be a new one, and nothing could end its wait for a silent server. */
  hasIdle?(): boolean
}

/** After this time without an answer, a further connection is borrowed. */
const SILENT_MS = 250

/**
 * Borrows a further connection while the earlier ones are silent. Returns the first that answers, and destroys the rest.
 * @throws CANCELLED, and the error of the first connection
 */
export function borrowAlive<Lent>(pool: Lender<Lent>, signal: AbortSignal | undefined): Promise<Lent> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) throw cancelled(signal)
    const silent = new Set<Lent>()
    let timer: NodeJS.Timeout | undefined
    let isOver = false
    const end = (): void => {
      isOver = true
      clearTimeout(timer)
      signal?.removeEventListener('abort', giveUp)
      for (const lent of silent) pool.destroy(lent)
      silent.clear()
    }
    const fail = (error: unknown): void => {
      end()
      reject(error)
    }
    const giveUp = (): void => fail(cancelled(signal))
    const further = (): void => {
      // The first connection may only be slow, so the error of a later one does not count.
      if (pool.hasIdle?.() !== false) attempt().catch(() => undefined)
    }
    const attempt = async (): Promise<void> => {
      const lent = await pool.borrow()
      if (isOver) return pool.destroy(lent)
      silent.add(lent)
      timer = setTimeout(further, SILENT_MS)
      await pool.ask(lent)
      if (!silent.delete(lent)) return
      end()
      resolve(lent)
    }
    signal?.addEventListener('abort', giveUp)
    attempt().catch(fail)
  })
}
