import { describe, expect, it } from 'vitest'
import { noTotals, withSeed } from '../sweep/totals.ts'
import { Stream } from '../plan/random-streams.ts'
import { drawCorePlan } from './draw-core-plan.ts'
import { withChanges } from './draw-raft-plan.ts'
import { runCorePlan, runCoreSeed } from './run-core.ts'

describe('a run of the bare cores', () => {
  it('is a function of its seed: the same trace each time, another one for another seed', () => {
    const run = (seed: string) => runCoreSeed(seed, { faults: ['storm'], simulatedMs: 20_000 })
    expect(run('7')).toEqual(run('7'))
    expect(run('8').traceHash).not.toBe(run('7').traceHash)
  })

  it('of a cluster to which nothing is done has one Raft leader and one leadership', () => {
    const quiet = runCoreSeed('1', { faults: ['none'], peers: [5, 5], simulatedMs: 60_000 })
    expect(quiet).toMatchObject({ peers: 5, elections: 1, raftElections: 1, injected: {}, violations: [] })
    expect(quiet.simulatedMs).toBe(60_000)
    // Ten heartbeats a second to four followers, at least.
    expect(quiet.events).toBeGreaterThan(2 * 10 * 4 * 60)
  })

  it('ends no leadership when the voters change and nothing fails', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const quiet = drawCorePlan(String(seed), { faults: ['none'], peers: [5, 5], simulatedMs: 60_000 })
      const summary = runCorePlan(withChanges(quiet, new Stream(`${seed} changes`), 500))
      expect(summary, `seed ${seed}`).toMatchObject({ elections: 1, violations: [] })
      expect(summary.injected['changed voters']).toBeGreaterThan(20)
    }
  })

  it('of five peers goes on after three have died, one after the other', () => {
    const quiet = drawCorePlan('3', { faults: ['none'], peers: [5, 5], simulatedMs: 120_000 })
    const deadForEver = ['p1', 'p2', 'p3']
    const actions = deadForEver.map((process, place) => ({
      ...({ at: 20_000 * (place + 1), type: 'crash', process, backAfterMs: null } as const),
    }))
    const plan = { ...quiet, wantedVoters: 3, deadForEver, core: ['p4', 'p5'], actions }
    expect(runCorePlan(plan)).toMatchObject({ violations: [] })
    // Without spare members, a majority of the voters is dead.
    const { wantedVoters: _, ...fixed } = plan
    expect(runCorePlan(fixed).violations).toHaveLength(1)
  })

  it('elects with one peer, too', () => {
    const alone = runCoreSeed('1', { faults: ['none'], peers: [1, 1], simulatedMs: 20_000 })
    expect(alone).toMatchObject({ elections: 1, raftElections: 1, violations: [] })
  })

  it('keeps every promise in storms, and puts each of them to the test', () => {
    let totals = noTotals
    for (let seed = 1; seed <= 25; seed++) {
      const summary = runCoreSeed(BigInt(seed), { faults: ['storm'], simulatedMs: 40_000 })
      expect(summary.violations, `seed ${seed}`).toEqual([])
      totals = withSeed(totals, summary)
    }
    expect(totals.elections).toBeGreaterThan(100)
    expect(totals.raftElections).toBeGreaterThan(100)
    expect(totals.modes.safety * totals.modes.liveness).toBeGreaterThan(0)
    for (const fault of [
      'drop',
      'duplicate',
      'late',
      'cut',
      'crash',
      'pause',
      'slow disk',
      'false evidence',
      'changed voters',
    ])
      expect(totals.injected[fault], fault).toBeGreaterThan(0)
    for (const [claim, times] of Object.entries(totals.checked)) expect(times, claim).toBeGreaterThan(0)
  }, 120_000)
})
