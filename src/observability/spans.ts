/**
 * The spans of jobs and locks. Nothing is recorded unless a `MandateInstrumentation` offers its tracer.
 *
 * The callers redact every error before they pass it in, because a trace leaves the process as a log does.
 */
import { channel } from 'node:diagnostics_channel'
import type { Attributes } from './meter.ts'

interface SpanOptions {
  readonly root: boolean
  readonly attributes: Attributes
}

/** The parts of `@opentelemetry/api` that the spans use. */
export interface Tracer {
  startSpan(name: string, options: SpanOptions): Span
  startActiveSpan<T>(name: string, options: SpanOptions, run: (span: Span) => T): T
}

export interface Span {
  setAttribute(name: string, value: string): unknown
  setStatus(status: { readonly code: typeof ERROR_STATUS; readonly message: string }): unknown
  end(): void
}

export const ERROR_STATUS = 2

/** Why a span has failed. `type` becomes `error.type`, which should have few values. */
export interface SpanFailure {
  readonly type: string
  readonly message: string
}

export function markAsFailed(span: Span, { type, message }: SpanFailure): void {
  span.setAttribute('error.type', type)
  span.setStatus({ code: ERROR_STATUS, message })
}

interface TracerRequest {
  tracer?: Tracer | undefined
}

/** A channel instead of a variable, because the package may be loaded twice, as ESM and as CommonJS. */
const tracerRequests = channel(Symbol.for('mandate.tracer'))

/** Returns a function that withdraws the offer. */
export function offerTracer(tracerOf: () => Tracer | undefined): () => void {
  const offer = (request: unknown): void => void ((request as TracerRequest).tracer ??= tracerOf())
  tracerRequests.subscribe(offer)
  return () => tracerRequests.unsubscribe(offer)
}

function offeredTracer(): Tracer | undefined {
  if (!tracerRequests.hasSubscribers) return undefined
  const request: TracerRequest = {}
  tracerRequests.publish(request)
  return request.tracer
}

interface Run {
  readonly tick: Date
  readonly attempt: number
  readonly token: bigint
  readonly candidateId: string
}

interface RunEnd {
  readonly outcome: string
  readonly error?: string | undefined
  /** Absent if the work was stopped without having thrown. */
  readonly errorType?: string | undefined
}

const spansOfRuns = new WeakMap<Run, Span>()

/**
 * A tracer can only activate a span that it begins. For an existing one, we use the two symbols by which all copies of
 * `@opentelemetry/api` 1.x in a process share the context manager and the active span.
 */
const API_KEY = Symbol.for('opentelemetry.js.api.1')
const SPAN_KEY = Symbol.for('OpenTelemetry Context Key SPAN')

interface ContextManager {
  active(): { setValue(key: symbol, value: unknown): unknown }
  with<T>(context: unknown, call: () => T): T
}

/**
 * Makes each call of `work` begin a span, which is the active one for the work, and lasts until `endRunSpan()`.
 * `isRoot` begins a new trace, instead of continuing the active one.
 */
export function withRunSpan<R extends Run>(
  work: (run: R) => unknown,
  { name, job, isRoot }: { readonly name: string; readonly job: string; readonly isRoot: boolean },
): (run: R) => unknown {
  return (run) => {
    const tracer = offeredTracer()
    if (tracer === undefined) return work(run)
    const attributes = {
      'mandate.jobs': name,
      'mandate.job.name': job,
      'mandate.job.tick': run.tick.toISOString(),
      'mandate.job.attempt': String(run.attempt),
      'mandate.candidate.id': run.candidateId,
      'mandate.token': String(run.token),
    }
    return tracer.startActiveSpan('mandate.job.run', { root: isRoot, attributes }, (span) => {
      spansOfRuns.set(run, span)
      return work(run)
    })
  }
}

/** The span ends as the run is recorded, so work that hangs and is abandoned has one too. */
export function endRunSpan(run: Run, { outcome, error: message, errorType: type = outcome }: RunEnd): void {
  const span = spansOfRuns.get(run)
  if (span === undefined) return
  finish(span, 'mandate.job.outcome', outcome, message === undefined ? undefined : { type, message })
}

/** Calls `call` in the current context, but with the span of `run` as the active one. */
export function inRunSpan<T>(run: Run, call: () => T): T {
  const span = spansOfRuns.get(run)
  const manager = (globalThis as { [API_KEY]?: { readonly context?: ContextManager } })[API_KEY]?.context
  if (span === undefined || manager === undefined) return call()
  return manager.with(manager.active().setValue(SPAN_KEY, span), call)
}

/** Begins a span under the active one, and returns the function that ends it. Undefined if nothing is recorded. */
export function startLockWaitSpan(
  application: string,
  lockOf: () => string,
): ((outcome: string, failure?: SpanFailure) => void) | undefined {
  const span = offeredTracer()?.startSpan('mandate.lock.wait', {
    root: false,
    attributes: { 'mandate.application': application, 'mandate.lock.name': lockOf() },
  })
  return span && ((outcome, failure) => finish(span, 'mandate.lock.outcome', outcome, failure))
}

function finish(span: Span, attribute: string, outcome: string, failure: SpanFailure | undefined): void {
  span.setAttribute(attribute, outcome)
  if (failure !== undefined) markAsFailed(span, failure)
  span.end()
}
