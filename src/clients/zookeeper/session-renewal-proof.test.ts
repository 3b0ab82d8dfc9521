import { describe, expect, it } from 'vitest'
import { SessionRenewalProof, beatTiming, leastRemainingMs } from './session-renewal-proof.ts'

/** These tests identify each heartbeat by the time at which it is sent, in ms. */
const gapMs = 100

describe('a proof that the ensemble has renewed the session', () => {
  it("needs two more answers: one after the leader's next ping, and one after the first", () => {
    const proof = new SessionRenewalProof<number>(gapMs)
    proof.sent(0, 0)
    expect(proof.acknowledged(10)).toBeUndefined()
    proof.sent(110, 110)
    expect(proof.acknowledged(120)).toBeUndefined()
    proof.sent(121, 121)
    expect(proof.acknowledged(130)).toBe(0)
  })

  it('is incomplete if the second heartbeat was sent too early after the first answer', () => {
    const proof = new SessionRenewalProof<number>(gapMs)
    proof.sent(0, 0)
    proof.acknowledged(50)
    // It was sent 100 ms after the first heartbeat, but only 50 ms after its answer.
    proof.sent(100, 100)
    proof.acknowledged(101)
    proof.sent(110, 110)
    expect(proof.acknowledged(111)).toBeUndefined()
  })

  it('is incomplete if the third heartbeat was sent before the second answer', () => {
    const proof = new SessionRenewalProof<number>(gapMs)
    proof.sent(0, 0)
    proof.acknowledged(1)
    proof.sent(101, 101)
    proof.sent(102, 102)
    expect(proof.acknowledged(110)).toBeUndefined()
    expect(proof.acknowledged(110)).toBeUndefined()
    proof.sent(110, 110)
    expect(proof.acknowledged(111)).toBe(0)
  })

  it('needs a later write that a majority committed, because the leader may have been replaced', () => {
    const proof = new SessionRenewalProof<number>(gapMs)
    const beat = (at: number, commits: boolean, isGood = true): number | undefined => {
      proof.sent(at, at, commits)
      return proof.acknowledged(at + 1, isGood)
    }
    expect([beat(0, true), beat(110, false), beat(220, false)]).toEqual([undefined, undefined, 0])
    expect([beat(330, false), beat(440, false)]).toEqual([undefined, undefined])
    // The server refused these before it sent them to the others.
    expect([beat(550, true, false), beat(660, false)]).toEqual([undefined, undefined])
    expect(beat(770, true)).toBe(550)
  })

  it('waits longer for servers with a tickTime above half of the timeout', () => {
    expect(beatTiming(2000, 2000).pingGapMs).toBeGreaterThan(1000)
    expect(leastRemainingMs(2000, 2000)).toBeGreaterThan(0)
    expect(leastRemainingMs(2000, 4000)).toBeLessThanOrEqual(0)
  })

  it('does not survive a connection loss', () => {
    const proof = new SessionRenewalProof<number>(gapMs)
    proof.sent(0, 0)
    proof.acknowledged(1)
    proof.sent(101, 101)
    proof.acknowledged(102)
    proof.reset()
    proof.sent(103, 103)
    expect(proof.acknowledged(104)).toBeUndefined()
  })

  it('moves forward with every heartbeat, and never back', () => {
    const { beatMs, pingGapMs } = beatTiming(1600, 800)
    const proof = new SessionRenewalProof<number>(pingGapMs)
    const proven: number[] = []
    for (let at = 0; at < 20_000; at += beatMs) {
      proof.sent(at, at)
      const since = proof.acknowledged(at + 1)
      if (since !== undefined) proven.push(since)
    }
    expect(proven.length).toBeGreaterThan(180)
    expect(proven).toEqual(proven.toSorted((a, b) => a - b))
    expect(new Set(proven).size).toBe(proven.length)
  })

  it('lags behind the last answer by less than half of the timeout', () => {
    for (const [timeoutMs, tickMs] of [[400], [4000], [40_000, 2000], [2000, 200]] as const) {
      const { beatMs, pingGapMs } = beatTiming(timeoutMs, tickMs)
      const proof = new SessionRenewalProof<number>(pingGapMs)
      let lagMs = 0
      let since = 0
      for (let at = 0; at < 10 * timeoutMs; at += beatMs) {
        proof.sent(at, at)
        since = proof.acknowledged(at + 1) ?? since
        if (at > timeoutMs) lagMs = Math.max(lagMs, at + 1 - since)
      }
      expect(lagMs).toBeLessThan(timeoutMs / 2)
      const remainingMs = timeoutMs - lagMs - beatMs
      expect(leastRemainingMs(timeoutMs, tickMs)).toBeLessThanOrEqual(remainingMs + 1)
      expect(leastRemainingMs(timeoutMs, tickMs)).toBeGreaterThan(remainingMs - beatMs)
    }
  })
})

