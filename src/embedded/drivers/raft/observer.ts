/** Observes elections of a Raft cluster through a gateway that may change. */
import type { ConnectGateway, GatewayLink } from '../../cluster/wire/gateway-link.ts'
import { blankReason } from '../../cluster/wire/refusals.ts'
import type { GatewayMessage, HolderMessage, ObservedState } from '../../cluster/wire/messages.ts'
import type { Clock, Timer } from '../../../seams/clock.ts'
import type { ObserveEvents } from '../../../contract/backend.ts'
import type { ClusterObserver } from '../embedded/embedded-driver.ts'
import { Observers } from '../embedded/observers.ts'
import type { Observation } from '../../../runtime/session/observations.ts'
import type { FailureKind, Problem } from '../../../errors/kinds.ts'

interface Observed {
  readonly election: string
  /** The highest token so far. A gateway that lags behind the one before may report an older leader. */
  newest: bigint
  isUnknown: boolean
}

export interface RaftObserverOptions {
  readonly connect: ConnectGateway<HolderMessage, GatewayMessage>
  readonly clock: Clock
  /** How long a gateway may take to answer, in ms. Null if the gateway is this process's own peer. */
  readonly timeoutMs: number | null
}

export class RaftObserver implements ClusterObserver {
  readonly #options: RaftObserverOptions
  readonly #link: GatewayLink
  /** By the number under which each election is observed. */
  readonly #observed = new Map<number, Observed>()
  readonly #observers = new Observers({
    began: (election) => this.#begin(election),
    ended: (election) => this.#end(election),
  })
  #lastId = 0
  #isUp = false
  /** Why the state is unknown. Null if it is known, or if the first connection attempt is still in progress. */
  #problem: Problem | null = null
  #timer: Timer | undefined
  #isAnswerAwaited = false
  /** The peers without data that were tried since the last state. */
  readonly #blankPeers = new Set<string>()
  #isSkipping = false

  constructor(options: RaftObserverOptions) {
    this.#options = options
    this.#link = options.connect({
      up: () => this.#up(),
      down: (reason, kind) => this.#down(reason, kind),
      gone: (error) => this.#down(error.message),
      message: (message) => this.#received(message),
    })
    this.#check()
  }

  observe(election: string, on: ObserveEvents): Observation {
    return this.#observers.add(election, on)
  }

  close(): void {
    this.#observers.clear()
    this.#observed.clear()
    this.#timer?.cancel()
    this.#link.close()
  }

  #begin(election: string): void {
    const id = ++this.#lastId
    const observed = { election, newest: -1n, isUnknown: false }
    this.#observed.set(id, observed)
    if (this.#isUp) this.#link.send({ type: 'observe', id, election })
    else this.#emitProblem(observed)
  }

  #end(election: string): void {
    for (const [id, observed] of this.#observed) {
      if (observed.election !== election) continue
      this.#observed.delete(id)
      this.#link.send({ type: 'unobserve', id })
    }
  }

  #up(): void {
    this.#isUp = true
    this.#isAnswerAwaited = false
    this.#problem = null
    for (const [id, { election }] of this.#observed) this.#link.send({ type: 'observe', id, election })
  }

  /** The gateway is lost, or no peer could be reached. */
  #down(reason: string, kind: FailureKind = 'unavailable'): void {
    this.#isUp = false
    if (this.#problem !== null || this.#isSkipping) return
    this.#problem = { kind, reason }
    for (const observed of this.#observed.values()) this.#emitProblem(observed)
  }

  #leave(reason: string): void {
    this.#down(reason)
    this.#link.change(reason)
  }

  /** A peer without data answers only requests for its status. The state is unknown only after the others were tried. */
  #leaveBlank(peer: string): void {
    this.#isSkipping = !this.#blankPeers.has(peer)
    this.#blankPeers.add(peer)
    this.#leave(`${blankReason(peer)} until it is part of a cluster`)
    this.#isSkipping = false
  }

  #emitProblem(observed: Observed): void {
    if (this.#problem !== null) this.#emit(observed, { is: 'unknown', ...this.#problem })
  }

  /** Reports once that the state is unknown, whichever gateway reports it. */
  #emit(observed: Observed, state: ObservedState): void {
    const isUnknown = state.is === 'unknown'
    if (isUnknown && observed.isUnknown) return
    observed.isUnknown = isUnknown
    this.#observers.emit(observed.election, state)
  }

  /**
   * Probes the gateway, whose connection may stay open during a partition because no session sends keepalives on it.
   */
  #check(): void {
    const { clock, timeoutMs } = this.#options
    if (timeoutMs === null) return
    const [observed] = this.#observed.values()
    if (this.#isAnswerAwaited && this.#isUp) this.#leave('the peer does not answer')
    this.#isAnswerAwaited = this.#isUp && observed !== undefined
    if (observed !== undefined) this.#link.send({ type: 'status', id: 0, election: observed.election })
    this.#timer = clock.setTimer(timeoutMs, () => this.#check())
  }

  #received(message: GatewayMessage): void {
    if (message.type === 'status') {
      this.#isAnswerAwaited = false
      const { peer, term } = message.status
      if (term === 0) this.#leaveBlank(peer)
      // The only peer is answering again. There was no other one to change to.
      else if (!this.#isUp) this.#up()
    }
    const observed = message.type === 'observed' ? this.#observed.get(message.id) : undefined
    if (message.type !== 'observed' || observed === undefined) return
    const { state } = message
    this.#blankPeers.clear()
    if (state.is === 'led') {
      if (state.token < observed.newest) return
      observed.newest = state.token
    }
    if (state.is !== 'unknown') this.#link.served?.()
    this.#emit(observed, state)
    // Another gateway may know more.
    if (state.is === 'unknown') this.#link.change(state.reason)
  }
}
