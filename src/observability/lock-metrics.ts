/** The metrics of locks, for Prometheus and OpenTelemetry. No label has a lock's name, because there may be millions. */
import type { ChannelMessages, LockOutcome } from './channels.ts'
import type { Meter } from './meter.ts'
import { Counter, Histogram, type MetricFamily } from './prometheus-text.ts'

type LockMessage = ChannelMessages['mandate:lock']

const BOUNDS_S = [0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10, 30, 120]
const OUTCOMES: readonly LockOutcome[] = [
  'succeeded',
  'failed',
  'interrupted',
  'lost',
  'skipped',
  'timeout',
  'unavailable',
  'cancelled',
  'refused',
]

const HELP = {
  calls: 'Calls for a lock in this process, by outcome.',
  wait: 'How long calls waited for a lock, whether or not they got it.',
  hold: 'How long locks were held.',
}

/** Counts the calls of one application object. */
export class LockMetrics {
  readonly #labels: { readonly name: string }
  readonly #calls = new Counter()
  readonly #wait = new Histogram(BOUNDS_S)
  readonly #hold = new Histogram(BOUNDS_S)
  #isUsed = false

  constructor(application: string) {
    this.#labels = { name: application }
  }

  count({ outcome, waitMs, holdMs }: LockMessage): void {
    this.#isUsed = true
    this.#calls.add({ ...this.#labels, outcome })
    this.#wait.observe(waitMs / 1000)
    if (holdMs !== null) this.#hold.observe(holdMs / 1000)
  }

  /** Empty until the first call. */
  families(): readonly MetricFamily[] {
    if (!this.#isUsed) return []
    const zero = OUTCOMES.map((outcome) => ({ ...this.#labels, outcome }))
    return [
      this.#calls.family('mandate_lock_calls_total', HELP.calls, zero),
      this.#wait.family('mandate_lock_wait_seconds', HELP.wait, this.#labels),
      this.#hold.family('mandate_lock_hold_seconds', HELP.hold, this.#labels),
    ]
  }
}

/** Returns the function that records a call. */
export function lockInstruments(meter: Meter): (message: LockMessage) => void {
  const seconds = { unit: 's', advice: { explicitBucketBoundaries: BOUNDS_S } }
  const calls = meter.createCounter('mandate.lock.calls', { description: HELP.calls, unit: '{call}' })
  const wait = meter.createHistogram('mandate.lock.wait', { description: HELP.wait, ...seconds })
  const hold = meter.createHistogram('mandate.lock.hold', { description: HELP.hold, ...seconds })
  return ({ name, outcome, waitMs, holdMs }) => {
    const attributes = { 'mandate.application': name }
    calls.add(1, { ...attributes, 'mandate.lock.outcome': outcome })
    wait.record(waitMs / 1000, attributes)
    if (holdMs !== null) hold.record(holdMs / 1000, attributes)
  }
}
