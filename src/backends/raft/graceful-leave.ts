/**
 * How a voter without a data folder leaves: nothing that it knows outlives its process. So it waits until the others are a majority
 * without it, while a new replica may be about to take over another vote.
 */
import type { Replica } from '../../cluster/discovery/replica.ts'
import { replicasIn, voterOf, type ClusterPlan } from '../../cluster/wire/discovery-messages.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Clock } from '../../seams/clock.ts'
import type { ClusterView, StatusRequest } from '../embedded/cluster-view.ts'
import { pause } from '../../waiting/pause.ts'
import { answerWithin } from '../../waiting/within.ts'
import type { ReplicaSearch } from './replica-search.ts'

/** Docker kills a process that needs longer than 10 s. */
const LONGEST_MS = 8000
const PAUSE_MS = 250
/** A voter that is still stopping after this time waits for the others. */
const STALEMATE_MS = 1000
/** For the status of a voter. */
const ANSWER_MS = 500
/** With slow heartbeats the voters may be far away. */
const ANSWER_HEARTBEATS = 4

interface LeftCluster {
  readonly plan: ClusterPlan
  readonly peers: Readonly<Record<string, string>>
  readonly driver: { status(request: StatusRequest): Promise<ClusterView> }
}

interface Leaving {
  readonly replica: Replica
  readonly search: ReplicaSearch
  readonly clock: Clock
  readonly heartbeatMs?: number
  /** Undefined: this process is in no cluster. */
  look(): Promise<LeftCluster | undefined>
}

export async function makeRoom(leaving: Leaving): Promise<void> {
  const { replica, search, clock } = leaving
  const { storageId, hasDisk } = replica.shown
  replica.isStopping = true
  if (!replica.isMember || hasDisk) return
  try {
    // A single look may take longer, if the name server hangs.
    await answerWithin(untilSpared(leaving), undefined, { clock, ms: LONGEST_MS })
  } finally {
    await search.tell({ storageId, isStopping: true })
  }
}

async function untilSpared(leaving: Leaving): Promise<void> {
  const { replica, search, clock, look } = leaving
  for (const start = clock.monotonicMs(); clock.monotonicMs() < start + LONGEST_MS;) {
    const cluster = await look()
    if (cluster === undefined || !replica.isMember) break
    // Where no other replica may start, nobody takes over.
    if (!search.awaitsNames(start) && !search.hasNewcomer(Object.values(cluster.peers))) break
    if (await canSpare(cluster, leaving, clock.monotonicMs() >= start + STALEMATE_MS)) break
    await pause(clock, PAUSE_MS)
  }
}

/** In a stalemate, the voters with higher ids stay until the lower ones are replaced. */
async function canSpare(
  { driver, plan }: LeftCluster,
  { search, replica: { voter: own }, heartbeatMs = 0 }: Leaving,
  isStalemate: boolean,
): Promise<boolean> {
  const replicas = replicasIn(search.view)
  const stopping = replicas.flatMap(({ replica }) => (replica.isStopping === true ? voterOf(replica).id : []))
  const { answers } = await driver.status({ timeoutMs: Math.max(ANSWER_MS, ANSWER_HEARTBEATS * heartbeatMs) })
  const stays = (peer: PeerId): boolean => !stopping.includes(peer) || (isStalemate && peer > (own ?? peer))
  const staying = answers.filter(({ peer, quorum }) => quorum && peer !== own && stays(peer))
  return staying.length >= majoritySize(plan.members.length)
}
