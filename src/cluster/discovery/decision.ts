/**
 * What a replica without data does, by what it sees of the others. Several rules make a second cluster unlikely:
 *
 * - It joins a cluster that runs, and never founds one beside it.
 * - Behind an address that is silent a cluster may run. A refused connection shows that no process listens there.
 * - A look-up counts only if it names the replica itself: then it is recent enough to name all older replicas.
 * - The replicas that run longest are the members, so that different views of the name server lead to the same plan.
 */
import { majoritySize } from '../../protocols/quorum/majority.ts'
import {
  plansIn,
  replicasIn,
  voterOf,
  votersIn,
  type ClusterPlan,
  type Located,
  type ShownReplica,
  type View,
  type Voter,
  type VoterReplica,
} from '../wire/discovery-messages.ts'

/** A voter that this replica may take over. `rank`: the number of spares that claim it before this one. */
export interface Vacancy {
  readonly voter: Voter
  readonly rank: number
}

export type Decision =
  | { readonly is: 'join'; readonly plan: ClusterPlan; readonly vacancy: Vacancy | undefined }
  | { readonly is: 'wait'; readonly reason: string }
  /** `rank`: the number of replicas that propose a founding before this one. */
  | { readonly is: 'found'; readonly members: readonly Located[]; readonly rank: number }

/** `isForced`: the user has seen the replicas, and founds a cluster of them whatever else may run. */
export function decide(self: ShownReplica, view: View, isForced = false): Decision {
  const replicas = replicasIn(view)
  const own = replicas.filter(({ replica }) => replica.cluster === self.cluster)
  const [running] = plansIn(own)
  if (running !== undefined) return { is: 'join', plan: running, vacancy: vacancyFor(self, own, running) }
  const stranger = replicas.find(({ replica }) => isStranger(self, replica))
  if (stranger !== undefined) return wait(strangeness(self, stranger))
  const obstacle = isForced ? undefined : vetoIn(view, replicas)
  if (obstacle !== undefined) return wait(obstacle)
  const blank = replicas.filter(({ replica }) => replica.plan === null).toSorted(byAge)
  if (!blank.some(({ replica }) => replica.storageId === self.storageId)) {
    const addresses = [...view.keys()].join(', ') || 'there are none'
    const hint = addresses.includes('[') ? '; for IPv6, set listen to [::]:PORT' : ''
    return wait(`none of these addresses leads to this replica: ${addresses}${hint}`)
  }
  const twin = blank.find(
    ({ replica }, index) => blank.findIndex((other) => other.replica.id === replica.id) !== index,
  )
  if (twin !== undefined)
    return wait(
      `two replicas have the id '${twin.replica.id}': give each an id of its own, and a folder that is not a copy`,
    )
  if (self.isStopping === true) return wait('it stops, or cannot write to its data folder')
  const lack = tooFew(blank, self.expect)
  if (lack !== undefined) return wait(lack)
  const ready = blank.filter(isReady)
  const names = ready.map(({ replica }) => replica.id).join(', ')
  const members = ready.slice(0, self.expect)
  const rank = members.findIndex(({ replica }) => replica.storageId === self.storageId)
  return rank === -1 ? wait(`the older replicas found the cluster: ${names}`) : { is: 'found', members, rank }
}

/** True for a replica that can take a vote. */
export const isReady = ({ replica }: Located): boolean => replica.plan === null && replica.isStopping !== true

/** Why too few replicas can take a vote. Undefined: enough can. */
export function tooFew(replicas: readonly Located[], expect: number): string | undefined {
  const ready = replicas.filter(isReady)
  if (ready.length >= expect) return undefined
  const unable = replicas.filter(({ replica }) => replica.isStopping === true)
  const beside = unable.map(({ replica }) => `; ${replica.id} stops, or cannot write`).join('')
  const names = ready.length === 0 ? '' : `: ${ready.map(({ replica }) => replica.id).join(', ')}`
  return `${ready.length} of ${expect} replicas run${names}${beside}`
}

