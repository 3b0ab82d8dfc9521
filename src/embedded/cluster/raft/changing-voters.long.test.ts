/**
 * Random walks of a session's lease through changes of the voters. The voters, the holder and the arbiter are the real
 * ones. They run on a minimal model of Raft, with elections, truncated logs, joint changes, restarts and partitions
 * among six peers. A session must not expire before its holder's deadline, and nothing may support it afterwards.
 */
import { expect, it } from 'vitest'
import { voteResult } from '../../protocols/quorum/majority.ts'
import type { Configuration, LoggedConfiguration, PeerId } from '../../protocols/quorum/types.ts'
import type { Entry } from '../../protocols/raft/types.ts'
import { SeededRandom } from '../../../../test/support/raft/seeded-random.ts'
import {
  acknowledged,
  createHolder,
  isEndangered,
  knownConfiguration,
  refused,
  reopened,
  sent,
  supportedSince,
} from '../../protocols/support/holder.ts'
import type { Keepalive, SupportMessage, VoterInput, Withdrawal } from '../../protocols/support/types.ts'
import { createVoter, stepVoter, type Voter } from '../../protocols/support/voter.ts'
import { apply, createRegistry, type Registry } from '../../protocols/registry/registry.ts'
import type { Command } from '../../protocols/registry/types.ts'
import { Arbiter } from './arbiter.ts'
import { Members } from './members.ts'

const leaseMs = 12
const bounds = { maxClockDrift: 0, tickMs: 0 }
const peers = ['a', 'b', 'c', 'd', 'e', 'f']
const session = 's'

type LogEntry = Entry<Command> & { readonly configuration?: Configuration }

interface Peer {
  readonly id: PeerId
  readonly disk: Withdrawal[]
  term: number
  log: readonly LogEntry[]
  commit: number
  /** While this peer leads, how much of its log each peer has. */
  match: Map<PeerId, number> | null
  registry: Registry
  voter: Voter
  members: Members
  arbiter: Arbiter | null
}

class Walk {
  now = 2 * leaseMs
  violation: string | null = null
  changes = 0
  renewals = 0
  expiredAt: number | null = null
  readonly #random: SeededRandom
  readonly #clock = { monotonicMs: () => this.now }
  readonly #peers: readonly Peer[]
  /** The registry after all committed entries. */
  readonly #truth = createRegistry({ tokenBase: 0n })
  #known = 0
  readonly #holder
  readonly #late: (() => void)[] = []
  #side = peers.map(() => 0)
  #reaches = peers.map(() => true)

