/**
 * A process's access to an embedded cluster, for all engines. It owns the process's peer, if there is one, and connects
 * sessions, observers and status requests to that peer or, in a client, to any peer.
 */
import { connectAsClient, type ClientOptions, type PeerRound } from '../../cluster/links/client.ts'
import type { EmbeddedPeer } from '../../cluster/peer/embedded-peer.ts'
import type { MemoField } from '../../cluster/wire/fields.ts'
import type { StatusQuery, StatusResponse } from '../../cluster/wire/memos.ts'
import type { PeerStatus } from '../../cluster/wire/messages.ts'
import type { ConnectGateway } from '../../cluster/wire/gateway-link.ts'
import { stoppedError } from '../../cluster/peer/stopped-error.ts'
import { MandateError } from '../../../errors.ts'
import type { Role } from '../../../seams/connector.ts'
import type { ConnectClient } from '../../../seams/transport.ts'
import type { BackendEnv } from '../../../contract/backend.ts'
import { AddedPeers } from './added-peers.ts'
import {
  askPeers,
  newestVoters,
  stoppedByItself,
  type ClusterView,
  type StatusRequest,
} from './cluster-view.ts'
import { PeerStatusRequests } from './peer-status-requests.ts'
import { reportingSlowLink } from './slow-link.ts'
import { unreachableMessage } from './refusals.ts'
import { commonKind, type Problem } from '../../../errors/kinds.ts'

export type { ClusterView, StatusRequest } from './cluster-view.ts'

/**
 * The timeout once a peer has accepted the connection. It waits for a quorum by its own timing, which may be `calm`.
 */
const CONNECTED_TIMEOUT_MS = 4000

/** A status request to one peer. */
export interface PeerStatusRequest extends StatusRequest {
  readonly memo?: MemoField
}

export interface AccessOptions<ToPeer, FromHolder, ToHolder> {
  /** The peers' addresses by id. A client adds peers that join later to this object. */
  readonly peers: Record<string, string>
  /** The peers to ask for the status and for memos. @default all */
  readonly gateways?: Readonly<Record<string, string>> | undefined
  readonly cluster: string
  readonly timing: { readonly heartbeatMs: number }
  /** The peer in this process, or undefined for a client. */
  readonly self: string | undefined
  readonly connectClient: ConnectClient<FromHolder, ToHolder>
  /** Null for a client. */
  readonly startPeer: (() => Promise<EmbeddedPeer<ToPeer, FromHolder, ToHolder>>) | null
}

export class ClusterAccess<ToPeer, FromHolder, ToHolder extends { readonly type: string }> {
  readonly #options: AccessOptions<ToPeer, FromHolder | StatusQuery, ToHolder>
  readonly #env: BackendEnv
  /** The peers that this process was started with. */
  readonly #listed: Readonly<Record<string, string>>
  readonly #added: AddedPeers
  /** Each `current()` opens a link, which begins with the peer that served the last one. */
  readonly #forReaders: PeerRound = { order: [], position: 0 }
  /** The shared link for requests about memos, by role and peer. */
  readonly #memoRequests = new Map<string, PeerStatusRequests>()
  #peer: EmbeddedPeer<ToPeer, FromHolder | StatusQuery, ToHolder> | null = null

  constructor(options: AccessOptions<ToPeer, FromHolder | StatusQuery, ToHolder>, env: BackendEnv) {
    const connectClient = reportingSlowLink(options.connectClient, options.timing.heartbeatMs, env)
    this.#options = { ...options, connectClient }
    this.#listed = { ...options.peers }
    this.#env = env
    const connect = this.#connectTo(options.peers, 'observer', () => undefined)
    this.#added = new AddedPeers(options.peers, env.clock, connect)
  }

