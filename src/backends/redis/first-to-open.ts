/**
 * Tries the next sentinel if one is unresponsive or names no master. The clients themselves would keep asking the same
 * one.
 */
import { isRedisError } from './failures.ts'

/** If an attempt takes longer than this, a concurrent one starts at the next sentinel. */
const HEAD_START_MS = 1000
/**
 * The head start is counted in steps, so that a blocked event loop does not trigger another attempt and add to the
 * load.
 */
const STEP_MS = 50

interface Attempt {
  readonly signal: AbortSignal
  lost(): void
}

/** For each client of the application, the index of the sentinel to ask first. */
const preferred = new WeakMap<object, number>()

/** Settles like the first attempt that settles, and ends the others. `open` begins at the sentinel with the index `first`. */
export function firstToOpen<Open extends { close(): Promise<void> }>(
  { client, sentinels, signal, lost }: Attempt & { readonly client: object; readonly sentinels: number },
  open: (first: number, attempt: Attempt) => Promise<Open>,
): Promise<Open> {
  const start = preferred.get(client) ?? 0
  const attempts: AbortController[] = []
  let timer: NodeJS.Timeout | undefined
  const endOthers = (winner?: AbortController): void => {
    clearInterval(timer)
    signal.removeEventListener('abort', giveUp)
    for (const attempt of attempts) if (attempt !== winner) attempt.abort(signal.reason)
  }
  const giveUp = (): void => {
    preferred.set(client, (start + attempts.length) % sentinels)
    endOthers()
  }
  signal.addEventListener('abort', giveUp)
  return new Promise((resolve, reject) => {
    const begin = (): void => {
      clearInterval(timer)
      const first = (start + attempts.length) % sentinels
      const attempt = new AbortController()
      let waitedMs = 0
      const step = (): void => void ((waitedMs += STEP_MS) >= HEAD_START_MS && begin())
      if (attempts.push(attempt) < sentinels) timer = setInterval(step, STEP_MS)
      const own = { signal: attempt.signal, lost: () => void (attempt.signal.aborted || lost()) }
      const opened = (connection: Open): unknown => {
        if (attempt.signal.aborted) return connection.close().then(() => failed(signal.reason))
        preferred.set(client, first)
        endOthers(attempt)
        return resolve(connection)
      }
      const failed = (error: unknown): void => {
        // The failure of an attempt that was aborted in favour of another is ignored.
        if (attempt.signal.aborted && !signal.aborted) return
        if (!signal.aborted && isRedisError(error, 'master-down')) {
          attempt.abort()
          if (attempts.length < sentinels) return begin()
          if (attempts.some((rival) => !rival.signal.aborted)) return
        }
        endOthers()
        reject(error)
      }
      void open(first, own).then(opened, failed)
    }
    signal.throwIfAborted()
    begin()
  })
}
