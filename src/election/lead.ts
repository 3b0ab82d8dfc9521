import type { BackendEnv, Guarantee } from '../contract/backend.ts'
import { campaign } from './campaign.ts'
import type { CampaignContext } from './campaign.ts'
import type { LeadershipOf } from './advisory-leadership.ts'
import type { HeldLeadershipBase } from './leadership-base.ts'
import { checkCallback } from './options.ts'
import { orAborted } from '../waiting/abort.ts'
import { backOffMs, isTransient } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { answerWithin } from '../waiting/within.ts'
import { isError, isMandateError, MandateError, messageOf, shown } from '../errors.ts'

/** Delay before the next campaign after work that threw or resigned, in ms. It doubles up to the maximum. */
const RETRY_FIRST_MS = 1000
const RETRY_MAX_MS = 30_000
/** The longest delay while the arbiter cannot be reached. After an outage, a leader may be missing for this long. */
const RECONNECT_MAX_MS = 4000

/** An error that is the same as the last one is reported again only if the work ran for this long. */
const SOUND_MS = 60_000

/** Work that returns nothing sooner than this has most likely only started a timer. */
const SHORT_MS = 1000

const BLOCKED =
  'its lease ended while the event loop stood still, so it was aborted. Unless the process was paused, avoid long synchronous calls such as execSync, or choose a longer leaseMs'

/** The longest delay of a timer. */
const DRAIN_MAX_MS = 2 ** 31 - 1

/** Runs while this candidate leads. Must stop when `leadership.signal` aborts. */
export type Work<T, G extends Guarantee = 'linearizable'> = (
  leadership: LeadershipOf<G>,
) => T | PromiseLike<T>

/** The type of work for every guarantee. */
export type AnyWork<T> = (leadership: HeldLeadershipBase) => T | PromiseLike<T>

type Verdict = 'retry' | 'stop'

export interface LeadOptions {
  /** Ends `lead()`: the work is aborted, the leadership is released when it has stopped, and the result is undefined. */
  readonly signal?: AbortSignal | undefined
  /**
   * Decides what follows after `work` has thrown. `attempt` counts the failures in a row. `stop` rejects with the error.
   * @default 'retry', after a random delay that doubles from 1 s to 30 s; the error is reported as a background failure
   */
  readonly onError?: ((error: unknown, attempt: number) => Verdict | PromiseLike<Verdict>) | undefined
  /**
   * How long aborted work may take to stop, in ms. After that the leadership is released although the work still runs. This
   * is reported as a background failure. From then on only a guard that checks the token stops the work.
   * @default the lease
   */
  readonly drainMs?: number | undefined
}

type Settled<T> =
  | { readonly is: 'value'; readonly value: T }
  | { readonly is: 'error'; readonly error: unknown }

/** How one leadership ended. */
type LeadResult<T> =
  | Settled<T>
  | { readonly is: 'lost' }
  /** Resigned or transferred, so other candidates may go first. */
  | { readonly is: 'resigned' }

export interface LeadPlan<T> {
  readonly work: AnyWork<T>
  readonly onError: LeadOptions['onError']
  readonly drainMs: number
  readonly stop: AbortSignal
}

/** @throws INVALID_OPTIONS */
export function checkLeadOptions(work: unknown, options: LeadOptions): void {
  if (typeof work !== 'function') {
    throw new MandateError('INVALID_OPTIONS', 'lead() takes the work as a function', {
      option: 'work',
      value: work,
    })
  }
  checkCallback('onError', options.onError)
  const { drainMs = 0 } = options
  if (Number.isFinite(drainMs) && drainMs >= 0 && drainMs <= DRAIN_MAX_MS) return
  const expected = `0 to ${DRAIN_MAX_MS} ms`
  throw new MandateError('INVALID_OPTIONS', `drainMs is ${shown(drainMs)}; give ${expected}`, {
    option: 'drainMs',
    value: drainMs,
    expected,
  })
}

/** Campaigns and runs the work, again and again, until the work returns or `plan.stop` aborts. */
export async function leadUntilDone<T>(context: CampaignContext, plan: LeadPlan<T>): Promise<T | undefined> {
  const { env } = context.settings.backend
  let failures = 0
  let unreachable = 0
  let reported: string | undefined
  const rest = (attempt: number, maxMs = RETRY_MAX_MS): Promise<void> =>
    pauseAtMost(env.clock, backOffMs(env.random, attempt, RETRY_FIRST_MS, maxMs), plan.stop)
  while (!plan.stop.aborted) {
    const leadership = await campaignOrReport(context, plan.stop)
    if (leadership === undefined) {
      unreachable++
      await rest(unreachable, RECONNECT_MAX_MS)
      continue
    }
    unreachable = 0
    const startedAtMs = env.clock.monotonicMs()
    const result = await leadOnce(leadership, plan, env)
    if (env.clock.monotonicMs() - startedAtMs >= SOUND_MS) reported = undefined
    switch (result.is) {
      case 'value':
        return result.value
      case 'lost':
        failures = 0
        break
      case 'resigned':
        failures = 0
        await rest(1)
        break
      case 'error':
        failures++
        if ((await verdictOn(result.error, failures, plan, env)) === 'stop') throw result.error
        if (plan.onError === undefined && reported !== messageOf(result.error)) {
          reported = messageOf(result.error)
          env.report({
            during: `work of election '${context.settings.name}', which runs again`,
            error: result.error,
            fromCallback: true,
          })
        }
        await rest(failures)
        break
      default:
        result satisfies never
    }
  }
  return undefined
}