  constructor(seed: number) {
    this.#random = new SeededRandom(seed)
    const voters = this.#some(3)
    const log: LogEntry[] = [
      { index: 0, term: 0, data: null, configuration: { voters } },
      { index: 1, term: 0, data: { type: 'open', session, id: session, leaseMs, host: null } },
    ]
    this.#peers = peers.map((id) => {
      const disk: Withdrawal[] = []
      return { id, disk, term: 0, log, ...this.#start(id, log, disk) }
    })
    this.#holder = createHolder<number>({ configuration: { voters }, epoch: 1 })
  }

  play(): void {
    for (let step = 0; step < 500 && this.violation === null; step += 1) {
      const roll = this.#random.next()
      if (roll < 0.25) this.now += 1
      else if (roll < 0.35) this.#keepalive()
      else if (roll < 0.42) this.#late.splice(this.#below(this.#late.length), 1)[0]?.()
      else if (roll < 0.92) this.#lead()
      else if (roll < 0.935) this.#elect(this.#random.pick(this.#peers))
      else if (roll < 0.95) this.#restart(this.#random.pick(this.#peers))
      else if (roll < 0.953) for (const peer of this.#peers) this.#restart(peer)
      else if (roll < 0.965) this.#side = peers.map(() => (this.#random.chance(0.3) ? 1 : 0))
      else if (roll < 0.975) this.#reaches = peers.map(() => this.#random.chance(0.65))
      this.#judge()
    }
  }

  #below(count: number): number {
    return Math.floor(this.#random.next() * count)
  }

  #some(least: number): PeerId[] {
    const shuffled = peers.map((id) => ({ id, at: this.#random.next() })).toSorted((x, y) => x.at - y.at)
    return shuffled.slice(0, least + this.#below(3)).map(({ id }) => id)
  }

  /** Checks that the holder no longer relies on its session once the expiry is committed. */
  #judge(): void {
    const since = supportedSince(this.#holder)
    const until = since === null ? -Infinity : since + leaseMs
    if (this.expiredAt !== null && this.now < until)
      this.violation = `expired at ${this.expiredAt}, and at ${this.now} its holder counts on it until ${until}`
  }

  // ---- the log ----------------------------------------------------------------------------------------------------------

  /** All entries before the last configuration but one are committed, because a leader changes voters only then. */
  #start(id: PeerId, log: readonly LogEntry[], withdrawals: readonly Withdrawal[]) {
    const configurations = log.filter(({ configuration }) => configuration !== undefined)
    const commit = configurations.at(-2)?.index ?? 0
    const members = new Members([], this.#clock)
    const registry = createRegistry({ tokenBase: 0n })
    const options = { self: id, incarnation: this.now, bounds, startedAt: this.now, withdrawals }
    const peer = { commit: 0, match: null, registry, voter: createVoter(options), members, arbiter: null }
    members.changed(configurationOf(log))
    this.#commit({ id, disk: [], term: 0, log, ...peer }, commit)
    return { ...peer, commit }
  }

  #restart(peer: Peer): void {
    Object.assign(peer, this.#start(peer.id, peer.log, peer.disk))
  }

  #commit(peer: Peer, index: number): void {
    for (const { data, index: at } of peer.log.slice(peer.commit + 1, index + 1)) {
      if (data === null) continue
      for (const event of apply(peer.registry, at, data)) {
        if (event.type === 'session-opened' || event.type === 'session-reopened')
          stepVoter(peer.voter, { ...event, type: 'opened' }, this.now)
        if (event.type === 'session-closed') stepVoter(peer.voter, { type: 'closed', session }, this.now)
      }
    }
    peer.commit = Math.max(peer.commit, index)
  }

  #write(peer: Peer, log: readonly LogEntry[]): void {
    const before = configurationOf(peer.log)
    peer.log = log
    const { term, index, ...configuration } = configurationOf(log)
    if (term !== before.term || index !== before.index)
      peer.members.changed({ ...configuration, term, index })
  }

  #append(leader: Peer, entry: Pick<LogEntry, 'data' | 'configuration'>): void {
    const next = { ...entry, term: leader.term, index: leader.log.length }
    this.#write(leader, [...leader.log, next])
    leader.match?.set(leader.id, next.index)
    leader.arbiter?.appended([next])
  }

  #elect(candidate: Peer): void {
    const term = candidate.term + 1
    const last = candidate.log.at(-1) as LogEntry
    const votes = new Map<PeerId, boolean>()
    for (const voter of this.#near(candidate)) {
      if (this.#random.chance(0.2) || voter.term >= term) continue
      const own = voter.log.at(-1) as LogEntry
      Object.assign(voter, { term, match: null, arbiter: null })
      if (last.term > own.term || (last.term === own.term && last.index >= own.index))
        votes.set(voter.id, true)
    }
    if (voteResult(candidate.members.configuration, votes) !== 'won') return
    candidate.match = new Map()
    candidate.arbiter = this.#arbiter(candidate)
    this.#append(candidate, { data: null })
  }

  #near(peer: Peer): Peer[] {
    const side = this.#side[peers.indexOf(peer.id)]
    return this.#peers.filter((_, place) => this.#side[place] === side)
  }

  #replicate(leader: Peer, follower: Peer): void {
    if (follower.term > leader.term || follower === leader) return
    if (follower.term < leader.term)
      Object.assign(follower, { term: leader.term, match: null, arbiter: null })
    let same = 0
    while (same < follower.log.length && follower.log[same] === leader.log[same]) same += 1
    const upTo = Math.max(same, leader.log.length - this.#below(2))
    if (same < leader.log.length) this.#write(follower, leader.log.slice(0, upTo))
    leader.match?.set(follower.id, upTo - 1)
    this.#commit(follower, Math.min(leader.commit, upTo - 1))
  }

  #lead(): void {
    const leaders = this.#peers.filter(({ match }) => match !== null)
    if (leaders.length === 0) return this.#elect(this.#random.pick(this.#peers))
    const leader = this.#random.pick(leaders)
    const act = this.#random.next()
    if (act < 0.1 && isEndangered(this.#holder))
      leader.arbiter?.received('a', { type: 'reopen', session, epoch: this.#holder.epoch }, this.now)
    else if (act < 0.35) {
      for (const peer of this.#near(leader)) if (this.#random.chance(0.8)) this.#replicate(leader, peer)
    } else if (act < 0.55) this.#changeVoters(leader)
    else for (const peer of this.#near(leader)) this.#askForWithdrawal(leader, peer)
    this.#count(leader)
  }

  #changeVoters(leader: Peer): void {
    const { voters, outgoing, index } = leader.members.configuration
    const isOwn = leader.log[leader.commit]?.term === leader.term
    if (!isOwn || index > leader.commit) return
    if (outgoing !== undefined) this.#append(leader, { data: null, configuration: { voters } })
    else if (this.#random.chance(0.3)) {
      this.changes += 1
      const next = [...new Set([leader.id, ...this.#some(2)])]
      this.#append(leader, { data: null, configuration: { voters: next, outgoing: voters } })
    }
  }

  #count(leader: Peer): void {
    const { match } = leader
    if (match === null) return
    for (let index = leader.log.length - 1; index > leader.commit; index -= 1) {
      if (leader.log[index]?.term !== leader.term) return
      const has = new Map([...match].filter(([, upTo]) => upTo >= index).map(([id]) => [id, true]))
      if (voteResult(leader.members.configuration, has) !== 'won') continue
      this.#commit(leader, index)
      this.#learn(leader.log.slice(this.#known + 1, index + 1))
      return
    }
  }

  #learn(entries: readonly LogEntry[]): void {
    for (const { index, data } of entries) {
      this.#known = index
      for (const event of data === null ? [] : apply(this.#truth, index, data)) {
        if (event.type === 'session-closed') this.expiredAt = this.now
        if (event.type !== 'session-reopened') continue
        const { epoch } = event
        this.#travel(() => reopened(this.#holder, epoch))
      }
    }
  }

  // ---- the lease --------------------------------------------------------------------------------------------------------

  #arbiter(leader: Peer): Arbiter {
    const nothing = (): void => undefined
    const host = {
      lastHeardMs: () => null,
      isDead: () => false,
      refusal: () => null,
      propose: (commands: readonly Command[]) => {
        for (const data of commands) if (leader.match !== null) this.#append(leader, { data })
      },
      askForWithdrawal: nothing,
      turnAway: nothing,
    }
    const { registry, commit: appliedIndex, log, members } = leader
    const entries = log.slice(appliedIndex + 1)
    return new Arbiter({ members, bounds, heartbeatMs: 1 }, host, {
      registry,
      appliedIndex,
      entries,
      now: this.now,
    })
  }

  #askForWithdrawal(leader: Peer, peer: Peer): void {
    const epoch = this.#epochIn(leader)
    if (epoch === undefined) return
    const request = { type: 'withdraw-request', session, epoch } as const
    this.#step(peer, { type: 'withdraw-request', from: leader.id, request }, leader)
    this.#step(peer, { type: 'wake' }, leader)
  }

  #epochIn({ registry }: Peer): number | undefined {
    return registry.sessions.get(session)?.epoch
  }

  #step(peer: Peer, input: VoterInput, leader?: Peer): void {
    for (const effect of stepVoter(peer.voter, input, this.now)) {
      if (effect.type === 'persist') peer.disk.push(effect.withdrawal)
      if (effect.type !== 'send') continue
      const { message } = effect
      if (message.type === 'withdraw-answer')
        leader?.arbiter?.withdrawn(peer.id, session, message.epoch, this.now)
      else this.#travel(() => this.#answered(message))
    }
  }

  /** Most messages arrive at once, some much later. */
  #travel(arrive: () => void): void {
    if (this.#random.chance(0.85)) arrive()
    else this.#late.push(arrive)
  }

  #keepalive(): void {
    const { epoch, lastSequence } = this.#holder
    const known = knownConfiguration(this.#holder)
    const keepalive: Keepalive = {
      type: 'keepalive',
      session,
      epoch,
      sequence: lastSequence + 1,
      ...(known === undefined ? {} : { configuration: known }),
    }
    sent(this.#holder, keepalive.sequence, this.now)
    // The peer that relays it may lag, and know other members.
    for (const id of this.#random.pick(this.#peers).members.all) {
      const place = peers.indexOf(id)
      const peer = this.#peers[place] as Peer
      if (this.#reaches[place] !== true) continue
      this.#travel(() => {
        const { configuration } = peer.members
        this.#step(peer, { type: 'keepalive', from: 'gateway', keepalive, configuration })
      })
    }
  }

  #answered(message: SupportMessage): void {
    if (message.type === 'keepalive-ack' && acknowledged(this.#holder, message)) this.renewals += 1
    if (message.type === 'keepalive-refusal') refused(this.#holder, message)
  }
}

function configurationOf(log: readonly LogEntry[]): LoggedConfiguration {
  const entry = log.findLast(({ configuration }) => configuration !== undefined)
  if (entry?.configuration === undefined) throw new Error('the log names no voters')
  const { term, index, configuration } = entry
  return { ...configuration, term, index }
}

it('no session expires before its deadline while the voters change, and none is supported afterwards', () => {
  const total = { changes: 0, renewals: 0, expired: 0 }
  for (let seed = 1; seed <= Number(process.env['WALKS'] ?? 400); seed += 1) {
    const walk = new Walk(seed)
    walk.play()
    expect({ seed, violation: walk.violation }).toEqual({ seed, violation: null })
    total.changes += walk.changes
    total.renewals += walk.renewals
    total.expired += walk.expiredAt === null ? 0 : 1
  }
  // Walks in which nothing happens would prove nothing.
  expect(total.changes).toBeGreaterThan(1_000)
  expect(total.renewals).toBeGreaterThan(5_000)
  expect(total.expired).toBeGreaterThan(50)
})
