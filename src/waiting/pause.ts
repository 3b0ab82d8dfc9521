import type { Clock } from '../seams/clock.ts'
import { cancelled, onAbort } from './abort.ts'

/** Resolves after `ms`. @throws CANCELLED as soon as `signal` aborts */
export function pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) =>
    startTimer(clock, ms, signal, resolve, () => reject(cancelled(signal))),
  )
}

/** Resolves after `ms`, or as soon as `signal` aborts. It suits loops that check the signal themselves. */
export function pauseAtMost(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => startTimer(clock, ms, signal, resolve, () => resolve()))
}

function startTimer(
  clock: Clock,
  ms: number,
  signal: AbortSignal | undefined,
  elapsed: () => void,
  aborted: () => void,
): void {
  if (signal?.aborted === true) return aborted()
  const unlisten = onAbort(signal, () => {
    timer.cancel()
    aborted()
  })
  const timer = clock.setTimer(ms, () => {
    unlisten()
    elapsed()
  })
}