/** Gives undefined without `onError`, or after `stop`. */
async function verdictOn<T>(
  error: unknown,
  attempt: number,
  { onError, stop }: LeadPlan<T>,
  env: BackendEnv,
): Promise<Verdict | undefined> {
  const given = onError?.(error, attempt)
  const verdict = given instanceof Object ? await orAborted(Promise.resolve(given), stop) : given
  // A function that only logs may return anything, but a word was meant as a verdict.
  if (typeof verdict === 'string' && !['retry', 'stop'].includes(verdict)) {
    const message = `it returned ${shown(verdict)}, so the work runs again: return 'stop' or 'retry'`
    const details = { option: 'onError', value: verdict }
    env.report({ during: 'onError of lead()', error: new MandateError('INVALID_OPTIONS', message, details) })
  }
  return verdict
}

/** Gives undefined if the arbiter cannot be reached, or after `stop`. */
async function campaignOrReport(
  context: CampaignContext,
  stop: AbortSignal,
): Promise<HeldLeadershipBase | undefined> {
  try {
    return await campaign(context, stop)
  } catch (error) {
    if (stop.aborted && isMandateError(error, 'CANCELLED')) return undefined
    if (!isTransient(error)) throw error
    context.settings.backend.env.report({ during: `campaign for '${context.settings.name}'`, error })
    return undefined
  }
}

/** Runs the work under one leadership. Releases it when the work has stopped. */
async function leadOnce<T>(
  leadership: HeldLeadershipBase,
  plan: LeadPlan<T>,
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
    const startedAtMs = env.clock.monotonicMs()
    const working = settle(plan.work, leadership)
    leadership.working = working
    const ended = leadership.lost.then(() => undefined)
    const result = await Promise.race([working, ended])
    // Work that was aborted may return early, so its value is ignored.
    if (result !== undefined && leadership.isValid()) {
      const tookMs = env.clock.monotonicMs() - startedAtMs
      if (result.is === 'value') checkResult(leadership.electionName, result.value, tookMs, env)
      return result
    }
    leadership.expire()
    await drain(working, leadership, plan.drainMs, env)
    const { reason } = leadership
    if (leadership.wasStalled && reason === 'expired')
      env.report({ during: `work of election '${leadership.electionName}'`, error: new Error(BLOCKED) })
    return { is: reason === 'resigned' || reason === 'transferred' ? 'resigned' : 'lost' }
  } finally {
    plan.stop.removeEventListener('abort', stop)
    drained()
    await leadership.release()
  }
}

/**
 * Work that returns nothing at once, or something that can be stopped, most likely started a timer or a cron job. That goes on
 * in every replica that has led.
 */
function checkResult(election: string, value: unknown, tookMs: number, env: BackendEnv): void {
  const values = [value].flat()
  const runs = values.some(tookMs < SHORT_MS ? isStoppable : isTask)
  const isNothing = tookMs < SHORT_MS && values.length > 0 && values.every((each) => each === undefined)
  if (!isNothing && !runs) return
  const what = !runs
    ? 'nothing'
    : values.some((each) => hasMethod(each, ['then']))
      ? 'a list of promises'
      : 'a timer or task'
  const reason =
    `it returned ${what} after ${Math.round(tookMs)} ms, so this replica resigns and the next one leads. A timer or cron job ` +
    'that it started goes on here. Return a promise that lasts as long as the work (for several: Promise.all), or another value if the work is done'
  env.report({
    during: `work of election '${election}'`,
    error: new MandateError('INVALID_OPTIONS', reason, { option: 'work', value: undefined }),
  })
}

/** Also true for a function that cleans up, and for a generator, whose body has not run. */
function isStoppable(value: unknown): boolean {
  return typeof value === 'function' || isTask(value) || hasMethod(value, ['close', 'unsubscribe', 'next'])
}

/** True for a timer, a cron job, and a promise in a list. False for other handles, such as a database client. */
function isTask(value: unknown): boolean {
  return hasMethod(value, ['unref', 'stop', 'cancel', 'then'])
}

function hasMethod(value: unknown, names: readonly string[]): boolean {
  return names.some((name) => typeof Reflect.get(Object(value), name) === 'function')
}

/** Waits for aborted work to stop, and reports its failure. The lease is still renewed, unless it was lost. */
async function drain(
  working: Promise<Settled<unknown>>,
  leadership: HeldLeadershipBase,
  drainMs: number,
  env: BackendEnv,
): Promise<void> {
  const during = `work of election '${leadership.electionName}'`
  const reportFailure = (result: Settled<unknown>): void => {
    if (result.is === 'error' && !isAbort(result.error, leadership.signal))
      env.report({ during, error: result.error })
  }
  const result = await answerWithin(working, undefined, { clock: env.clock, ms: drainMs })
  if (result !== undefined) return reportFailure(result)
  const message = `it did not stop within ${drainMs} ms after its signal aborted`
  env.report({ during, error: new MandateError('TIMEOUT', message, { afterMs: drainMs }) })
  void working.then(reportFailure)
}

/** Runs the work. Never rejects. */
async function settle<T>(work: AnyWork<T>, leadership: HeldLeadershipBase): Promise<Settled<T>> {
  try {
    return { is: 'value', value: await work(leadership) }
  } catch (error) {
    return { is: 'error', error }
  }
}

/** Whether aborted work failed only because it was aborted. */
function isAbort(error: unknown, signal: AbortSignal): boolean {
  if (error === signal.reason || isMandateError(error, 'LEADERSHIP_LOST')) return true
  return isError(error) && (error.name === 'AbortError' || error.cause === signal.reason)
}
