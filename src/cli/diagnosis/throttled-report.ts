/** Reports background failures, which may come ten times a second while a peer is down. */
import type { Backend, BackgroundFailure, Guarantee } from '../../contract/backend.ts'
import { Repetitions } from '../../runtime/repetitions.ts'
import { createElection, isMandateError } from '../../index.ts'
import { readable } from '../terminal/error-text.ts'

/** Between two questions to a store that is away. */
const askAgainMs = 1000
const answerLimitMs = 5000
/**
 * A store may answer reads and refuse writes. If it answers at once after a failure, or fails again within this time, it
 * is back only after this time without a failure. A failure that lasts is reported once, so a leader must exist, too.
 */
const RELAPSE_MS = 30_000

type StoreAnswer = 'led' | 'vacant' | 'none'

/**
 * Reports a failure at once, and the same one again after a minute at the earliest. With `answers`, it also reports that
 * a store is back.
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
    const { type } = await election.current({ signal: AbortSignal.timeout(answerLimitMs) })
    return type === 'led' ? 'led' : 'vacant'
  } catch {
    return 'none'
  } finally {
    await election.close()
  }
}
