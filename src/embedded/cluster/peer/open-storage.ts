/**
 * Opens the data directory of a peer. The peer does not listen before that, so a hang goes unnoticed unless the peer
 * reports it itself.
 */
import { MandateError } from '../../../errors.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Recovered, Storage } from '../../../seams/storage.ts'
import { CONFIRM_MS, LATE_MS } from './disk-queue.ts'

export async function openStorage<Record>(options: {
  readonly self: string
  readonly storage: Pick<Storage<Record>, 'open'>
  readonly clock: Clock
  report(failure: { readonly during: string; readonly error: unknown }): void
}): Promise<Recovered<Record>> {
  const report = (): void => {
    const message = `the peer's log is not open after ${(LATE_MS + CONFIRM_MS) / 1000} s: check the disk of its data directory`
    const error = new MandateError('BACKEND_UNAVAILABLE', message, {})
    options.report({ during: `starting peer '${options.self}'`, error })
  }
  let late = options.clock.setTimer(LATE_MS, () => (late = options.clock.setTimer(CONFIRM_MS, report)))
  try {
    return await options.storage.open()
  } finally {
    late.cancel()
  }
}
