/** Peers of a bully with a quorum. */
import { holderValidityMs } from '../../../src/lease/deadline.ts'
import {
  acknowledged,
  createHolder,
  sent,
  supportedSince,
  type Holder,
} from '../../../src/embedded/protocols/support/holder.ts'
import { createBully } from '../../../src/embedded/protocols/bully/create.ts'
import type { Bully } from '../../../src/embedded/protocols/bully/state.ts'
import { step } from '../../../src/embedded/protocols/bully/step.ts'
import type {
  BullyEffect,
  BullyInput,
  BullyMessage,
  BullyRecord,
  Exclusivity,
  Leadership,
  SessionFacts,
  SessionNotification,
} from '../../../src/embedded/protocols/bully/types.ts'
import { BullyWorld, type WorldOptions, type WorldPeer } from './bully-world.ts'

export interface SmallWorldOptions extends WorldOptions {
  /** @default 'time' */
  readonly exclusivity?: Exclusivity
}

interface Quorum {
  readonly core: Bully
  readonly input: BullyInput
  readonly message: BullyMessage
  readonly record: BullyRecord
  readonly notification: SessionNotification
}

interface Peer extends WorldPeer<Quorum> {
  facts: SessionFacts
  holder: Holder<number> | null
  readonly observed: { readonly election: string; readonly led: Leadership | null }[]
}

const bounds = { maxClockDrift: 0.001, tickMs: 1 }

export class SmallWorld extends BullyWorld<Quorum, Peer> {
  /** Won epochs in the order of their wins. */
  readonly wins: { readonly election: string; readonly epoch: number }[] = []
  readonly #exclusivity: Exclusivity

  constructor(options: SmallWorldOptions) {
    super(options)
    this.#exclusivity = options.exclusivity ?? 'time'
    this.addPeers(() => ({ facts: this.#factsOf('', 0), holder: null, observed: [] }))
    for (const id of this.ids) this.start(id)
  }

  #factsOf(id: string, incarnation: number): SessionFacts {
    const host = { peer: id, incarnation }
    return { session: `${id}.${incarnation}`, epoch: 1, id, leaseMs: this.leaseMs, host }
  }

  start(id: string): void {
    const peer = this.peer(id)
    peer.run += 1
    peer.holder = null
    const timing = { heartbeatMs: this.heartbeatMs, rankStepMs: 10, bounds, startedAt: this.now }
    const core = createBully({ self: id, incarnation: peer.run, voters: this.ids, ...timing }, peer.disk)
    this.begin(peer, core, () => this.#beat(peer))
    this.open(id, this.#factsOf(id, peer.run))
  }

  open(id: string, facts: SessionFacts): void {
    const peer = this.peer(id)
    peer.facts = facts
    peer.session = facts.session
    this.feed(id, { type: 'open', of: facts })
  }

  campaign(id: string, election: string, priority = 0): void {
    const { facts: of } = this.peer(id)
    const stand = { of, priority, exclusivity: this.#exclusivity, metadata: {} }
    this.feed(id, { type: 'campaign', election, stand })
  }

  leave(id: string, election: string, heir?: string): void {
    const { leads, session } = this.peer(id)
    leads.delete(election)
    this.feed(id, { type: 'leave', election, session, ...(heir === undefined ? {} : { heir }) })
  }

  isValid(id: string, election: string): boolean {
    const { holder, leads } = this.peer(id)
    const since = holder === null ? null : supportedSince(holder)
    return leads.has(election) && since !== null && this.now - since < holderValidityMs(this.leaseMs, bounds)
  }

  leaders(election: string): string[] {
    return this.ids.filter((id) => this.isValid(id, election))
  }

  /** Also checks that at most one peer leads at every instant in time mode. */
  override run(ms: number, done: () => boolean = () => false): boolean {
    return super.run(ms, () => {
      if (this.#exclusivity === 'time') this.#checkExclusive()
      return done()
    })
  }

  #checkExclusive(): void {
    for (const election of new Set(this.wins.map((win) => win.election))) {
      const leaders = this.leaders(election)
      if (leaders.length > 1) throw new Error(`${leaders.join(' and ')} both lead ${election} at ${this.now}`)
    }
  }

  protected override step(core: Bully, input: BullyInput): BullyEffect[] {
    return step(core, input, this.now)
  }

  protected override typeOf({ type }: BullyMessage): string {
    return type
  }

  protected override told(peer: Peer, news: SessionNotification): void {
    if (news.type === 'support') {
      if (news.reply.type === 'keepalive-ack' && peer.holder !== null) acknowledged(peer.holder, news.reply)
      return
    }
    peer.notification.push(news)
    if (news.type === 'opened')
      peer.holder ??= createHolder({ configuration: { voters: this.ids }, epoch: 1 })
    if (news.type === 'superseded') peer.leads.delete(news.election)
    if (news.type !== 'granted') return
    peer.leads.set(news.election, news.epoch)
    this.wins.push(news)
  }

  protected override observed(peer: Peer, effect: Extract<BullyEffect, { type: 'observed' }>): void {
    peer.observed.push(effect)
  }

  #beat({ id, holder, leads, session }: Peer): void {
    if (holder === null) return
    // A leadership ends with its deadline.
    for (const election of [...leads.keys()]) {
      if (this.isValid(id, election) || supportedSince(holder) === null) continue
      this.leave(id, election)
      this.campaign(id, election)
    }
    const sequence = holder.lastSequence + 1
    sent(holder, sequence, this.now)
    this.feed(id, { type: 'keepalive', keepalive: { type: 'keepalive', session, epoch: 1, sequence } })
  }

  /** The number of messages without keepalives. */
  electionMessages(): number {
    let all = 0
    for (const [type, count] of this.counts) if (!type.startsWith('keepalive')) all += count
    return all
  }
}
