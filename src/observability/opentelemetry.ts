/**
 * Spans and metrics for OpenTelemetry. Loads no package: the application registers this instrumentation, and so passes in its
 * own providers.
 *
 * @module
 */
import { spreadOfElection } from '../contract/spread-names.ts'
import { version } from '../version.ts'
import { isGivenUp, listen } from './channels.ts'
import type { ChannelMessages } from './channels.ts'
import { spreadInstruments } from './spread-instruments.ts'
import { JobInstruments } from './job-instruments.ts'
import { lockInstruments } from './lock-metrics.ts'
import type { Attributes, Meter } from './meter.ts'
import { markAsFailed, offerTracer, type Span, type Tracer } from './spans.ts'

/** The part of OpenTelemetry's `TracerProvider` that Mandate uses. */
export interface TracerSource {
  getTracer(name: string, version: string): Tracer
}

/** The part of OpenTelemetry's `MeterProvider` that Mandate uses. */
export interface MeterSource {
  getMeter(name: string, version: string): Meter
}

interface Held {
  readonly election: string
  readonly span: Span | undefined
  readonly sinceMs: number
  /** The lease according to the latest renewal. */
  lease: { readonly untilMs: number; readonly lengthMs: number } | undefined
}

/**
 * Records spans and metrics for all elections, jobs and locks in this process. Pass it to `registerInstrumentations()` or to the
 * `NodeSDK`. Without a registered SDK it does nothing.
 */
export class MandateInstrumentation {
  readonly instrumentationName = 'mandate'
  readonly instrumentationVersion: string = version
  readonly #held = new Map<string, Held>()
  #tracer: Tracer | undefined
  #instruments: ReturnType<typeof instrumentsOf> | undefined
  #stops: (() => void)[] = []

  /** Called on registration. */
  enable(): void {
    if (this.#stops.length > 0) return
    this.#stops = [
      offerTracer(() => this.#tracer),
      listen('mandate:campaign', ({ election }) => this.#campaigned(election)),
      listen('mandate:elected', (message) => this.#elected(message)),
      listen('mandate:renewed', (message) => this.#renewed(message)),
      listen('mandate:lost', (message) => this.#lost(message)),
      listen('mandate:job-outcome', (message) => this.#instruments?.jobs.count(message)),
      listen('mandate:job-record', (message) => this.#instruments?.jobs.see(message)),
      listen('mandate:lock', (message) => this.#instruments?.recordLock(message)),
      listen('mandate:spread', (message) => this.#instruments?.recordSpread(message)),
    ]
  }

  disable(): void {
    for (const stop of this.#stops.splice(0)) stop()
    for (const [key, held] of this.#held) this.#end(key, held)
  }

  setTracerProvider(provider: TracerSource): void {
    this.#tracer = provider.getTracer(this.instrumentationName, this.instrumentationVersion)
  }

  setMeterProvider(provider: MeterSource): void {
    this.#instruments = instrumentsOf(
      provider.getMeter(this.instrumentationName, this.instrumentationVersion),
    )
  }

  /** There is nothing to configure. */
  setConfig(): void {}

  getConfig(): { enabled: boolean } {
    return { enabled: this.#stops.length > 0 }
  }

  #campaigned(election: string): void {
    // A spread has metrics of its own, instead of series and spans for hundreds of elections.
    if (spreadOfElection(election) !== undefined) return
    this.#instruments?.campaigns.add(1, labelsOf(election))
    // Creates the series before the first win, so that an alert on the value 0 can fire.
    this.#instruments?.leaderships.add(0, labelsOf(election))
  }

  #elected({ election, candidateId, token }: ChannelMessages['mandate:elected']): void {
    if (spreadOfElection(election) !== undefined) return
    const attributes = { ...labelsOf(election), 'mandate.candidate.id': candidateId, 'mandate.token': token }
    // Start a new trace, because a leadership can outlast the one in which its campaign began by days.
    const span = this.#tracer?.startSpan('mandate.leadership', { root: true, attributes })
    const held = { election, span, sinceMs: performance.now(), lease: undefined }
    this.#held.set(keyOf(election, candidateId), held)
    this.#instruments?.leaderships.add(1, labelsOf(election))
  }

  #renewed({ election, candidateId, remainingMs }: ChannelMessages['mandate:renewed']): void {
    const held = this.#held.get(keyOf(election, candidateId))
    if (held === undefined) return
    const nowMs = performance.now()
    if (held.lease !== undefined) {
      const leftMs = Math.max(0, held.lease.untilMs - nowMs)
      this.#instruments?.margin.record(leftMs / held.lease.lengthMs, labelsOf(election))
    }
    held.lease = { untilMs: nowMs + remainingMs, lengthMs: remainingMs }
  }

  #lost({ election, candidateId, reason }: ChannelMessages['mandate:lost']): void {
    const key = keyOf(election, candidateId)
    const held = this.#held.get(key)
    // A win that came too late ends without ever having been reported.
    if (held === undefined) return
    const labels = { ...labelsOf(election), 'mandate.loss.reason': reason }
    this.#instruments?.duration.record((performance.now() - held.sinceMs) / 1000, labels)
    held.span?.setAttribute('mandate.loss.reason', reason)
    if (held.span !== undefined && !isGivenUp(reason))
      markAsFailed(held.span, { type: reason, message: `leadership lost: ${reason}` })
    this.#end(key, held)
  }

  #end(key: string, { election, span }: Held): void {
    this.#held.delete(key)
    span?.end()
    this.#instruments?.leaderships.add(-1, labelsOf(election))
  }
}

function keyOf(election: string, candidateId: string): string {
  return JSON.stringify([election, candidateId])
}

function labelsOf(election: string): Attributes {
  return { 'mandate.election': election }
}

function instrumentsOf(meter: Meter) {
  return {
    recordSpread: spreadInstruments(meter),
    jobs: new JobInstruments(meter),
    recordLock: lockInstruments(meter),
    leaderships: meter.createUpDownCounter('mandate.leaderships', {
      description:
        'Leaderships held now. Over all replicas, the sum is 1 for each election that has a leader.',
      unit: '{leadership}',
    }),
    campaigns: meter.createCounter('mandate.campaigns', {
      description: 'Candidacies begun.',
      unit: '{campaign}',
    }),
    duration: meter.createHistogram('mandate.leadership.duration', {
      description: 'How long leaderships lasted, by the reason they ended.',
      unit: 's',
      advice: { explicitBucketBoundaries: [1, 10, 60, 600, 3600, 86_400, 604_800] },
    }),
    margin: meter.createHistogram('mandate.renewal.margin', {
      description: 'The fraction of the lease that was left at each renewal. Values near 0 warn of a loss.',
      unit: '1',
      advice: { explicitBucketBoundaries: [0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9] },
    }),
  }
}
