/** Runs work under one leadership, for `lead()`, `tryLead()` and `start()`. */
import type { BackendEnv } from '../../contract/backend.ts'
import { isError, isMandateError, MandateError } from '../../errors.ts'
import { WorkReturned } from './endless.ts'
import type { HeldLeadershipBase } from '../leadership/leadership-base.ts'

/** The type of work for every guarantee. */
export type AnyWork<T> = (leadership: HeldLeadershipBase) => T | PromiseLike<T>

type Settled<T> =
  | { readonly is: 'value'; readonly value: T }
  | { readonly is: 'error'; readonly error: unknown }

/** `hasNoticed`: the work may have ended because it learned that the leadership was over. */
type Finished<T> = Settled<T> & { readonly hasNoticed: boolean }

/** How one leadership ended. */
export type LeadResult<T> =
  | Settled<T>
  | { readonly is: 'lost' }
  /** The lease ran out while the process was paused or its event loop was blocked. */
  | { readonly is: 'stalled'; readonly error: unknown }
  /** As `stalled`, but the work ran to its end without noticing, so it may do the same every time. */
  | { readonly is: 'overran'; readonly error: unknown }
  /** Resigned or transferred, so other candidates may go first. */
  | { readonly is: 'resigned' }

export interface WorkPlan<T> {
  readonly work: AnyWork<T>
  readonly drainMs: number | undefined
  readonly stop: AbortSignal
  /** Stand for the election and its backend, whose `close()` waits for the work. */
  readonly owners: readonly object[]
  /**
   * The work is Mandate's own, such as a spread's slot. It limits its waits itself, so it is simply awaited. It also shares
   * its session with hundreds of others, so it leaves the report of a blocked event loop to the spread's seat.
   */
  readonly isOwnWork?: boolean | undefined
}

/** Runs the work under one leadership. Releases it when the work has stopped. */
export async function leadOnce<T>(
  leadership: HeldLeadershipBase,
  plan: WorkPlan<T>,
  env: BackendEnv,
): Promise<LeadResult<T>> {
  let drained = (): void => undefined
  leadership.drainFirst(new Promise((resolve) => (drained = resolve)))
  const stop = (): void => leadership.end('resigned')
  plan.stop.addEventListener('abort', stop, { once: true })
  try {
    // The event loop may have run since the win.
    if (plan.stop.aborted) leadership.end('resigned')
    if (!leadership.isValid()) return { is: 'lost' }
    const { lost } = leadership
    const working = settle(plan, leadership)
    leadership.working = working
    // Work that ends by itself also ends the leadership, so there is only one thing to wait for.
    let result: Settled<T> | undefined
    void working.then((settled) => {
      // Work that was aborted may return early, so its value is ignored.
      if (leadership.isValid()) result = settled
      // If the deadline has only just been noticed, the signal has yet to abort.
      else if (leadership.reason === undefined) leadership.expire()
      leadership.end('resigned')
    })
    await lost
    if (result !== undefined) return result
    const finished = await drain(working, leadership, plan, env)
    const { reason, failure } = leadership
    if (failure !== undefined) return { is: 'error', error: failure.error }
    if (leadership.wasStalled && reason === 'expired' && plan.isOwnWork !== true)
      return { is: finished?.hasNoticed === false ? 'overran' : 'stalled', error: blockedTooLong(leadership) }
    return { is: reason === 'resigned' || reason === 'transferred' ? 'resigned' : 'lost' }
  } finally {
    plan.stop.removeEventListener('abort', stop)
    leadership.userWork?.stopped()
    drained()
    await leadership.release()
    leadership.userWork?.end()
  }
}

/** Waits for aborted work to stop, and reports its failure. The lease is still renewed, unless it was lost. */
async function drain(
  working: Promise<Finished<unknown>>,
  leadership: HeldLeadershipBase,
  { drainMs, isOwnWork }: Pick<WorkPlan<unknown>, 'drainMs' | 'isOwnWork'>,
  env: BackendEnv,
): Promise<Finished<unknown> | undefined> {
  const during = `work of election '${leadership.electionName}'`
  let finished: Finished<unknown> | undefined
  // An error that abandoned work throws later is reported too.
  const stopped = working.then((result) => {
    finished = result
    const isRepeated = result.is === 'error' && result.error === leadership.failure?.error
    if (result.is === 'error' && !isRepeated && !isAbort(result.error, leadership.signal))
      env.report({ during, error: result.error })
  })
  const work = leadership.userWork
  const timeout = await (isOwnWork === true ? stopped : leadership.workStop.wait(stopped, { drainMs, work }))
  if (timeout !== undefined) env.report({ during, error: timeout })
  return finished
}

/** Runs the work. Never rejects. */
function settle<T>(
  { work, owners, isOwnWork }: WorkPlan<T>,
  leadership: HeldLeadershipBase,
): Promise<Finished<T>> {
  const { notice } = leadership
  notice.forgetReaders()
  const call = (): T | PromiseLike<T> => work(leadership)
  const working = isOwnWork === true ? (async () => call())() : leadership.beginWork(owners).run(call)
  return working.then(
    (value) => ({ is: 'value', value, hasNoticed: notice.wasNoticed }),
    (error: unknown) => {
      // The work may also have learned of the loss from a guard that refused its token.
      const hasNoticed = notice.wasNoticed || isMandateError(error, 'LEADERSHIP_LOST')
      return { is: 'error', error, hasNoticed }
    },
  )
}

/** Whether aborted work failed only because it was aborted. */
export function isAbort(error: unknown, signal: AbortSignal): boolean {
  if (error === signal.reason || isMandateError(error, 'LEADERSHIP_LOST')) return true
  if (error instanceof WorkReturned) return true
  if (!isError(error)) return false
  return (
    error.name === 'AbortError' ||
    error.cause === signal.reason ||
    isMandateError(error.cause, 'LEADERSHIP_LOST')
  )
}

function blockedTooLong(leadership: HeldLeadershipBase): MandateError<'LEADERSHIP_LOST'> {
  const { message, details } = leadership.signal.reason as MandateError<'LEADERSHIP_LOST'>
  const advice =
    'The lease expired while the event loop was blocked. Unless the process was paused, avoid long synchronous calls such as execSync, or choose a longer leaseMs'
  return new MandateError('LEADERSHIP_LOST', `${message}. ${advice}`, details)
}
