/** The events of a run, as far as it was played. A story is played ahead of the screen, so each query takes a time. */
import { Spans } from '../../simulator/history/spans.ts'
import type { Mark, Span } from '../view/facts.ts'
import type { Run } from './run.ts'

/** The true time between two samples of the run. */
export const SAMPLE_MS = 20

/** One engine of a player. */
export interface Lane {
  readonly run: Run
  readonly history: History
}

export class History {
  readonly #spans = new Spans<Pick<Span, 'kind' | 'peer' | 'colour'>>()
  marks: readonly Mark[] = []
  /** True times at which at least two peers led. */
  readonly #overlaps: number[] = []

  get spans(): readonly Span[] {
    return this.#spans.all
  }

  /** Samples the run. Called once for each multiple of `SAMPLE_MS`. */
  look(run: Run): void {
    const { now } = run
    const leading = run.leading()
    if (leading.length > 1) this.#overlaps.push(now)
    const led = leading.map(({ peer, colour }) => ({ kind: 'leads' as const, peer, colour }))
    const halted = run
      .lives()
      .flatMap((life, peer) => (life === 'running' ? [] : [{ kind: life, peer, colour: 0 }]))
    this.#spans.look(
      now,
      [...led, ...halted].map((each) => [`${each.kind} ${each.peer} ${each.colour}`, each]),
    )
    this.marks = run.resource.late
  }

  #leaderships(ms: number): Span[] {
    return this.spans.filter(({ kind, fromMs }) => kind === 'leads' && fromMs <= ms)
  }

  wasLed(ms: number): boolean {
    return this.#leaderships(ms).length > 0
  }

  /** The time without a leader before the leadership with this colour; 0 if there was none. */
  gapMs(colour: number, ms: number): number {
    const all = this.#leaderships(ms)
    // A leadership that has only just begun is in the next sample.
    const fromMs = all.find((span) => span.colour === colour)?.fromMs ?? SAMPLE_MS * Math.ceil(ms / SAMPLE_MS)
    const ends = all.filter((span) => span.colour < colour).map(({ toMs }) => toMs)
    return ends.length === 0 ? 0 : Math.max(0, fromMs - Math.max(...ends))
  }

  /** How long there were two leaders at once. */
  overlapMs(ms: number): number {
    return SAMPLE_MS * this.#overlaps.filter((at) => at <= ms).length
  }
}
