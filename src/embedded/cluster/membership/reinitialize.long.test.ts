/** Any order of connections, lost directories and pauses, after a cluster has grown from three peers to five. */
import { expect, it } from 'vitest'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { Random } from '../../../seams/random.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import type { ClusterGeneration } from '../wire/generation.ts'
import { Membership } from './membership.ts'

const first = ['a', 'b', 'c']
const all = [...first, 'd', 'e']
const LEASE_MS = 1000

interface Peer {
  readonly storageId: string
  readonly membership: Membership
  /** As this peer last read it in its log. */
  voters: readonly string[]
  startsOver: boolean
}

/** The voters of a cluster, each with the storage id that the log names for it. */
type Voters = Map<string, string>

class Walk {
  readonly #clock = manualClock()
  readonly #random: Random
  readonly #peers = new Map<string, Peer>()
  readonly #clusters = new Map<string, Voters>()
  /** The storage id that each data directory remembers for each other peer. */
  readonly #known = new Map<string, string>()
  /** These peers do not reach the others. */
  #island: readonly string[] = []
  #isCalm = false
  /**
   * If false, some peers may still have the original list. No more data is lost then, since that could bootstrap a
   * second cluster.
   */
  readonly #isListSame: boolean
  /** The list of peers with which each process starts. */
  readonly #lists: ReadonlyMap<string, string[]>

