/** Changes of the members that the random world asks for. */
import type { PeerId } from '../../../src/embedded/protocols/quorum/types.ts'
import { admission, changeBlocker, removalOf } from '../../../src/embedded/protocols/raft/members.ts'
import { membersOf } from '../../../src/embedded/protocols/raft/state.ts'
import type { Raft } from '../../../src/embedded/protocols/raft/state.ts'
import type { Members } from '../../../src/embedded/protocols/raft/types.ts'
import type { SeededRandom } from './seeded-random.ts'
import type { WorldPeer } from './world-peer.ts'

type Peers = readonly Pick<WorldPeer, 'id' | 'storage' | 'alive' | 'isBlank'>[]

/** This peer knows that `id` is not a member. */
export function isGone(raft: Raft<string>, id: PeerId): boolean {
  const { voters, since } = membersOf(raft)
  const isFirst = since.index === 0 && voters.length > 0
  return isFirst ? !voters.includes(id) : removalOf(raft, id) !== undefined
}

/** Any group of peers, whether they have caught up or not. Leaders seldom remove themselves. */
export function drawMembers(raft: Raft<string>, peers: Peers, random: SeededRandom): Members {
  const drawn = peers.filter(({ id }) => random.chance(id === raft.self ? 0.95 : 0.6)).map(({ id }) => id)
  const learners = drawn.filter((id) => id !== raft.self && random.chance(0.2))
  const voters = random.chance(0.2)
    ? membersOf(raft).voters.filter((id) => !learners.includes(id))
    : drawn.filter((id) => !learners.includes(id))
  return withDisks({ voters, learners }, peers)
}

/** The next step towards a cluster in which all peers vote; undefined: there is none. */
export function repaired(raft: Raft<string>, peers: Peers): Members | undefined {
  const { voters, learners, disks } = membersOf(raft)
  for (const { id, storage, alive } of peers) {
    const next = storage === undefined ? undefined : admission(raft, id, storage)
    if (next !== undefined && changeBlocker(raft, next) === null) return next
    const isMember = voters.includes(id) || learners.includes(id)
    if (storage === undefined && alive && !isMember)
      return { voters, learners: [...learners, id], ...(disks && { disks }) }
  }
  for (const ready of learners) {
    const rest = learners.filter((id) => id !== ready)
    const next = { voters: [...voters, ready], learners: rest, ...(disks && { disks }) }
    if (changeBlocker(raft, next) === null) return next
  }
  return undefined
}

function withDisks(members: Members, peers: Peers): Members {
  const named = [...members.voters, ...(members.learners ?? [])]
  const disks = peers.flatMap(({ id, storage }) =>
    storage !== undefined && named.includes(id) ? [[id, storage] as const] : [],
  )
  return { ...members, disks: Object.fromEntries(disks) }
}