/**
 * Models a follower and the ZooKeeper leader after their source code. The follower answers clients by itself,
 * and reports them to the leader only when it answers the leader's ping, every half tick. Messages between
 * the two stay in order.
 */
describe('with a follower and a leader that is paused, cut off and slow at random times', () => {
  it('never proves a later renewal than the leader has seen', () => {
    let proofs = 0
    for (let seed = 1; seed <= 300; seed += 1) {
      const played = play(seed, beatTiming(timeoutMs).pingGapMs)
      expect(played.wrong, `seed ${seed}`).toEqual([])
      proofs += played.proofs
    }
    expect(proofs).toBeGreaterThan(3000)
  })

  it('proves renewals that the leader has not seen if the wait for a ping is left out', () => {
    const seeds = Array.from({ length: 50 }, (_, index) => index + 1)
    expect(seeds.filter((seed) => play(seed, 0).wrong.length > 0).length).toBeGreaterThan(40)
  })
})

const tickMs = 200
const timeoutMs = 400

function play(seed: number, pingGapMs: number): { readonly proofs: number; readonly wrong: string[] } {
  const wrong: string[] = []
  let state = seed
  const chance = (): number => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  }
  const { beatMs } = beatTiming(timeoutMs)
  const proof = new SessionRenewalProof<number>(pingGapMs)
  const events: { at: number; order: number; run: () => void }[] = []
  let order = 0
  let nowMs = 0
  const at = (ms: number, run: () => void): void => void events.push({ at: ms, order: (order += 1), run })
  const latency = (): number => (chance() < 0.1 ? 150 * chance() : 5 * chance())
  /** Messages on a stream stay in order. */
  const stream = () => {
    let last = 0
    return (run: () => void): void => {
      last = Math.max(last, nowMs + latency())
      at(last, run)
    }
  }
  const [toFollower, toLeader, fromLeader, toClient] = [stream(), stream(), stream(), stream()]
  const pauses: [number, number][] = []
  for (let from = 500; from < 6000; from += 1000 * chance() + 100) pauses.push([from, from + 600 * chance()])
  const afterPause = (ms: number): number => {
    const pause = pauses.find(([from, to]) => ms >= from && ms < to)
    return pause === undefined ? ms : pause[1]
  }
  /**
   * The send times of the latest heartbeat that the follower has noted, and of the latest that the leader
   * knows of.
   */
  let noted = -1
  let counted = -1
  let proofs = 0
  const onLeader = (run: () => void): void => {
    const due = afterPause(nowMs)
    if (due <= nowMs) run()
    // After a pause, waiting messages are handled before anything else that is due.
    else at(due, run)
  }
  const ping = (): void => {
    fromLeader(() => {
      const touch = noted
      toLeader(() => onLeader(() => (counted = Math.max(counted, touch))))
    })
    at(afterPause(nowMs + tickMs / 2), ping)
  }
  const beat = (): void => {
    const sentAt = nowMs
    proof.sent(sentAt, sentAt)
    toFollower(() => {
      noted = Math.max(noted, sentAt)
      toLeader(() =>
        onLeader(() =>
          fromLeader(() =>
            toClient(() => {
              const since = proof.acknowledged(nowMs)
              if (since === undefined) return
              proofs += 1
              if (since > counted) wrong.push(`at ${nowMs}: ${since} proven, ${counted} counted`)
            }),
          ),
        ),
      )
    })
    at(nowMs + beatMs, beat)
  }
  at((tickMs / 2) * chance(), ping)
  at(0, beat)
  while (nowMs < 6000) {
    events.sort((a, b) => a.at - b.at || a.order - b.order)
    const next = events.shift()
    if (next === undefined) break
    nowMs = next.at
    next.run()
  }
  return { proofs, wrong }
}
