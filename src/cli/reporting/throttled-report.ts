/** Throttles the reports of background failures, which may occur ten times a second while a peer is down. */
import type { Backend, BackgroundFailure, Guarantee } from '../../contract/backend.ts'
import { Repetitions } from '../../runtime/repetitions.ts'
import { createElection } from '../../create-election.ts'
import { isMandateError } from '../../errors.ts'
import { readable } from '../../redaction/error-text.ts'

/** The delay between two probes of an unavailable store. */
const askAgainMs = 1000
const requestTimeoutMs = 5000
/**
 * A store may serve reads while it refuses writes. So if it answers right after a failure, or fails again within this
 * time, it counts as recovered only after this long without a failure. A lasting failure is reported only once, so
 * there must also be a leader.
 */
const RELAPSE_MS = 30_000

type StoreAnswer = 'led' | 'vacant' | 'none'

/**
 * Reports a failure immediately, and the same failure at most once a minute. With `answers`, it also reports when the
 * store has recovered.
 */
export function reportSparingly(
  say: (text: string) => void,
  answers?: () => Promise<StoreAnswer>,
): (failure: BackgroundFailure) => void {
  const repetitions = new Repetitions(() => performance.now())
  let isAway = false
  let [failedAt, backAt] = [-Infinity, -Infinity]
  const awaitReturn = async (): Promise<void> => {
    const mayRefuseWrites = failedAt - backAt < RELAPSE_MS || (await answers?.()) !== 'none'
    const quietMs = mayRefuseWrites ? RELAPSE_MS : 0
    const isBack = (answer?: StoreAnswer): boolean => (mayRefuseWrites ? answer === 'led' : answer !== 'none')
    do await new Promise<void>((resolve) => void setTimeout(resolve, askAgainMs).unref())
    while (performance.now() - failedAt < quietMs || !isBack(await answers?.()))
    isAway = false
    backAt = performance.now()
    // The next failure is a new one.
    repetitions.forget()
    say('the backend answers again')
  }
  return (failure) => {
    if (failure.activity === 'await-quorum') return
    const { during, error } = failure
    const reason = readable(error)
    const isOutage = isMandateError(error, 'BACKEND_UNAVAILABLE')
    if (isOutage) failedAt = performance.now()
    const isShown = repetitions.add({ during, reason, show: (activity) => say(`${activity}: ${reason}`) })
    if (!isShown || answers === undefined || isAway || !isOutage) return
    isAway = true
    void awaitReturn()
  }
}

/** Asks the store who leads. */
export async function storeAnswers(backend: Backend<Guarantee>, name: string): Promise<StoreAnswer> {
  const election = createElection({ name, backend, logger: false })
  try {
    const { type } = await election.current({ signal: AbortSignal.timeout(requestTimeoutMs) })
    return type === 'led' ? 'led' : 'vacant'
  } catch {
    return 'none'
  } finally {
    await election.close()
  }
}
