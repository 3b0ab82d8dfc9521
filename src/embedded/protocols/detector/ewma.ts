import { Gaps, withinBounds, type Detector, type SilenceBounds } from './detector.ts'

/** The weights of a new sample in TCP (RFC 6298 §2). */
const meanWeight = 1 / 8
const deviationWeight = 1 / 4

/** A running mean and mean deviation of about the last few dozen samples. */
export class Ewma {
  #samples = 0
  #mean = 0
  #deviation = 0

  get samples(): number {
    return this.#samples
  }

  get mean(): number {
    return this.#mean
  }

  /** The mean absolute deviation, as RTTVAR: about 0.8 standard deviations. */
  get deviation(): number {
    return this.#deviation
  }

  add(sample: number): void {
    this.#samples += 1
    if (this.#samples === 1) {
      // RFC 6298 (2.2)
      this.#mean = sample
      this.#deviation = sample / 2
      return
    }
    // The deviation uses the mean from before this sample (RFC 6298 (2.3)).
    this.#deviation += deviationWeight * (Math.abs(sample - this.#mean) - this.#deviation)
    this.#mean += meanWeight * (sample - this.#mean)
  }

  reset(): void {
    this.#samples = 0
    this.#mean = 0
    this.#deviation = 0
  }
}

export interface EwmaOptions extends SilenceBounds {
  /** How many deviations to add to the mean gap. @default 4, as in TCP's retransmission timer */
  readonly deviations?: number
  /** Until this many gaps have been measured, the timeout is `mostMs`. @default 8 */
  readonly minSamples?: number
}

/** Suspects a peer whose silence exceeds the mean gap by several deviations. Adapts within about ten messages. */
export function ewmaDetector(options: EwmaOptions): Detector {
  const { deviations = 4, minSamples = 8 } = options
  const gaps = new Gaps()
  const estimate = new Ewma()
  return {
    heard(now) {
      const gap = gaps.endedBy(now)
      if (gap !== null) estimate.add(gap)
    },
    resumed: (now) => gaps.begin(now),
    reset() {
      gaps.reset()
      estimate.reset()
    },
    get silenceMs() {
      if (estimate.samples < minSamples) return withinBounds(options.mostMs, options)
      return withinBounds(estimate.mean + deviations * estimate.deviation, options)
    },
  }
}