  async start(onPeerUp?: EmbeddedPeer<never, never, never>['onPeerUp']): Promise<void> {
    this.#peer = (await this.#options.startPeer?.()) ?? null
    if (this.#peer !== null) this.#peer.onPeerUp = onPeerUp
  }

  /** Null if this process is a client, or its peer is not running. */
  get peer(): EmbeddedPeer<ToPeer, FromHolder | StatusQuery, ToHolder> | null {
    return this.#peer
  }

  async close(): Promise<void> {
    const peer = this.#peer
    this.#peer = null
    this.#added.close()
    await peer?.close()
  }

  /** `leaseMs` is the connecting session's lease. @throws CLOSED if this process's peer is not running */
  connect(role: Role = 'observer', leaseMs = 0): ConnectGateway<FromHolder | StatusQuery, ToHolder> {
    const peer = this.#peer
    if (peer === null) {
      if (this.#options.self !== undefined)
        throw new MandateError('CLOSED', 'this peer is not running', { what: 'peer' })
      const round = role === 'observer' ? this.#forReaders : undefined
      const connect = this.#connectTo(this.#options.peers, role, undefined, round)
      return (events) =>
        connect({
          up: () => events.up(),
          down: (reason, kind) => events.down(reason, kind),
          gone: (error) => events.gone(error),
          message: (message) => {
            this.#added.heard(message)
            events.message(message)
          },
        })
    }
    if (peer.failure !== undefined) throw stoppedError(peer.failure)
    return (events) => {
      peer.expectLease(leaseMs)
      return peer.connect(events)
    }
  }

  flushEvents(): void {
    this.#peer?.flushEvents()
  }

  expectLease(leaseMs: number): void {
    this.#peer?.expectLease(leaseMs)
  }

  /** Connects to exactly this peer, which may be the one in this process. */
  connectTo(
    peer: string,
    role: Role,
    unreachable?: ClientOptions<FromHolder | StatusQuery, ToHolder>['unreachable'],
  ): ConnectGateway<FromHolder | StatusQuery, ToHolder> {
    if (this.#peer !== null && peer === this.#options.self) return this.connect(role)
    return this.#connectTo({ [peer]: this.#options.peers[peer] ?? '' }, role, unreachable)
  }

  /** Asks every peer for its view, including those that this client learns of meanwhile. */
  async status({ isEnough, ...request }: StatusRequest): Promise<ClusterView> {
    const peers = this.#options.gateways ?? this.#options.peers
    const { length } = Object.keys(peers)
    const enough = Promise.withResolvers<Problem>()
    let isOver = false
    const ask = async (peer: string): Promise<PeerStatus | Problem> => {
      const answer = await Promise.race([this.ask(peer, request), enough.promise])
      if ('reason' in answer) return answer
      isOver ||= isEnough?.(answer.status) === true
      if (isOver) enough.resolve({ kind: 'unavailable', reason: 'another peer has answered' })
      return answer.status
    }
    const view = await askPeers(peers, ask)
    if (!isOver && Object.keys(peers).length > length) return askPeers(peers, ask)
    if (this.#peer === null) this.#added.voters = newestVoters(view) ?? this.#added.voters
    const lastVoters = this.#added.voters
    return view.answers.length > 0 || lastVoters === undefined ? view : { ...view, lastVoters }
  }

  /** Adds a client's newly learned peers. Its own list takes precedence, because its view of the network may differ. */
  #learn(now: Readonly<Record<string, string>>): void {
    const { self, peers } = this.#options
    // A peer learns them from its log.
    if (self === undefined) Object.assign(peers, now, this.#listed)
  }

  /** A connection and its request take about six round trips. */
  get #requestTimeoutMs(): number {
    return Math.max(1500, 8 * this.#options.timing.heartbeatMs)
  }

  /** The answer of one peer, or why there is none. */
  async ask(
    peer: string,
    { signal, election, timeoutMs, memo }: PeerStatusRequest,
  ): Promise<StatusResponse | Problem> {
    const isOwn = this.#peer !== null && peer === this.#options.self
    const failure = isOwn ? this.#peer?.failure : undefined
    if (failure !== undefined) return stoppedByItself(failure)
    const status = isOwn ? this.#peer?.blankStatus : undefined
    if (status !== undefined && 'reason' in status) return status
    if (status !== undefined) return { type: 'status', id: 1, status }
    const mayWaitLonger = timeoutMs === undefined && memo === undefined
    return (memo === undefined ? this.#requestsTo(peer, 'observer') : this.#memoRequestsTo(peer, memo)).ask({
      election: election ?? null,
      memo,
      signal,
      timeoutMs: timeoutMs ?? this.#requestTimeoutMs,
      connectedMs: mayWaitLonger ? Math.max(this.#requestTimeoutMs, CONNECTED_TIMEOUT_MS) : undefined,
    })
  }

  /** Many schedules may be due together, and a handshake for each request would cost them their leases. */
  #memoRequestsTo(peer: string, { newest }: MemoField): PeerStatusRequests {
    const role = newest === undefined ? 'observer' : 'candidate'
    const shared = this.#memoRequests.get(`${role} ${peer}`)
    const requests = shared?.hasCapacity === true ? shared : this.#requestsTo(peer, role)
    this.#memoRequests.set(`${role} ${peer}`, requests)
    return requests
  }

  #requestsTo(peer: string, role: Role): PeerStatusRequests {
    return new PeerStatusRequests(
      (unreachable) =>
        this.connectTo(peer, role, ([tried]) =>
          unreachable(tried ?? { kind: 'unreachable', reason: 'no answer' }),
        ),
      this.#env.clock,
    )
  }

  #connectTo(
    peers: Readonly<Record<string, string>>,
    role: Role,
    unreachable: NonNullable<ClientOptions<FromHolder | StatusQuery, ToHolder>['unreachable']> = (tried) =>
      this.#env.report({
        during: 'connecting to the cluster',
        activity: 'connect',
        error: new MandateError(
          'BACKEND_UNAVAILABLE',
          unreachableMessage(tried),
          { tried },
          { kind: commonKind(tried) },
        ),
      }),
    round?: PeerRound,
  ): ConnectGateway<FromHolder | StatusQuery, ToHolder> {
    const { clock, random } = this.#env
    const { cluster, connectClient: connect } = this.#options
    const moved = (now: Readonly<Record<string, string>>): void => this.#learn(now)
    const voters = (): readonly string[] | undefined => this.#added.voters
    const options = { peers, cluster, role, connect, clock, random, unreachable, moved, round, voters }
    return (events) => connectAsClient(options, events)
  }
}
