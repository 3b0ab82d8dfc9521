/** Waits for the aborted work of one leadership as `stop-rule.ts` says, and reports work that does not stop. */
import type { Metadata } from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import { formatDuration } from '../../input/duration.ts'
import type { Timer } from '../../seams/clock.ts'
import type { ElectionSettings } from '../options.ts'
import { moreUrgent, stopTimes, type StopKind } from './stop-rule.ts'
import { encodeStuckWork, forceCommand, type StuckWork } from '../reports/stuck-report.ts'

export interface WaitOptions {
  /** The user's limit, if there is one. */
  readonly drainMs?: number | undefined
  /** Makes only this wait more urgent, as for one key of a slot. @default 'planned' */
  readonly kind?: StopKind | undefined
  /** The key whose work this is, in a spread. */
  readonly key?: string | undefined
  /** Logs that the work is stuck. @default a background failure */
  readonly onStuck?: ((error: MandateError<'TIMEOUT'>) => void) | undefined
}

/** Adds keys to the leader's metadata, in place of any that it added before. Resolves with false to be called again. */
type Publish = (added: Metadata) => Promise<boolean>

export class WorkStop {
  /** Called whenever a cause is added. */
  onHurry: (() => void) | undefined
  readonly #settings: ElectionSettings
  readonly #publish: Publish
  /** Each wait that is under way, as the function that sets its timer anew. */
  readonly #waits = new Set<() => void>()
  readonly #stuck = new Set<StuckWork>()
  #kind: StopKind = 'planned'
  #published: StuckWork | undefined
  #isPublishing = false

  constructor(settings: ElectionSettings, publish: Publish) {
    this.#settings = settings
    this.#publish = publish
  }

  /** The most urgent cause so far. */
  get kind(): StopKind {
    return this.#kind
  }

  /** Adds a cause of the stop, which limits all waits, including those that have begun. */
  hurry(kind: StopKind): void {
    this.#kind = moreUrgent(this.#kind, kind)
    for (const review of this.#waits) review()
    this.onHurry?.()
  }

  /**
   * Waits for work that has just been told to stop. Resolves with undefined when `working` has settled, or with a
   * TIMEOUT for the caller to report if the limit passes first. Never rejects.
   */
  wait(working: Promise<unknown>, options: WaitOptions = {}): Promise<MandateError<'TIMEOUT'> | undefined> {
    const { leaseMs, env, backend } = this.#settings
    const { drainMs, kind = 'planned', key } = options
    const [startMs, since] = [env.clock.monotonicMs(), env.clock.wallMs()]
    let stuck: StuckWork | undefined
    let timer: Timer | undefined
    return new Promise((resolve) => {
      const finish = (timeout?: MandateError<'TIMEOUT'>): void => {
        timer?.cancel()
        this.#waits.delete(review)
        if (stuck !== undefined && this.#stuck.delete(stuck)) void this.#publishStuck()
        resolve(timeout)
      }
      const becomeStuck = (): void => {
        this.#report(
          (stuck = { since, canForce: backend.capabilities.operatorRequests === true, key }),
          options,
        )
        review()
      }
      const review = (): void => {
        const { stuckAfterMs, limitMs } = stopTimes(moreUrgent(this.#kind, kind), { leaseMs, drainMs })
        const after = (ms: number, act: () => void): Timer =>
          env.clock.setTimer(Math.max(0, startMs + ms - env.clock.monotonicMs()), act)
        timer?.cancel()
        if (stuck === undefined && stuckAfterMs < limitMs) timer = after(stuckAfterMs, becomeStuck)
        else if (limitMs !== Infinity) timer = after(limitMs, () => finish(notStoppedWithin(limitMs)))
      }
      const stopped = (): void => finish()
      this.#waits.add(review)
      review()
      working.then(stopped, stopped)
    })
  }

  #report(stuck: StuckWork, { onStuck }: WaitOptions): void {
    const { name, candidateId, leaseMs, env } = this.#settings
    const remedy = stuck.canForce ? `run \`${forceCommand(name)}\`` : `restart the replica '${candidateId}'`
    const message =
      `it has not stopped within ${formatDuration(leaseMs)}, and no successor starts until it has. ` +
      `To hand over anyway, ${remedy}`
    const error = new MandateError('TIMEOUT', message, { afterMs: leaseMs })
    this.#stuck.add(stuck)
    void this.#publishStuck()
    if (onStuck === undefined) env.report({ during: `work of election '${name}'`, error })
    else onStuck(error)
  }

  /** Keeps the oldest stuck work in the metadata, with one request at a time, so that the last one wins. */
  async #publishStuck(): Promise<void> {
    if (this.#isPublishing) return
    this.#isPublishing = true
    for (let [oldest] = this.#stuck; oldest !== this.#published; [oldest] = this.#stuck)
      if (await this.#publish(oldest === undefined ? {} : encodeStuckWork(oldest))) this.#published = oldest
    this.#isPublishing = false
  }
}

function notStoppedWithin(afterMs: number): MandateError<'TIMEOUT'> {
  return new MandateError(
    'TIMEOUT',
    `it did not stop within ${afterMs} ms after its signal aborted, and may still be running`,
    {
      afterMs,
    },
  )
}
