import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { beatsNeeded, LinkQuality } from './link-quality.ts'
import { HeartbeatTuner, type HeartbeatTuning } from './heartbeat-tuner.ts'

const options = { followers: ['b', 'c'], beatMs: 93.75, leastSilenceMs: 100, mostSilenceMs: 500 }

interface Weather {
  readonly roundTripMs: (peer: string, round: number) => number
  /** Whether the heartbeat of this round, or its answer, is lost. */
  readonly lost?: (peer: string, round: number) => boolean
  readonly lagMs?: (round: number) => number
}

/** A leader that follows the tuner on a simulated network. */
class Stage {
  readonly tuner = new HeartbeatTuner(options)
  now = 0
  round = 0
  /** The silence that each follower found suspicious before this heartbeat, if it has answered recently. */
  reliedOn: readonly number[] = []
  readonly #believes = new Map<string, number>()
  readonly #answeredAt = new Map<string, number>()
  readonly #coming: { readonly at: number; readonly peer: string; readonly round: number }[] = []
  pulse: HeartbeatTuning = { intervalMs: options.beatMs, promises: new Map() }

  beat({ roundTripMs, lost = () => false, lagMs = () => 0 }: Weather): HeartbeatTuning {
    this.round += 1
    this.reliedOn = [...this.#believes]
      .filter(([peer]) => this.now - (this.#answeredAt.get(peer) ?? -Infinity) <= options.mostSilenceMs)
      .map(([, silenceMs]) => silenceMs)
    this.pulse = this.tuner.next(this.round, this.now, lagMs(this.round))
    for (const peer of options.followers) {
      this.tuner.sent(peer, this.round, this.now)
      if (lost(peer, this.round)) continue
      const at = this.now + roundTripMs(peer, this.round)
      this.#coming.push({ at, peer, round: this.round })
      const silenceMs = this.pulse.promises.get(peer)?.silenceMs ?? options.mostSilenceMs
      this.#believes.set(peer, silenceMs)
    }
    const next = this.now + this.pulse.intervalMs
    this.#coming.sort((left, right) => left.at - right.at)
    while ((this.#coming[0]?.at ?? Infinity) <= next) {
      const { at, peer, round } = this.#coming.shift() ?? { at: 0, peer: '', round: 0 }
      this.tuner.answered(peer, round, at)
      this.#answeredAt.set(peer, at)
    }
    this.now = next
    return this.pulse
  }

  beats(count: number, weather: Weather): HeartbeatTuning {
    for (let beat = 0; beat < count; beat++) this.beat(weather)
    return this.pulse
  }
}

const lan: Weather = { roundTripMs: () => 1 }

describe('the heartbeats of a tuned leader', () => {
  it('use the configured interval until there are enough samples', () => {
    const stage = new Stage()
    const pulse = stage.beats(10, lan)
    expect(pulse.intervalMs).toBe(options.beatMs)
    expect(pulse.promises.size).toBe(0)
  })

  it('are frequent enough on a LAN that three fit into the shortest timeout', () => {
    const pulse = new Stage().beats(100, lan)
    expect(pulse.intervalMs).toBeCloseTo(options.beatMs / 3, 9)
    for (const peer of options.followers) {
      expect(pulse.promises.get(peer)?.silenceMs).toBeGreaterThanOrEqual(options.leastSilenceMs)
      expect(pulse.promises.get(peer)?.silenceMs).toBeLessThan(options.leastSilenceMs + 5)
    }
  })

  it('are slower with a longer round trip, but never slower than untuned', () => {
    const far = new Stage().beats(200, { roundTripMs: (_, round) => 150 + 20 * (round % 2) })
    const silence = far.promises.get('b')?.silenceMs ?? 0
    expect(silence).toBeGreaterThan(160 + 4 * 5)
    expect(silence).toBeLessThan(500)
    const further = new Stage().beats(200, { roundTripMs: () => 600 })
    expect(further).toEqual({ intervalMs: options.beatMs, promises: new Map() })
  })

  it('are more frequent if some are lost', () => {
    const chance = chanceOf(3)
    const pulse = new Stage().beats(2000, { roundTripMs: () => 1, lost: () => chance() < 0.1 })
    const { intervalMs, silenceMs } = pulse.promises.get('b') ?? { intervalMs: 0, silenceMs: 0 }
    // Enough must fit into a timeout that all are lost only once in a million times. At 10% loss that is six.
    expect(Math.floor(silenceMs / intervalMs)).toBeGreaterThanOrEqual(5)
    expect(pulse.intervalMs).toBeLessThan(options.beatMs / 3)
  })

  it("announce a longer timeout while the leader's own timers lag", () => {
    const stage = new Stage()
    const calm = stage.beats(100, lan).promises.get('b')?.silenceMs ?? 0
    const late = stage.beats(1, { ...lan, lagMs: () => 80 }).promises.get('b')?.silenceMs ?? 0
    expect(late).toBeCloseTo(calm + 80, 0)
  })

  it('carry no promise for a follower that does not answer', () => {
    const stage = new Stage()
    stage.beats(100, lan)
    const pulse = stage.beats(60, { ...lan, lost: (peer) => peer === 'b' })
    expect([...pulse.promises.keys()]).toEqual(['c'])
    // After its return, the follower gets a promise only after as many round trips as a new one.
    const links = stage.beats(9, lan).promises
    expect([...links.keys()]).toEqual(['c'])
  })

  it('slow down only after the followers received the longer timeout', () => {
    const stage = new Stage()
    stage.beats(100, lan)
    // b receives nothing more. c's link becomes slow, so longer timeouts would be possible.
    const fast = stage.pulse.intervalMs
    let beats = 0
    const slow: Weather = { roundTripMs: (peer) => (peer === 'c' ? 300 : 1), lost: (peer) => peer === 'b' }
    while (stage.beat(slow).intervalMs === fast && beats < 100) beats += 1
    // The leader slows down only once b has been silent for so long that its promise has lapsed.
    expect(beats * fast).toBeGreaterThan(options.mostSilenceMs - fast)
    expect(beats).toBeLessThan(100)
  })

  it('stay within their bounds and fit three times into each promised timeout, on any network', async () => {
    const weather = fc.record({
      base: fc.double({ min: 0.1, max: 400, noNaN: true }),
      jitter: fc.double({ min: 0, max: 200, noNaN: true }),
      loss: fc.double({ min: 0, max: 0.6, noNaN: true }),
      lag: fc.double({ min: 0, max: 300, noNaN: true }),
      beats: fc.integer({ min: 1, max: 120 }),
    })
    await fc.assert(
      fc.property(fc.array(weather, { minLength: 1, maxLength: 6 }), fc.nat(), (days, seed) => {
        const chance = chanceOf(seed + 1)
        const stage = new Stage()
        for (const { base, jitter, loss, lag, beats } of days) {
          for (let beat = 0; beat < beats; beat++) {
            const pulse = stage.beat({
              roundTripMs: () => base + jitter * chance(),
              lost: () => chance() < loss,
              lagMs: () => lag,
            })
            expect(pulse.intervalMs).toBeLessThanOrEqual(options.beatMs)
            expect(pulse.intervalMs).toBeGreaterThanOrEqual(options.beatMs / 8)
            // The interval divides the configured one evenly, because other messages share the regular heartbeats.
            expect(options.beatMs / pulse.intervalMs).toBeCloseTo(
              Math.round(options.beatMs / pulse.intervalMs),
              9,
            )
            for (const { intervalMs, silenceMs } of pulse.promises.values()) {
              expect(silenceMs).toBeGreaterThanOrEqual(options.leastSilenceMs)
              expect(silenceMs).toBeLessThan(options.mostSilenceMs)
              expect(silenceMs).toBeGreaterThanOrEqual(3 * intervalMs)
              // The next heartbeat comes no later than promised.
              expect(pulse.intervalMs).toBeLessThanOrEqual(intervalMs)
            }
          }
        }
      }),
      { numRuns: 15 },
    )
  })

  it('never break a promise to a follower that answers, whatever is lost', async () => {
    const day = fc.record({
      base: fc.double({ min: 0.1, max: 400, noNaN: true }),
      loss: fc.double({ min: 0, max: 0.5, noNaN: true }),
      beats: fc.integer({ min: 1, max: 120 }),
    })
    await fc.assert(
      fc.property(fc.array(day, { minLength: 1, maxLength: 6 }), fc.nat(), (days, seed) => {
        const chance = chanceOf(seed + 1)
        const stage = new Stage()
        for (const { base, loss, beats } of days) {
          for (let beat = 0; beat < beats; beat++) {
            stage.beat({ roundTripMs: () => base, lost: () => chance() < loss })
            // Three heartbeats fit into the timeout that the follower relies on, whichever promise it received last.
            for (const silenceMs of stage.reliedOn)
              expect(3 * stage.pulse.intervalMs).toBeLessThanOrEqual(silenceMs + 1e-9)
          }
        }
      }),
      { numRuns: 15 },
    )
  })
})

describe('the quality of a link', () => {
  it('measures only rounds that were sent once and answered in order', () => {
    const link = new LinkQuality()
    link.sent(1, 0)
    link.answered(1, 10)
    link.sent(2, 20)
    link.sent(2, 25)
    link.answered(2, 30)
    link.sent(3, 40)
    link.answered(3, 60)
    link.answered(3, 100)
    link.answered(1, 100)
    expect(link.samples).toBe(2)
    expect(link.roundTripMs).toBeCloseTo(10 + 10 / 8, 9)
  })

  it('counts a round as lost if a later one is answered first', () => {
    const link = new LinkQuality()
    const chance = chanceOf(11)
    for (let round = 1; round <= 5000; round++) {
      link.sent(round, round)
      if (chance() >= 0.2) link.answered(round, round + 0.5)
    }
    expect(link.loss).toBeGreaterThan(0.1)
    expect(link.loss).toBeLessThan(0.3)
    for (let round = 5001; round <= 6000; round++) {
      link.sent(round, round)
      link.answered(round, round + 0.5)
    }
    expect(link.loss).toBeLessThan(0.001)
  })

  it('does not count the absence of a peer as loss', () => {
    const link = new LinkQuality()
    for (let round = 1; round <= 200; round++) link.sent(round, round)
    link.answered(1, 1.5)
    link.answered(200, 200.5)
    expect(link.loss).toBe(0)
    // Only the round with which the peer came back is measured.
    expect(link.samples).toBe(1)
    expect(link.answeredRound).toBe(200)
  })
})

describe('beatsNeeded', () => {
  it('is the smallest count for which losing all heartbeats is unlikely enough', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0.001, max: 0.99, noNaN: true }), (loss) => {
        const beats = beatsNeeded(loss, 1e-6, 1, 1e6)
        expect(loss ** beats).toBeLessThanOrEqual(1e-6 * (1 + 1e-9))
        if (beats > 1) expect(loss ** (beats - 1)).toBeGreaterThan(1e-6 * (1 - 1e-9))
      }),
    )
  })

  it('stays within its bounds if nothing or everything is lost', () => {
    expect(beatsNeeded(0, 1e-6, 3, 10)).toBe(3)
    expect(beatsNeeded(1, 1e-6, 3, 10)).toBe(10)
    expect(beatsNeeded(0.9, 1e-6, 3, 10)).toBe(10)
  })
})

/** A random number generator that gives the same numbers in every run. */
function chanceOf(seed: number): () => number {
  const random = seededRandom(seed)
  return () => random.next()
}
