/** The state of a peer in the words of its protocol: its role, its round and its log. */
import type { RunEngine } from '../../simulator/plan/run-link.ts'
import type { PeerFacts } from '../view/facts.ts'
import { BullyWorld } from '../../simulator/bully/bully-world.ts'
import { ClassicWorld } from '../../simulator/bully/classic/classic-world.ts'
import { CoreWorld } from '../../simulator/core/core-world.ts'
import type { CorePlan } from '../../simulator/core/core-plan.ts'
import { PaxosWorld } from '../../simulator/paxos/paxos-world.ts'
import { Trace } from '../../simulator/history/trace.ts'
import { rankOf } from '../../src/contract/advisory-rank.ts'
import { electionInstance } from '../../src/embedded/protocols/paxos/proposer/state.ts'
import { lastIndex } from '../../src/embedded/protocols/raft/log.ts'

export type World = CoreWorld | PaxosWorld | BullyWorld | ClassicWorld

const worlds = { raft: CoreWorld, paxos: PaxosWorld, bully: BullyWorld, classic: ClassicWorld } as const

export function createWorld(engine: RunEngine, plan: CorePlan): World {
  return new worlds[engine](plan, new Trace())
}

type Standing = Pick<PeerFacts, 'role' | 'round' | 'log'>

const raftRoles = {
  follower: 'follower',
  'pre-candidate': 'asks around',
  candidate: 'candidate',
  // People take a leader of the log for the leader of the election.
  leader: 'keeps the log',
} as const

/** `isAsking` means that the peer sent a request a moment ago. Only Raft has a role for that. */
export function standingOf(world: World, place: number, election: string, isAsking: boolean): Standing {
  if (world instanceof CoreWorld) {
    const { role, term, log, commitIndex } = world.raftAt(place)
    return {
      role: raftRoles[role.name],
      round: `term ${term}`,
      log: { last: lastIndex(log), committed: commitIndex },
    }
  }
  if (world instanceof PaxosWorld) {
    const entry = world.acceptorAt(place)?.entries.get(electionInstance(election))
    const owner = entry?.accepted?.id
    const role = owner === undefined ? 'waits' : `supports ${owner}`
    const round = entry === undefined ? '' : `ballot ${entry.promised}`
    return { role: isAsking ? 'proposes' : role, round, log: null }
  }
  const leader = world.electionAt(place, election)?.leader ?? null
  const isOwn = leader?.id === world.plan.peers[place]?.name
  const role = leader === null ? 'alone' : isOwn ? 'leads' : `follows ${leader.id}`
  const [epoch] = leader === null ? ['0'] : tokenOf(world, Number(leader.token)).split('.')
  return { role: isAsking ? 'asks' : role, round: `epoch ${epoch}`, log: null }
}

/** The token as text for people. */
export function tokenOf(world: World, token: number): string {
  if (!(world instanceof ClassicWorld)) return String(token)
  const { epoch, slot } = rankOf(BigInt(token))
  return `${epoch}.${slot + 1}`
}
