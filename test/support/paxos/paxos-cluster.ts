/** Proposers and three acceptors on one clock. A message arrives at once, unless its connection is cut or slow. */
import {
  beat,
  campaign,
  createProposer,
  leave,
  received,
  seek,
  wake,
  type Moment,
  type Proposer,
  type ProposerEffect,
} from '../../../src/embedded/protocols/paxos/proposer/proposer.ts'
import { supportedSince } from '../../../src/embedded/protocols/support/holder.ts'
import { holderValidityMs } from '../../../src/lease/deadline.ts'
import type { Address, PaxosReply, PaxosRequest } from '../../../src/embedded/protocols/paxos/types.ts'
import type { Round } from '../../../src/embedded/protocols/paxos/proposer/state.ts'
import { SeededRandom } from '../raft/seeded-random.ts'
import {
  acceptorNames,
  Acceptors,
  bounds,
  heartbeatMs,
  instance,
  leaseMs,
  type AcceptorName,
} from './acceptors.ts'

interface Session {
  readonly proposer: Proposer<number>
  readonly effects: ProposerEffect[]
  /** Instance → when its timer fires. */
  readonly timers: Map<string, number>
}

export class PaxosCluster extends Acceptors {
  readonly sessions = new Map<string, Session>()
  /** `p>a`: requests of p to a are lost. `a>p`: answers of a to p are lost. `a`: a is unreachable. */
  readonly cuts = new Set<string>()
  /** By acceptor, or by session and acceptor as `p>a`. */
  readonly roundTripMs = new Map<string, number>()
  readonly #chance: SeededRandom
  readonly #agenda: { readonly at: number; readonly act: () => void }[] = []

  constructor(seed = 1) {
    super()
    this.#chance = new SeededRandom(seed)
  }

  /** Adds sessions. The candidate id of `p~2` is `p`. */
  join(...sessions: readonly string[]): void {
    for (const session of sessions) {
      const [id = session] = session.split('~')
      const proposer = createProposer<number>({
        session,
        id,
        leaseMs,
        configuration: { voters: acceptorNames },
        heartbeatMs,
        stepMs: 10,
        unansweredMax: 100,
        quietMs: 2 * leaseMs,
      })
      this.sessions.set(session, { proposer, effects: [], timers: new Map() })
      this.beat(session)
    }
  }

  /** Lets time pass, with all heartbeats and timers. */
  advance(ms: number): void {
    const end = this.now + ms
    while (this.now < end) {
      this.now += 1
      this.#due()
      for (const name of acceptorNames) {
        const { wakeAt } = this.acceptor(name)
        if (wakeAt !== null && wakeAt <= this.now && !this.cuts.has(name))
          this.#deliver(name, this.step(name, { type: 'wake' }))
      }
      for (const [session, { timers }] of this.sessions) {
        for (const [of, at] of [...timers]) {
          if (at > this.now || !timers.delete(of)) continue
          this.run(session, wake(this.proposer(session), of, this.#moment(session)))
        }
        if (this.now % heartbeatMs === 0) this.beat(session)
      }
    }
  }

  /** Pauses the session until the test puts it back into `sessions`. */
  freeze(name: string): Session {
    const session = this.#session(name)
    this.sessions.delete(name)
    return session
  }

  beat(session: string): void {
    this.run(session, beat(this.proposer(session), { instant: this.now, ...this.#moment(session) }))
  }

  campaign(session: string, of: string = instance, exclusivity: 'time' | 'token' = 'time'): void {
    const request = { instance: of, exclusivity, priority: 0, metadata: {} }
    this.run(session, campaign(this.proposer(session), request, this.now))
  }

  leave(session: string, to: string | null = null): void {
    this.run(session, leave(this.proposer(session), instance, to))
  }

  seek(session: string, to: string): void {
    this.run(session, seek(this.proposer(session), instance, to))
  }

  run(session: string, effects: readonly ProposerEffect[]): void {
    const { effects: past, timers } = this.#session(session)
    for (const effect of effects) {
      past.push(effect)
      if (effect.type === 'arm')
        timers.set(effect.instance, this.now + Math.ceil(this.#chance.between(effect.minMs, effect.maxMs)))
      else if (effect.type === 'disarm') timers.delete(effect.instance)
      else if (effect.type === 'send')
        for (const name of effect.to === null ? acceptorNames : [effect.to as AcceptorName])
          this.#after(this.#oneWayMs(session, name), () => this.request(session, name, effect.request))
    }
  }

  /** Delivers a request of the session, perhaps an old one. */
  request(session: string, name: AcceptorName, request: PaxosRequest): void {
    if (this.cuts.has(name) || this.cuts.has(`${session}>${name}`)) return
    const from: Address = { session, via: 'a', host: null }
    this.#deliver(name, this.step(name, { type: 'request', from, request }))
  }

  /** Fires the timer of the instance. */
  fireTimer(session: string): void {
    this.run(session, wake(this.proposer(session), instance, this.#moment(session)))
  }

  /** Delivers an answer of an acceptor. */
  reply(session: string, from: AcceptorName, reply: PaxosReply): void {
    if (this.cuts.has(`${from}>${session}`) || !this.sessions.has(session)) return
    this.run(session, received(this.proposer(session), from, reply, this.#moment(session)))
  }

  proposer(session: string): Proposer<number> {
    return this.#session(session).proposer
  }

  until(condition: () => boolean, what: string, withinMs = 5_000): void {
    for (let ms = 0; ms < withinMs; ms++) {
      if (condition()) return
      this.advance(1)
    }
    throw new Error(`not within ${withinMs} ms: ${what}`)
  }

  roundOf(session: string): Round | null {
    return this.proposer(session).campaigns.get(instance)?.round ?? null
  }

  isHeld(session: string, of: string = instance): boolean {
    return this.proposer(session).campaigns.get(of)?.phase === 'held'
  }

  /** Whether the session ever had such an effect. */
  had(session: string, type: ProposerEffect['type']): boolean {
    return this.#session(session).effects.some((effect) => effect.type === type)
  }

  requests<Type extends PaxosRequest['type']>(
    session: string,
    type: Type,
  ): Extract<PaxosRequest, { type: Type }>[] {
    return this.#session(session).effects.flatMap((effect) =>
      effect.type === 'send' && effect.request.type === type
        ? [effect.request as Extract<PaxosRequest, { type: Type }>]
        : [],
    )
  }

  #deliver(name: AcceptorName, effects: ReturnType<Acceptors['step']>): void {
    for (const effect of effects) {
      if (effect.type !== 'reply') continue
      const { to, reply } = effect
      this.#after(this.#oneWayMs(to.session, name), () => this.reply(to.session, name, reply))
    }
  }

  #oneWayMs(session: string, name: AcceptorName): number {
    return (this.roundTripMs.get(`${session}>${name}`) ?? this.roundTripMs.get(name) ?? 0) / 2
  }

  #moment(session: string): Moment {
    const { now } = this
    const since = supportedSince(this.proposer(session).holder)
    return { now, lapsed: since !== null && now - since >= holderValidityMs(leaseMs, bounds) }
  }

  #after(ms: number, act: () => void): void {
    if (ms === 0) act()
    else this.#agenda.push({ at: this.now + ms, act })
  }

  #due(): void {
    for (;;) {
      const next = this.#agenda.findIndex(({ at }) => at <= this.now)
      if (next < 0) return
      const [one] = this.#agenda.splice(next, 1)
      one?.act()
    }
  }

  #session(session: string): Session {
    return this.sessions.get(session) as Session
  }
}