/** Why spares found no cluster: most voters that one of them remembers may come back with their folders. */
export function awayWithFolders(view: View, remembered: readonly VoterReplica[] = []): string | undefined {
  const replicas = replicasIn(view).map(({ replica }) => replica)
  for (const voters of [remembered, ...replicas.map((replica) => replica.voters ?? [])]) {
    const away = voters.filter(({ id, hasDisk }) => hasDisk && !replicas.some((each) => each.id === id))
    if (voters.length === 0 || away.length < majoritySize(voters.length)) continue
    const names = away.map(({ id }) => id).join(', ')
    return `the voters ${names} may come back with their folders. If they never do, run \`mandate bootstrap\``
  }
  return undefined
}

/** True if most voters of a cluster run. Fewer elect nobody, and leave it for a newer one. */
export function hasRunningCluster(view: View): boolean {
  const replicas = replicasIn(view)
  return plansIn(replicas).some(
    (plan) => votersIn(replicas, plan).length >= majoritySize(plan.members.length),
  )
}

const wait = (reason: string): Decision => ({ is: 'wait', reason })

/**
 * Only voters that all members miss are taken over, so that a replica behind a partition takes none that is alive.
 * The spares are dealt to the vacant voters in turn.
 */
function vacancyFor(
  self: ShownReplica,
  replicas: readonly Located[],
  plan: ClusterPlan,
): Vacancy | undefined {
  const members = votersIn(replicas, plan)
  const taken = replicas.flatMap(({ replica }) =>
    replica.plan?.id === plan.id && !replica.isMember ? voterOf(replica).id : [],
  )
  const vacant = plan.members.flatMap(({ id }) => {
    const seen = members.map(({ replica }) => replica.vacant?.find((voter) => voter.id === id))
    const turns = seen.flatMap((voter) => voter?.turn ?? [])
    return turns.length < members.length || taken.includes(id) ? [] : { id, turn: Math.max(...turns) + 1 }
  })
  const ready = replicas.filter(isReady)
  const place = ready.toSorted(byFailedClaim).findIndex(({ replica }) => replica.storageId === self.storageId)
  const isTwin = replicas.some(
    ({ replica }) => replica.id === self.id && replica.storageId !== self.storageId,
  )
  const voter = isTwin || place === -1 ? undefined : vacant[place % vacant.length]
  const rank = Math.floor(place / vacant.length)
  // The spares before this one may have a good reason not to claim: they see a member that reaches the voter.
  const seesEnough = rank === 0 || members.length >= majoritySize(plan.members.length)
  return voter !== undefined && seesEnough ? { voter, rank } : undefined
}

function vetoIn(view: View, replicas: readonly Located[]): string | undefined {
  for (const [address, answer] of view) {
    if (answer.is === 'silent')
      return `${address} does not answer, and a cluster may run there (${answer.reason})`
  }
  const busy = replicas.find(({ replica }) => replica.plan !== null)
  return busy && `${busy.replica.id} at ${busy.address} takes part in a founding`
}

function isStranger(self: ShownReplica, { cluster, expect }: ShownReplica): boolean {
  return cluster !== self.cluster || expect !== self.expect
}

function strangeness(self: ShownReplica, { address, replica }: Located): string {
  const shown = ({ cluster, expect }: ShownReplica): string => `cluster=${cluster} and expect=${expect}`
  return `${replica.id} at ${address} has ${shown(replica)}, this replica has ${shown(self)}: start all with the same options. A cluster without a name is named after \`discover\`, letter by letter`
}

/** A spare that cannot reach the Raft leader would otherwise claim the same vote again and again. */
function byFailedClaim(a: Located, b: Located): number {
  return (a.replica.claimFailedAt ?? 0) - (b.replica.claimFailedAt ?? 0) || byAge(a, b)
}

/** By the wall clocks of the replicas, so that all see the same order. */
function byAge({ replica: a }: Located, { replica: b }: Located): number {
  return a.startedAt - b.startedAt || (a.storageId < b.storageId ? -1 : 1)
}
