/**
 * A small world for the core alone: virtual time, a lossy wire, disks that forget what was not written,
 * crashes, false and true evidence. One seed decides everything. The real simulator runs the whole peer; this
 * one runs in milliseconds.
 */
import { voteResult, voters as votersOf } from '../../../src/embedded/protocols/quorum/majority.ts'
import type { PeerId } from '../../../src/embedded/protocols/quorum/types.ts'
import { createRaft } from '../../../src/embedded/protocols/raft/state.ts'
import type {
  RaftEffect,
  RaftInput,
  RaftMessage,
  RaftTimer,
} from '../../../src/embedded/protocols/raft/types.ts'
import type { SafetyChecks } from '../../../simulator/core/raft-safety-checks.ts'
import { SeededRandom } from './seeded-random.ts'
import type { Step } from './scenario-cluster.ts'
import { drawMembers, isGone, repaired } from './member-changes.ts'
import { newPeer, type WorldPeer } from './world-peer.ts'

interface Event {
  readonly at: number
  readonly order: number
  readonly run: () => void
}

export interface Faults {
  readonly drop: number
  readonly duplicate: number
  readonly slow: number
}

const healthy: Faults = { drop: 0, duplicate: 0, slow: 0 }

export class RandomWorld {
  readonly random: SeededRandom
  readonly peers: WorldPeer[]
  /** Peers whose disks are lost. */
  readonly #lost: WorldPeer[] = []
  readonly checks: SafetyChecks<string>
  readonly #step: Step
  readonly #cut = new Set<string>()
  readonly #events: Event[] = []
  faults: Faults
  /** Below 1, timers fire early: no promise may depend on them. */
  #patience: number
  now = 0
  #order = 0
  #proposals = 0
  #reads = 0

  constructor(seed: number, checks: SafetyChecks<string>, step: Step) {
    this.random = new SeededRandom(seed)
    this.checks = checks
    this.#step = step
    const { random } = this
    const count = random.pick([3, 4, 5])
    const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
    const voters = ids.slice(0, count)
    this.faults = {
      drop: random.between(0, 0.2),
      duplicate: random.between(0, 0.2),
      slow: random.between(0, 0.2),
    }
    this.#patience = random.pick([1, 1, 0.2, 0.05])
    // The others begin without data, and may join.
    this.peers = ids
      .slice(0, count + random.pick([0, 0, 1, 2]))
      .map((id) => newPeer(id, voters.includes(id) ? voters : []))
    for (const peer of this.peers) this.input(peer, { type: 'start' })
  }

  #at(delayMs: number, run: () => void): void {
    this.#order += 1
    const event: Event = { at: this.now + delayMs, order: this.#order, run }
    let place = this.#events.length
    while (place > 0 && (this.#events[place - 1]?.at ?? 0) > event.at) place -= 1
    this.#events.splice(place, 0, event)
  }

  /** Runs what is due within the next `durationMs`. */
  run(durationMs: number): void {
    const end = this.now + durationMs
    for (;;) {
      const event = this.#events[0]
      if (event === undefined || event.at > end) break
      this.#events.shift()
      this.now = event.at
      event.run()
    }
    this.now = end
  }

  input(peer: WorldPeer, input: RaftInput<string>): void {
    if (!peer.alive) return
    const effects = this.#step(peer.raft, input)
    for (const effect of effects) this.#carryOut(peer, effect)
    this.checks.afterStep(peer, effects, [...this.peers, ...this.#lost])
  }

  #carryOut(peer: WorldPeer, effect: RaftEffect<string>): void {
    if (effect.type === 'persist') this.#write(peer, effect)
    if (effect.type === 'send') {
      const { to, message, after } = effect
      if (after !== undefined && after > peer.durable) peer.gated.push({ after, to, message })
      else this.#send(peer, to, message)
    }
    if (effect.type === 'arm-timer')
      this.#arm(peer, effect.timer, this.random.between(effect.minMs, effect.maxMs))
    if (effect.type === 'cancel-timer') this.#arm(peer, effect.timer, Infinity)
  }

  #arm(peer: WorldPeer, timer: RaftTimer, delayMs: number): void {
    const generation = (peer.timers.get(timer) ?? 0) + 1
    peer.timers.set(timer, generation)
    if (delayMs === Infinity) return
    const { incarnation } = peer
    this.#at(timer === 'election' ? delayMs * this.#patience : delayMs, () => {
      if (peer.incarnation !== incarnation || peer.timers.get(timer) !== generation) return
      this.input(peer, { type: 'timer', timer })
    })
  }

