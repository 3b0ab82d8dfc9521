/**
 * Observes elections over one link to a cluster without a log. The engine decides which peers it asks, and what the
 * answers mean.
 */
import type { ConnectGateway, GatewayLink } from '../../cluster/wire/gateway-link.ts'
import type { AnswerMessage, RequestMessage } from '../../cluster/logless/core.ts'
import type { ObservedState } from '../../cluster/wire/messages.ts'
import type { Timer } from '../../../seams/clock.ts'
import type { ObserveEvents } from '../../../contract/backend.ts'
import type { ClusterObserver } from '../embedded/embedded-driver.ts'
import { Observers } from '../embedded/observers.ts'
import type { Observation } from '../../../runtime/session/observations.ts'
import type { ObserverCore, ObserverEffect, ObserverOptions } from './engine.ts'
import { RequestBatcher } from './request-batcher.ts'
import type { FailureKind, Problem } from '../../../errors/kinds.ts'

export class LoglessObserver<Request, Reply> implements ClusterObserver {
  readonly #options: ObserverOptions
  readonly #core: ObserverCore<Request, Reply>
  readonly #link: GatewayLink<RequestMessage<Request>>
  readonly #requests: RequestBatcher<Request>
  readonly #observers: Observers
  #timer: Timer | undefined
  /**
   * False until the link worked once. Until then no request is sent, and silence says nothing about the cluster: the
   * first connection may hang for longer than the silence that would mean "unknown".
   */
  #wasUp = false
  /** The reason why no peer can be reached, after all were tried. */
  #problem: Problem | null = null
  /** The elections whose state is unknown. `split` means that a majority answers, but disagrees. */
  readonly #unknown = new Map<string, 'split' | 'silent'>()
  /** When the current peer was connected, in `clock.monotonicMs()`. */
  #triedSince = -Infinity

  constructor(
    options: ObserverOptions,
    core: ObserverCore<Request, Reply>,
    connect: ConnectGateway<RequestMessage<Request>, AnswerMessage<Reply>>,
  ) {
    this.#options = options
    this.#core = core
    const key = `observer~${options.env.random.id()}`
    this.#requests = new RequestBatcher(key, (message) => this.#link.send(message))
    this.#observers = new Observers({
      began: (election) => this.#begin(election),
      ended: (election) => {
        this.#unknown.delete(election)
        this.#execute(core.end(election))
      },
    })
    this.#link = connect({
      up: () => this.#up(),
      down: (reason, kind) => this.#down(reason, kind),
      gone: (error) => this.#down(error.message),
      message: (message) => {
        if (message.type !== 'answer' || message.session !== key) return
        for (const reply of message.replies) this.#execute(core.received(message.from, reply, this.#now))
      },
    })
  }

  observe(election: string, on: ObserveEvents): Observation {
    return this.#observers.add(election, on)
  }

  close(): void {
    this.#execute(this.#core.close())
    this.#requests.flush()
    this.#observers.clear()
    this.#timer?.cancel()
    this.#link.close()
  }

  get #now(): number {
    return this.#options.env.clock.monotonicMs()
  }

  #up(): void {
    this.#triedSince = this.#now
    if (this.#wasUp) {
      this.#core.up?.()
      return this.#beat()
    }
    this.#wasUp = true
    for (const election of this.#observers.elections) this.#begin(election)
  }

  /** Once the link has worked, the engine notices silence itself. */
  #down(reason: string, kind: FailureKind = 'unavailable'): void {
    if (this.#wasUp) return
    this.#problem = { kind, reason }
    for (const election of this.#observers.elections) this.#begin(election)
  }

  #begin(election: string): void {
    if (this.#wasUp) {
      this.#execute(this.#core.begin(election, this.#now))
      if (this.#timer === undefined) this.#beat()
    } else if (this.#problem !== null) this.#observers.emit(election, { is: 'unknown', ...this.#problem })
  }

  #beat(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    if (this.#observers.elections.length === 0) return
    this.#execute(this.#core.beat(this.#now))
    this.#changePeerIfLost()
    this.#timer = this.#options.env.clock.setTimer(this.#core.beatMs, () => this.#beat())
  }

  #execute(effects: readonly ObserverEffect<Request>[]): void {
    for (const effect of effects) {
      if (effect.type === 'ask') this.#requests.add(effect.to, effect.request)
      else this.#emit(effect.election, effect.state, effect.isSplit)
    }
  }

  #emit(election: string, state: ObservedState, isSplit = false): void {
    if (state.is === 'unknown') this.#unknown.set(election, isSplit ? 'split' : 'silent')
    else {
      this.#unknown.delete(election)
      this.#link.served?.()
    }
    this.#observers.emit(election, state)
  }

  /**
   * Changes peers if states stay unknown, because this peer may be partitioned from a majority that another reaches.
   */
  #changePeerIfLost(): void {
    const hadTime = this.#now - this.#triedSince > 1.5 * this.#options.timing.electionTimeoutMs[1]
    if (!hadTime || this.#unknown.size === 0) return
    // Changing the peer interrupts all elections. A split justifies that only for a client to which all of them are
    // unknown.
    const mayChangeForSplit =
      this.#link.host === null && this.#unknown.size === this.#observers.elections.length
    if (!mayChangeForSplit && ![...this.#unknown.values()].includes('silent')) return
    this.#triedSince = this.#now
    this.#core.forgetAnswers()
    this.#link.change('no majority of peers answers')
  }
}
