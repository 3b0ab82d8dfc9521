/** Checks Raft's guarantees under random schedules, and that the same checks find planted bugs. */
import { describe, expect, it } from 'vitest'
import { membersOf } from './state.ts'
import { step } from './step.ts'
import { plantedBugs } from '../../../../test/support/raft/planted-bugs.ts'
import { RandomWorld } from '../../../../test/support/raft/random-world.ts'
import { SafetyChecks, SafetyViolation } from '../../../../simulator/core/raft-safety-checks.ts'
import type { Step } from '../../../../test/support/raft/scenario-cluster.ts'

const disturbances = 120
const [minTimeoutMs, maxTimeoutMs] = [150, 300]

interface Outcome {
  readonly leaders: number
  readonly committed: number
  readonly readsAnswered: number
}

/** Checks safety under faults, and then that the healed cluster elects and commits. Mutants skip the second phase. */
function runSeed(seed: number, stepOf: Step, phases: 'safety' | 'safety and liveness'): Outcome {
  const checks = new SafetyChecks<string>()
  const world = new RandomWorld(seed, checks, stepOf)
  for (let count = 0; count < disturbances; count += 1) {
    world.run(world.random.chance(0.1) ? maxTimeoutMs : world.random.between(0, 40))
    world.disturb()
  }
  if (phases === 'safety and liveness') converge(world)
  return { leaders: checks.leaders, committed: checks.committed.length, readsAnswered: checks.readsAnswered }
}

function converge(world: RandomWorld): void {
  world.heal()
  world.run(10 * maxTimeoutMs)
  const leader = world.leader()
  if (leader === undefined)
    throw new SafetyViolation('liveness', `no leader ${10 * maxTimeoutMs} ms after the faults stopped`)
  // A change of the members ends no leadership, and lost disks are replaced.
  for (let times = 0; times < 8 * world.peers.length; times++) {
    world.repair()
    world.run(minTimeoutMs / 5)
  }
  const blank = world.peers.filter(({ isBlank }) => isBlank)
  if (blank.length > 0)
    throw new SafetyViolation('liveness', `${blank.map(({ id }) => id).join()} is not let in`)
  world.propose(leader)
  world.read(leader)
  world.run(maxTimeoutMs)
  const { voters, outgoing, learners } = membersOf(leader.raft)
  if (outgoing !== undefined)
    throw new SafetyViolation('liveness', `a change of the members is not completed`)
  const members = world.peers.filter(({ id, alive }) => alive && [...voters, ...learners].includes(id))
  for (const { id, raft } of members) {
    const complete = raft.commitIndex === leader.raft.commitIndex && raft.term === leader.raft.term
    const last = leader.raft.log.entries.length
    if (!complete || raft.commitIndex !== last) {
      throw new SafetyViolation(
        'liveness',
        `'${id}' did not converge: commit ${raft.commitIndex} of ${last}, term ${raft.term}`,
      )
    }
  }
  // After the faults a leader stays, because elections need a cause.
  const { term } = leader.raft
  world.run(10 * minTimeoutMs)
  if (leader.raft.term !== term)
    throw new SafetyViolation('liveness', `a healthy cluster went from term ${term} to ${leader.raft.term}`)
}

describe('random schedules', () => {
  it('keep every promise of Raft Figure 3, and elect a lasting leader once faults stop', () => {
    const total = { leaders: 0, committed: 0, readsAnswered: 0 }
    const base = Number(process.env['MANDATE_SEED'] ?? 1)
    const seeds = process.env['MANDATE_SEED'] === undefined ? Number(process.env['MANDATE_SEEDS'] ?? 80) : 1
    for (let seed = base; seed < base + seeds; seed += 1) {
      try {
        const outcome = runSeed(seed, step<string>, 'safety and liveness')
        total.leaders += outcome.leaders
        total.committed += outcome.committed
        total.readsAnswered += outcome.readsAnswered
      } catch (error) {
        throw new Error(
          `seed ${seed} (repeat: MANDATE_SEED=${seed} npx vitest run src/embedded/protocols/raft/random.long.test.ts)`,
          {
            cause: error,
          },
        )
      }
    }
    // A run in which nothing happened would prove nothing.
    expect(total.leaders).toBeGreaterThan(seeds)
    expect(total.committed).toBeGreaterThan(5 * seeds)
    expect(total.readsAnswered).toBeGreaterThan(0)
  })
})

describe('the checks find a planted bug', () => {
  const enoughSeeds = 100
  for (const [name, mutant] of Object.entries(plantedBugs)) {
    it(`when ${name}`, () => {
      let found: unknown
      for (let seed = 1; seed <= enoughSeeds && found === undefined; seed += 1) {
        try {
          runSeed(seed, mutant, 'safety')
        } catch (error) {
          found = error
        }
      }
      expect(found, `no violation in ${enoughSeeds} seeds`).toBeDefined()
      expect(String(found)).toMatch(/SafetyViolation|invariant|is out of sequence/)
    })
  }
})
