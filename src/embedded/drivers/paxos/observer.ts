/** The requests of an observer of a Paxos cluster, and the state that it reads from the answers. */
import type { ObservedState } from '../../cluster/wire/messages.ts'
import {
  beatObserver,
  createObserver,
  heardFrom,
  observe,
  unobserve,
  type Observed,
  type Observer,
  type ObserverEffect as ProtocolEffect,
} from '../../protocols/paxos/observer.ts'
import { electionInstance, electionOf } from '../../protocols/paxos/proposer/state.ts'
import type { PaxosReply, PaxosRequest } from '../../protocols/paxos/types.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { ObserverCore, ObserverEffect, ObserverOptions } from '../logless/engine.ts'

type Effects = readonly ObserverEffect<PaxosRequest>[]

export class PaxosObserver implements ObserverCore<PaxosRequest, PaxosReply> {
  readonly beatMs: number
  readonly #tokenBase: bigint
  readonly #observer: Observer

  constructor({ env, voters, timing, tokenBase }: ObserverOptions) {
    this.beatMs = timing.heartbeatMs
    this.#tokenBase = tokenBase
    const contactMs = 1.5 * timing.electionTimeoutMs[1]
    const options = { acceptors: voters, leaseMs: timing.leaseMs, contactMs }
    this.#observer = createObserver(options, env.clock.monotonicMs())
  }

  begin(election: string, now: number): Effects {
    this.#observer.startedAt = now
    return this.#effects(observe(this.#observer, electionInstance(election)))
  }

  end(election: string): Effects {
    return this.#effects(unobserve(this.#observer, electionInstance(election)))
  }

  beat(now: number): Effects {
    return this.#effects(beatObserver(this.#observer, now))
  }

  forgetAnswers(): void {
    for (const view of this.#observer.acceptors.values()) view.heardAt = -Infinity
  }

  received(from: PeerId, reply: PaxosReply, now: number): Effects {
    return this.#effects(heardFrom(this.#observer, from, reply, now))
  }

  close(): Effects {
    return [{ type: 'ask', to: null, request: { type: 'close' } }]
  }

  #effects(effects: readonly ProtocolEffect[]): Effects {
    return effects.map((effect) => {
      if (effect.type === 'send') return { type: 'ask', to: effect.to, request: effect.request }
      const election = electionOf(effect.instance) ?? ''
      return {
        type: 'observed',
        election,
        state: this.#stateOf(effect.state),
        isSplit: 'isSplit' in effect.state,
      }
    })
  }

  #stateOf(state: Observed): ObservedState {
    if (state.is === 'unknown' && state.isSplit)
      return { is: 'unknown', reason: 'the peers that answer disagree: check the links between all peers' }
    if (state.is === 'unknown') return { is: 'unknown', reason: 'no majority of peers answers' }
    if (state.is === 'vacant') return { is: 'vacant' }
    const { id, token, metadata } = state.owner
    return { is: 'led', id, token: this.#tokenBase + BigInt(token), metadata }
  }
}
