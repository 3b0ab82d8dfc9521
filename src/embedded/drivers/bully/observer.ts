/** The requests of an observer of a bully cluster, and the state that it reads from the answers. */
import type { ObservedState } from '../../cluster/wire/messages.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { ObserverCore, ObserverEffect, ObserverOptions } from '../logless/engine.ts'
import type { BullyReply, BullyState, SessionRequest } from './messages.ts'

interface Observed {
  readonly states: Map<PeerId, { readonly state: BullyState; readonly at: number }>
  readonly since: number
  /** The newest epoch so far. */
  epoch: number
  /** Identifies the state that was reported last. */
  reported: string
}

type Effects = readonly ObserverEffect<SessionRequest>[]

/**
 * Polls every peer, and is also notified of changes. With a quorum, a majority must answer and the newest epoch wins.
 * Without one, only the first peer to answer is used, because two peers may briefly disagree while a partition heals,
 * and both are right.
 */
export class BullyObserver implements ObserverCore<SessionRequest, BullyReply> {
  readonly beatMs: number
  readonly #options: ObserverOptions
  readonly #hasQuorum: boolean
  readonly #observed = new Map<string, Observed>()
  /** Without a quorum, the peer whose answers are used. If null, the next one to answer is chosen. */
  #peer: PeerId | null = null

  constructor(options: ObserverOptions, hasQuorum: boolean) {
    this.#options = options
    this.#hasQuorum = hasQuorum
    this.beatMs = 2 * options.timing.heartbeatMs
  }

  begin(election: string, now: number): Effects {
    this.#observed.set(election, { states: new Map(), since: now, epoch: 0, reported: '' })
    return [this.#ask({ type: 'watch', election })]
  }

  end(election: string): Effects {
    this.#observed.delete(election)
    return [this.#ask({ type: 'unwatch', election })]
  }

  beat(now: number): Effects {
    return [...this.#observed].flatMap(([election, observed]) => [
      ...this.#judge(election, observed, now),
      this.#ask({ type: 'watch', election }),
    ])
  }

  up(): void {
    this.#peer = null
  }

  forgetAnswers(): void {
    for (const { states } of this.#observed.values()) states.clear()
  }

  received(from: PeerId, reply: BullyReply, now: number): Effects {
    const observed = reply.type === 'state' ? this.#observed.get(reply.election) : undefined
    if (reply.type !== 'state' || observed === undefined) return []
    if (!this.#hasQuorum) {
      this.#peer ??= from
      if (from !== this.#peer) return []
      observed.states.clear()
    }
    observed.states.set(from, { state: reply, at: now })
    return this.#judge(reply.election, observed, now)
  }

  close(): Effects {
    return [...this.#observed.keys()].map((election) => this.#ask({ type: 'unwatch', election }))
  }

  #ask(request: SessionRequest): ObserverEffect<SessionRequest> {
    return { type: 'ask', to: this.#peer, request }
  }

  #judge(election: string, observed: Observed, now: number): Effects {
    const report = (mark: string, state: ObservedState): Effects => {
      if (observed.reported === mark) return []
      observed.reported = mark
      return [{ type: 'observed', election, state }]
    }
    const { voters, timing, tokenBase } = this.#options
    const contactMs = 1.5 * timing.electionTimeoutMs[1]
    const fresh = [...observed.states.values()].filter(({ at }) => now - at <= contactMs)
    const needed = this.#hasQuorum ? majoritySize(voters.length) : 1
    if (fresh.length < needed) {
      const reason = this.#hasQuorum ? 'no majority of peers answers' : 'the peer does not answer'
      return now - observed.since > contactMs ? report('unknown', { is: 'unknown', reason }) : []
    }
    const [newest] = fresh
      .map(({ state }) => state)
      .toSorted((left, right) => right.epoch - left.epoch || right.version - left.version)
    // Restarted peers may have forgotten an epoch that this observer knows.
    if (newest === undefined || (this.#hasQuorum && newest.epoch < observed.epoch)) return []
    const { epoch, version, leader } = newest
    observed.epoch = epoch
    const about = fresh.filter(({ state }) => state.epoch === epoch)
    // The leadership is over if all peers that know this epoch report its end, and no newer one is known to a majority.
    const silent = fresh.filter(({ state }) => state.isOver || state.epoch < epoch).length
    const isOver = about.every(({ state }) => state.isOver) && silent >= needed
    if (leader === null || isOver) return report('vacant', { is: 'vacant' })
    return report(`${epoch}.${version}`, { is: 'led', ...leader, token: tokenBase + BigInt(epoch) })
  }
}
