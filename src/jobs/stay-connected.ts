import type { ElectionSettings } from '../election/options.ts'
import { isMandateError } from '../errors.ts'
import { onAbort } from '../waiting/abort.ts'
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { RETRY_MS } from './job.ts'

/**
 * Keeps the backend running until `signal` aborts, although no election is held between ticks. That way an embedded peer
 * keeps voting, a tick does not wait for a login, and a wrong password is reported at the start instead of at night.
 * `beforeClose` is called if somebody closes the backend. Never rejects.
 */
export async function stayConnected(
  { name, backend, candidateId, leaseMs }: ElectionSettings,
  options: { readonly signal: AbortSignal; readonly beforeClose: () => Promise<void> },
): Promise<void> {
  const { signal, beforeClose } = options
  const { env } = backend
  const report = (error: unknown): void => env.report({ during: `connection of jobs '${name}'`, error })
  let peer: { leave(): Promise<void> } | undefined
  for (let attempt = 1; !signal.aborted; attempt++) {
    try {
      peer ??= await backend.standBy?.(leaseMs, options)
      const session = await backend.share({ candidateId, leaseMs }, options)
      await new Promise<void>((resolve) => onAbort(signal, resolve))
      await session.leave({}).catch(report)
    } catch (error) {
      if (isMandateError(error, 'CLOSED')) void beforeClose()
      else if (!signal.aborted) report(error)
      await pauseAtMost(env.clock, backOffMs(env.random, attempt, ...RETRY_MS), signal)
    }
  }
  await peer?.leave().catch(report)
  await backend.settled?.()
}
