/** Draws a plan for the bare Paxos cores. It is like one for Raft, with other candidates. */
import type { CandidatePlan, CorePlan } from '../core/core-plan.ts'
import { drawCorePlan } from '../core/draw-core-plan.ts'
import { drawLease } from '../plan/draw-lease.ts'
import type { DrawOptions } from '../plan/draw-plan.ts'
import { drawTurns } from '../plan/draw-places.ts'
import { Stream } from '../plan/random-streams.ts'

export function drawPaxosPlan(seed: string, options: DrawOptions = {}): CorePlan {
  const plan = drawCorePlan(seed, options)
  const quiet = plan.faults.length === 0
  return { ...plan, candidates: drawCandidates(plan, quiet, new Stream(`${seed} paxos candidates`)) }
}

/** One session per process, with up to four elections. Some faults show only if a session has several. */
function drawCandidates(plan: CorePlan, quiet: boolean, chance: Stream): CandidatePlan[] {
  const peers = plan.peers.map(({ name }) => name)
  const contests = Array.from({ length: quiet ? 1 : 1 + chance.below(4) }, (_, index) => ({
    election: `e${index + 1}`,
    exclusivity: quiet || chance.chance(0.7) ? ('time' as const) : ('token' as const),
  }))
  const { holds, rests } = drawTurns(chance)
  return peers.flatMap((process) => {
    // Sometimes the id of another candidate. This one is then refused while the other is connected.
    const candidate = !quiet && chance.chance(0.05) ? chance.pick(peers) : process
    return contests
      .filter(() => quiet || chance.chance(0.7))
      .map((contest) => ({
        process,
        candidate,
        ...contest,
        priority: chance.chance(0.3) ? chance.below(3) : 0,
        holdsMs: quiet || chance.chance(0.1) ? null : holds,
        restsMs: rests,
        leaseMs: quiet ? plan.timing.leaseMs : drawLease(plan.timing, plan.seed, candidate),
      }))
  })
}
