/** Releases the session of a supervisor that is dead, after its command is dead too. */
import { asClient } from '../../../url/description.ts'
import type { ReleasePlan } from './guard-protocol.ts'
import { backendFrom } from '../../../url/backend-from.ts'

/** For a long lease: a cluster that does not answer for this time is likely to stay away. */
const GIVE_UP_AFTER_MS = 15_000

/** Imports the backend, and gives the function that releases. */
export async function prepareRelease({
  backend: description,
  ticket,
  leaseMs,
}: ReleasePlan): Promise<() => Promise<unknown>> {
  const context = { onBackgroundFailure: () => undefined, warn: () => undefined }
  const backend = await backendFrom(asClient(description), context)
  return async () => {
    const signal = AbortSignal.timeout(Math.min(leaseMs, GIVE_UP_AFTER_MS))
    return backend.releaseSession?.(ticket, { signal })
  }
}
