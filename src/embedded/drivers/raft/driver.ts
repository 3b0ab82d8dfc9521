/** The driver of the embedded Raft backend. `raft()` runs it on real sockets and disks, and tests on virtual ones. */
import type { ConnectGateway } from '../../cluster/wire/gateway-link.ts'
import type { ErrorReply, HolderMessage, PeerMessage, GatewayMessage } from '../../cluster/wire/messages.ts'
import type { PeerOptions, TuningMode } from '../../cluster/peer/peer-options.ts'
import { startPeer } from '../../cluster/raft/raft-engine.ts'
import type { Timing } from '../../../lease/timing.ts'
import type { Connector } from '../../../seams/connector.ts'
import type { ConnectClient } from '../../../seams/transport.ts'
import { version } from '../../../version.ts'
import type {
  BackendEnv,
  BackendCapabilities,
  Cancellable,
  SessionTicket,
} from '../../../contract/backend.ts'
import { EmbeddedDriver, type ClusterObserver } from '../embedded/embedded-driver.ts'
import { embeddedCapabilities } from '../embedded/embedded-capabilities.ts'
import type { EmbeddedSessionOptions } from '../embedded/session-lifecycle.ts'
import { changeMembers, type MembersAccess } from './change-members.ts'
import { RaftObserver } from './observer.ts'
import type { MembersChange } from './raft-backend.ts'
import { RaftSession } from './session.ts'
import { watchByReleases } from './watch-memo.ts'

/** The driver's network and storage. */
export interface RaftEdges {
  /** The peer in this process; null for a client. */
  readonly peer:
    | (Pick<PeerOptions, 'self' | 'storage' | 'transport' | 'tap' | 'joins' | 'roster' | 'replaced'> &
        Partial<Pick<PeerOptions, 'clock'>>)
    | null
  readonly connectClient: ConnectClient<HolderMessage, GatewayMessage>
  readonly flush?: Connector['flush']
}

export interface RaftDriverOptions {
  readonly peers: Readonly<Record<string, string>>
  readonly cluster: string
  readonly timing: Timing
  /** @default 'fixed' */
  readonly tuning?: TuningMode | undefined
  readonly tokenBase: bigint
  /** The peers that this process was started with. Absent if they never change. */
  readonly listed?: Readonly<Record<string, string>> | undefined
  /** Returns the original peers among the given ones. If absent, the cluster began with `peers`. */
  readonly firstAmong?: ((peers: readonly string[]) => readonly string[] | undefined) | undefined
  readonly logBytesMax: number
  /** The peers to ask for the status and for memos. @default all */
  readonly gateways?: Readonly<Record<string, string>> | undefined
  /**
   * True if the cluster was bootstrapped before the peers started, so a peer without data is a member. @default false
   */
  readonly isBootstrapped?: boolean | undefined
}

export const raftCapabilities = (timing: Timing): BackendCapabilities =>
  embeddedCapabilities(timing, { tokenSource: 'raft log index', order: 'fair' })

export class RaftDriver extends EmbeddedDriver<PeerMessage, HolderMessage, GatewayMessage> {
  readonly capabilities: BackendCapabilities
  readonly #options: RaftDriverOptions
  readonly #isPeer: boolean
  /**
   * Returns the original voters, or undefined if this process's list lacks some. They change if it adopts the id of a
   * running cluster.
   */
  readonly #firstVoters: () => readonly string[] | undefined

  constructor(options: RaftDriverOptions, { peer, connectClient, flush }: RaftEdges, env: BackendEnv) {
    const { clock, random } = env
    const report = env.report.bind(env)
    const listed = Object.keys(options.listed ?? options.peers)
    const { firstAmong = (peers) => peers } = options
    const firstVoters = (): readonly string[] | undefined => firstAmong(listed)
    const bootstrap =
      options.isBootstrapped === true
        ? undefined
        : {
            leaseMs: options.timing.leaseMs,
            bounds: options.timing,
            random,
            get firstPeers() {
              return firstVoters() ?? []
            },
          }
    const start =
      peer && (() => startPeer({ ...options, clock, ...peer, version, random, report, bootstrap }))
    super({ ...options, self: peer?.self, connectClient, flush, startPeer: start }, env)
    this.capabilities = raftCapabilities(options.timing)
    this.#options = options
    this.#isPeer = peer !== null
    this.#firstVoters = firstVoters
    this.memo.watch = watchByReleases((election, on) => this.observe(election, on))
  }

  protected createSession(options: EmbeddedSessionOptions<HolderMessage, GatewayMessage>): RaftSession {
    const { cluster, timing } = this.#options
    const firstVoters = this.#firstVoters
    return new RaftSession({
      ...timing,
      ...options,
      cluster,
      get voters() {
        return firstVoters() ?? null
      },
    })
  }

  protected createObserver(connect: ConnectGateway<HolderMessage, GatewayMessage>): ClusterObserver {
    const timeoutMs = this.#isPeer ? null : 1.5 * this.#options.timing.electionTimeoutMs[1]
    return new RaftObserver({ connect, clock: this.env.clock, timeoutMs })
  }

  /** @throws INVALID_OPTIONS, UNSUPPORTED, FORBIDDEN, CANCELLED */
  changeMembers(change: MembersChange, o: Cancellable): Promise<void> {
    const access: MembersAccess = {
      clock: this.env.clock,
      pauseMs: this.#options.timing.heartbeatMs,
      status: (cancellable) => this.status(cancellable),
      report: (failure) => this.env.report(failure),
      ask: (leader, { add, remove }, cancellable) => {
        const message = { type: 'change-members', id: 1, add, remove } as const
        const answer = (reply: GatewayMessage): ErrorReply | null | undefined =>
          reply.type === 'members-answer' ? reply.error : undefined
        return this.request({ message, answer }, cancellable, 'operator', leader)
      },
    }
    return changeMembers(change, access, o)
  }

  releaseSession({ session }: SessionTicket, o: Cancellable): Promise<'released' | 'gone'> {
    return this.request(
      {
        message: { type: 'close', session },
        answer: (message) => {
          if (message.type !== 'session-ended' || message.session !== session) return undefined
          return message.error.details?.['what'] === 'unknown session' ? 'gone' : 'released'
        },
      },
      o,
    )
  }
}