  constructor(seed: number, isListSame: boolean) {
    this.#random = seededRandom(seed)
    this.#isListSame = isListSame
    const listOf = (id: string): string[] =>
      isListSame || !first.includes(id) || this.#random.next() < 0.5 ? [...all] : [...first]
    this.#lists = new Map(all.map((id) => [id, listOf(id)]))
    if (!isListSame) {
      for (const id of all) this.#start(id, null)
      return
    }
    const members = Object.fromEntries(all.map((id) => [id, `${id} 0`]))
    const generation = { id: 'old', tokenFloor: 1, members }
    for (const id of all) this.#start(id, generation)
    const voters = all.filter((id) => first.includes(id) || this.#random.next() < 0.7)
    this.#clusters.set('old', new Map(voters.map((id) => [id, `${id} 0`])))
    for (const peer of this.#peers.values()) peer.voters = voters
  }

  #start(self: string, generation: ClusterGeneration | null): void {
    const storageId = generation?.members[self] ?? `${self} ${this.#random.id()}`
    const counted = (peer: string): string | undefined =>
      this.#clusters.get(membership.generation?.id ?? '')?.get(peer)
    const hasChanged = (): boolean => peer.voters.length !== first.length
    const peers = this.#lists.get(self) ?? []
    /** Whether this peer has joined a running cluster, in which it is silent until the log names its directory. */
    let hasJoined = false
    const membership: Membership = new Membership(
      {
        self,
        peers,
        firstPeers: first,
        storageId,
        generation,
        left: null,
        leaseMs: LEASE_MS,
        bounds: { maxClockDrift: 0.001, tickMs: 1 },
        clock: this.#clock,
        random: this.#random,
      },
      {
        join: (joined, replaces) => {
          hasJoined = replaces
          membership.joined(joined)
          const founders = Object.entries(joined.members)
          if (!this.#clusters.has(joined.id)) this.#clusters.set(joined.id, new Map(founders))
          if (!replaces) expect(first).toContain(self)
        },
        advertise: () => undefined,
        meet: (others) => void peers.push(...Object.keys(others).filter((id) => !peers.includes(id))),
        reinitialize: () => void (peer.startsOver = true),
        leaderships: () => ({ highestToken: 1, longestLeaseMs: LEASE_MS }),
        isConnected: (id) =>
          this.#peers.get(id)?.membership.generation?.id === membership.generation?.id &&
          (this.#isCalm || this.#random.next() < 0.5),
        configuration: () => ({ voters: peer.voters }),
        movedPeers: () => (hasChanged() ? Object.fromEntries(peer.voters.map((id) => [id, id])) : undefined),
        replaces: (isKnown) => (!hasJoined || counted(self) === storageId) && (isKnown || hasChanged()),
        remembersVoters: () => !hasJoined && !hasChanged(),
        hasVote: (id, storage) => counted(id) === storage,
        isOutdated: (id, storage) => ![undefined, storage].includes(counted(id)),
      },
    )
    const peer: Peer = { storageId, membership, voters: first, startsOver: false }
    this.#peers.set(self, peer)
  }

  #pick<T>(from: readonly T[]): T {
    return from[Math.floor(this.#random.next() * from.length)] as T
  }

  step(): void {
    if (this.#random.next() < 0.02) {
      this.#island = all.filter(() => this.#random.next() < 0.5)
      if (this.#isListSame && this.#random.next() < 0.5) this.#replaceIsland()
    }
    const roll = this.#random.next()
    const id = this.#pick(all)
    if (roll < 0.7) this.#connect(id, this.#pick(all))
    else if (roll < 0.8) this.#follow(id)
    else if (roll < 0.98) this.#clock.advance(this.#pick([10, 500, 1100, 1100, 11_000]))
    else if (this.#isListSame) this.#start(id, null)
  }

  /** Replaces the partitioned peers with new machines, which stay partitioned for a while. */
  #replaceIsland(): void {
    for (const id of this.#island) this.#start(id, null)
    for (let round = 0; round < 10; round += 1) {
      this.#connectAll()
      this.#clock.advance(500)
    }
  }

  #connectAll(): void {
    for (const from of all) for (const to of all) this.#connect(from, to)
  }

  #connect(from: string, to: string): void {
    const [dialling, answering] = [from, to].map((id) => this.#peers.get(id) as Peer) as [Peer, Peer]
    if (from === to || this.#island.includes(from) !== this.#island.includes(to)) return
    const known = [...(this.#lists.get(to) ?? []), ...answering.voters]
    const tellsBlank = answering.membership.generation === null && dialling.membership.generation !== null
    if (!known.includes(from) && !tellsBlank) return dialling.membership.blank.refused()
    const shownBy = ({ storageId, membership: { advertised } }: Peer) => ({
      storageId,
      membership: advertised,
    })
    const how = (by: Peer, other: string, letsIn: boolean) =>
      ({ known: this.#known.get(`${by.storageId} ${other}`), isLive: false, letsIn }) as const
    const advertised = shownBy(dialling)
    const isBlank = advertised.membership.founding === null
    const replaces = answering.membership.letsReplace(from, advertised, how(answering, from, false))
    if (!replaces) {
      if (isBlank && !answering.membership.isVoter) return
      if (answering.membership.met(from, advertised, how(answering, from, false)) !== undefined) return
      this.#known.set(`${answering.storageId} ${from}`, dialling.storageId)
    }
    const { storageId, membership } = shownBy(answering)
    const answer = { storageId, membership: { ...membership, ...(replaces && { replaces }) } }
    if (dialling.membership.met(to, answer, how(dialling, to, true)) === undefined)
      this.#known.set(`${dialling.storageId} ${to}`, answering.storageId)
  }

  /** A peer reinitializes, or reads the log of its cluster, which lets it in. */
  #follow(id: string): void {
    const peer = this.#peers.get(id) as Peer
    if (peer.startsOver) return this.#start(id, null)
    const cluster = peer.membership.generation?.id
    const voters = this.#clusters.get(cluster ?? '')
    if (voters === undefined) return
    if (!this.#canElect(cluster ?? '', id)) {
      // Without a leader, nobody can admit a new directory, so the peer starts over (`raft/returning-members.ts`).
      if (voters.get(id) !== peer.storageId) this.#start(id, null)
      return
    }
    voters.set(id, peer.storageId)
    // A majority has it in its log.
    const members = [...this.#peers.values()].filter(
      ({ membership }) => membership.generation?.id === cluster,
    )
    const informed = members.slice(0, Math.max(majoritySize(voters.size), this.#random.next() * 6))
    for (const member of [peer, ...informed]) member.voters = this.#votersOf(cluster ?? '')
  }

  /** `without` names a voter whose vote must not be needed, because its data directory is being replaced. */
  #canElect(cluster: string, without?: string): boolean {
    const present = [...(this.#clusters.get(cluster) ?? [])].filter(([id, storageId]) => {
      const peer = this.#peers.get(id)
      return peer?.storageId === storageId && peer.membership.generation?.id === cluster && id !== without
    })
    return present.length >= majoritySize(this.#votersOf(cluster).length)
  }

  /** A new cluster begins with the first peers, whether or not they took part in its bootstrap. */
  #votersOf(cluster: string): readonly string[] {
    const counted = this.#clusters.get(cluster)?.keys() ?? []
    return [...new Set([...(cluster === 'old' ? [] : first), ...counted])]
  }

  get clusters(): readonly string[] {
    return [...this.#clusters.keys()].filter((cluster) => this.#canElect(cluster))
  }

  /** Runs a calm period in which all peers reach each other and nothing fails. */
  calm(): void {
    this.#isCalm = true
    this.#island = []
    this.#connectAll()
    for (const id of all) this.#follow(id)
    this.#clock.advance(500)
  }
}

it.each([
  ['that were three, with the new list', true],
  ['that have lost all folders, some with the old list', false],
])('five peers %s, never bootstrap two clusters that can elect, and one can in the end', (_, isListSame) => {
  const bootstrapped = new Set<string>()
  for (let seed = 1; seed <= 100; seed += 1) {
    const walk = new Walk(seed, isListSame)
    for (let step = 0; step < 300; step += 1) {
      walk.step()
      expect(walk.clusters.length, `walk ${seed} after step ${step}`).toBeLessThan(2)
    }
    for (let round = 0; round < 400 && walk.clusters.length === 0; round += 1) walk.calm()
    expect(walk.clusters, `walk ${seed}`).toHaveLength(1)
    for (const cluster of walk.clusters) bootstrapped.add(cluster)
  }
  expect(bootstrapped.size).toBeGreaterThan(20)
})