  #write(peer: WorldPeer, effect: Extract<RaftEffect<string>, { type: 'persist' }>): void {
    const { incarnation } = peer
    const slow = this.random.chance(this.faults.slow)
    // Writes finish in order: a later one never before an earlier one.
    const delayMs = slow ? this.random.between(20, 400) : this.random.between(0.1, 2)
    this.#at(delayMs, () => {
      if (peer.incarnation !== incarnation) return
      this.#finishWrites(peer, effect.sequence)
    })
    peer.writes.push(effect)
  }

  #finishWrites(peer: WorldPeer, upTo: number): void {
    const finished = peer.writes.filter((write) => write.sequence <= upTo)
    if (finished.length === 0) return
    peer.writes = peer.writes.filter((write) => write.sequence > upTo)
    for (const { hardState, entries } of finished) {
      if (hardState !== undefined) peer.disk.hardState = hardState
      const first = entries?.[0]
      if (first !== undefined) peer.disk.entries.splice(first.index - 1, Infinity, ...(entries ?? []))
    }
    peer.durable = upTo
    const free = peer.gated.filter(({ after }) => after <= upTo)
    peer.gated = peer.gated.filter(({ after }) => after > upTo)
    for (const { to, message } of free) this.#send(peer, to, message)
    this.input(peer, { type: 'persisted', sequence: upTo })
  }

  #send(peer: WorldPeer, to: PeerId, message: RaftMessage<string>): void {
    this.checks.onSend(peer, to, message)
    const { random, faults } = this
    const copies = random.chance(faults.drop) ? 0 : random.chance(faults.duplicate) ? 2 : 1
    for (let copy = 0; copy < copies; copy += 1) {
      const delayMs = random.chance(faults.slow) ? random.between(50, 800) : random.between(0.5, 8)
      this.#at(delayMs, () => {
        const target = this.#of(to)
        if (target === undefined || this.#cut.has(`${peer.id}->${to}`)) return
        // Its connections ended when the next process of this id was let in.
        if (this.#lost.includes(peer) && this.#of(peer.id)?.isBlank === false) return
        this.input(target, { type: 'message', from: peer.id, disk: peer.storage ?? peer.id, message })
      })
    }
  }

  crash(peer: WorldPeer): void {
    peer.alive = false
    peer.incarnation += 1
    peer.gated = []
    peer.writes = []
    peer.durable = 0
    peer.timers.clear()
    this.checks.onCrash(peer)
    for (const other of this.peers) {
      if (other === peer || this.random.chance(0.3)) continue
      this.#at(this.random.between(1, 20), () => this.input(other, { type: 'evidence', peer: peer.id }))
    }
  }

  #of(id: PeerId): WorldPeer | undefined {
    return this.peers.find((one) => one.id === id)
  }

  /** The peer comes back under its id, with an empty disk. */
  #loseDisk(peer: WorldPeer): void {
    if (peer.isBlank || !this.#canSpare(peer)) return
    if (peer.alive) this.crash(peer)
    this.#lost.push(peer)
    const next = newPeer(peer.id, [], this.#lost.length)
    this.peers.splice(this.peers.indexOf(peer), 1, next)
    this.#letIn(next)
  }

  /** Another disk that the peer had comes back, and the present one is put away. */
  #swapDisk(peer: WorldPeer, other: WorldPeer): void {
    if (peer.isBlank || other.isBlank) return
    if (peer.alive) this.crash(peer)
    this.#lost.splice(this.#lost.indexOf(other), 1, peer)
    this.peers.splice(this.peers.indexOf(peer), 1, other)
    this.restart(other)
  }

  #newestDisk({ id }: WorldPeer): WorldPeer {
    const disks = [...this.peers, ...this.#lost].filter((peer) => peer.id === id)
    return disks.reduce((newest, peer) => (peer.age > newest.age ? peer : newest))
  }

  /** A disk that was replaced never becomes a member again. */
  get #possibleMembers(): readonly WorldPeer[] {
    return this.peers.filter((peer) => this.#newestDisk(peer) === peer)
  }

  /** Called once another peer knows that the lost disk is not a member any more. */
  #letIn(blank: WorldPeer): void {
    const isIn = this.peers.some(({ raft, alive }) => alive && isGone(raft, blank.id))
    if (!isIn) return this.#at(10, () => this.#letIn(blank))
    blank.isBlank = false
    this.restart(blank)
  }

  /** Makes all peers voters again, as a driver does. */
  repair(): void {
    for (const { id, raft } of this.#believers()) {
      const members = repaired(raft, this.#possibleMembers)
      if (members !== undefined) this.input(this.#of(id) as WorldPeer, { type: 'change-members', members })
    }
  }

  restart(peer: WorldPeer): void {
    peer.raft = createRaft(peer.raft.options, peer.disk)
    peer.alive = true
    this.input(peer, { type: 'start' })
  }

  /** One thing that operators, networks or users do. */
  disturb(): void {
    const { random } = this
    const peer = random.pick(this.peers)
    const other = random.pick(this.peers)
    const what = random.next()
    const earlier = this.#lost.find(({ id }) => id === peer.id)
    if (what < 0.05) this.#changeMembers(random.pick(this.#believers()))
    else if (what < 0.08) this.repair()
    else if (what < 0.09) this.#loseDisk(peer)
    else if (what < 0.12 && earlier !== undefined && this.#canSpare(peer)) this.#swapDisk(peer, earlier)
    else if (what < 0.4) this.propose(random.chance(0.5) ? peer : (this.leader() ?? peer))
    else if (what < 0.5) this.read(random.pick(this.#believers()))
    else if (what < 0.58) this.#accuse(random.pick(this.#believers()))
    else if (what < 0.64) this.input(peer, { type: 'evidence', peer: other.id })
    else if (what < 0.68) this.input(peer, { type: 'contact', peer: other.id })
    else if (what < 0.74) this.#transfer(random.pick(this.#believers()))
    else if (what < 0.78) this.#cut.add(`${peer.id}->${other.id}`)
    else if (what < 0.82) this.#separate(new Set(this.peers.filter(() => random.chance(0.5))))
    else if (what < 0.87) this.#cut.clear()
    else if (what < 0.92) {
      if (peer.alive) this.crash(peer)
    } else {
      const dead = this.peers.find((one) => !one.alive && !one.isBlank)
      if (dead !== undefined) this.restart(dead)
    }
  }

  /**
   * A false alarm that all other peers receive. The suspected peer continues, perhaps without contact, while the others
   * elect.
   */
  #accuse(peer: WorldPeer): void {
    if (this.random.chance(0.7)) this.#separate(new Set([peer]))
    for (const other of this.peers) if (other !== peer) this.input(other, { type: 'evidence', peer: peer.id })
  }

  /** Perhaps to two targets, one after the other: then both may stand in one term. */
  #transfer(leader: WorldPeer): void {
    for (const wish of this.random.chance(0.5) ? [1] : [1, 2]) {
      const to = this.random.chance(0.2) ? null : this.random.pick(this.peers).id
      this.input(leader, { type: 'transfer', to: wish === 1 ? to : this.random.pick(this.peers).id })
    }
  }

  #changeMembers(leader: WorldPeer): void {
    const members = drawMembers(leader.raft, this.#possibleMembers, this.random)
    this.input(leader, { type: 'change-members', members })
  }

  /** The two sides do not receive each other's messages. */
  #separate(side: ReadonlySet<WorldPeer>): void {
    for (const from of this.peers) {
      for (const to of this.peers) if (side.has(from) !== side.has(to)) this.#cut.add(`${from.id}->${to.id}`)
    }
  }

  /** All peers that may act as leaders, or all peers if there is none. */
  #believers(): readonly WorldPeer[] {
    const believers = this.peers.filter((peer) => peer.alive && peer.raft.role.name === 'leader')
    return believers.length === 0 ? this.peers : believers
  }

  propose(peer: WorldPeer): void {
    this.#proposals += 1
    this.input(peer, { type: 'propose', data: [`p${this.#proposals}`] })
  }

  read(peer: WorldPeer): void {
    this.#reads += 1
    this.checks.onRead(this.#reads)
    this.input(peer, { type: 'read', id: this.#reads })
  }

  /** The peer that acts as leader of the newest term. */
  leader(): WorldPeer | undefined {
    return this.peers
      .filter((peer) => peer.alive && peer.raft.role.name === 'leader')
      .toSorted((left, right) => right.raft.term - left.raft.term)[0]
  }

  /** No more faults; a minority may stay dead, as it does in life. */
  heal(): void {
    this.faults = healthy
    this.#patience = 1
    this.#cut.clear()
    for (const peer of [...this.peers]) {
      const newest = this.#newestDisk(peer)
      if (newest !== peer) this.#swapDisk(peer, newest)
    }
    const mayStayDead = this.random.chance(0.5)
    for (const peer of this.peers)
      if (!peer.alive && !peer.isBlank && !(mayStayDead && this.#canSpare(peer))) this.restart(peer)
    // The driver reports contact with every peer it reaches again.
    for (const peer of this.peers) {
      for (const other of this.peers)
        if (other !== peer && other.alive) this.input(peer, { type: 'contact', peer: other.id })
    }
  }

  /** Whichever members come to be in force, they have a majority without `dead`. */
  #canSpare(dead: WorldPeer): boolean {
    const every = this.peers.flatMap(({ raft }) => raft.log.members)
    return every.every((members) => {
      const isThere = (peer: WorldPeer): boolean =>
        peer !== dead && peer.alive && peer.storage === members.disks?.[peer.id]
      const alive = new Map(this.peers.map((peer) => [peer.id, isThere(peer)]))
      return votersOf(members).length === 0 || voteResult(members, alive) === 'won'
    })
  }
}
