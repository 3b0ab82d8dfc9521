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

const spansOfRuns = new WeakMap<Run, Span>()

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
export function endRunSpan(
  run: Run,
  end: { readonly outcome: string; readonly error?: string | undefined },
): void {
  const span = spansOfRuns.get(run)
  if (span !== undefined) finish(span, 'mandate.job.outcome', end.outcome, end.error)
}

/** Begins a span under the active one, and returns the function that ends it. Undefined if nothing is recorded. */
export function startLockWaitSpan(
  application: string,
  lockOf: () => string,
): ((outcome: string, error?: string) => void) | undefined {
  const span = offeredTracer()?.startSpan('mandate.lock.wait', {
    root: false,
    attributes: { 'mandate.application': application, 'mandate.lock.name': lockOf() },
  })
  return span && ((outcome, error) => finish(span, 'mandate.lock.outcome', outcome, error))
}

function finish(span: Span, attribute: string, outcome: string, error: string | undefined): void {
  span.setAttribute(attribute, outcome)
  if (error !== undefined) span.setStatus({ code: ERROR_STATUS, message: error })
  span.end()
}
