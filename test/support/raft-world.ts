import { RaftObserver } from '../../src/embedded/drivers/raft/observer.ts'
import { RaftSession } from '../../src/embedded/drivers/raft/session.ts'
import type { ManagedSession } from '../../src/runtime/session/managed-session.ts'
import type { StoreDriver } from '../../src/runtime/session/store-driver.ts'
import type { Cancellable, CandidacyRequest, LossReason, Renewal } from '../../src/contract/backend.ts'
import { connectAsClient } from '../../src/embedded/cluster/links/client.ts'
import { startPeer } from '../../src/embedded/cluster/raft/raft-engine.ts'
import type { TuningMode } from '../../src/embedded/cluster/peer/peer-options.ts'
import type { HolderMessage, PeerMessage, GatewayMessage } from '../../src/embedded/cluster/wire/messages.ts'
import type { ConnectGateway } from '../../src/embedded/cluster/wire/gateway-link.ts'
import { PeerWorld, type PeerWorldOptions } from './peer-world.ts'
import { sessionOver } from './driver-session.ts'

export interface RaftWorldOptions extends PeerWorldOptions {
  readonly tuning?: TuningMode
  /** Instead of `tuning`, for each peer. */
  readonly tuningOf?: (peer: string) => TuningMode
  readonly logBytesMax?: number
}

/** Usable at once. `opened` resolves when the log has it. */
export type WorldSession = ManagedSession &
  Required<Pick<ManagedSession, 'ticket' | 'onRenewed'>> & { opened(o: Cancellable): Promise<void> }

export class RaftWorld extends PeerWorld<PeerMessage, HolderMessage, GatewayMessage> {
  /** A session in the process of the peer `via`. Undefined: of a client. */
  session(
    candidateId: string,
    via: string | undefined,
    leaseMs = this.timing.leaseMs,
    heartbeatMs = this.timing.heartbeatMs,
  ): WorldSession {
    const { timing, random, report, addresses } = this
    const clock = this.clockOf(via ?? candidateId)
    const env = { clock, random, report }
    const peer = via === undefined ? undefined : this.peers.get(via)
    const client = { peers: addresses, cluster: 'memory', connect: this.network.connectClient, clock, random }
    const connect: ConnectGateway<HolderMessage, GatewayMessage> = (events) =>
      peer === undefined ? connectAsClient(client, events) : peer.connect(events)
    const options = {
      ...timing,
      env,
      cluster: 'memory',
      voters: Object.keys(addresses),
      candidateId,
      leaseMs,
      heartbeatMs,
    }
    // As in the backend, observers outlive the session.
    let observing: RaftObserver | undefined
    const store: Pick<StoreDriver, 'observe'> = {
      observe: (election, on) => {
        observing ??= new RaftObserver({ connect, clock, timeoutMs: null })
        return observing.observe(election, on)
      },
    }
    const { session, driver } = sessionOver(
      { store, env, timing },
      (on) => new RaftSession({ ...options, connect, on }),
    )
    return Object.assign(session, { opened: (o: Cancellable) => driver.lifecycle.opened(o) }) as WorldSession
  }
}

export function raftWorld(options: RaftWorldOptions = {}): RaftWorld {
  const { tuningOf, tuning, logBytesMax = 256 * 1024 * 1024 } = options
  return new RaftWorld(options, (peer) =>
    startPeer({ ...peer, tokenBase: 0n, tuning: tuningOf?.(peer.self) ?? tuning, logBytesMax }),
  )
}

/** A candidacy with the events that it got. */
export interface Recorded {
  readonly candidacy: ReturnType<ManagedSession['enter']>
  readonly events: string[]
  token: bigint | null
  renewal: Renewal | null
  ended: LossReason | null
  cause: unknown
}

export function campaign(
  session: ManagedSession,
  election: string,
  o: Partial<CandidacyRequest> = {},
): Recorded {
  const recorded = { events: [] as string[], token: null, renewal: null, ended: null, cause: undefined }
  const state = recorded as Omit<Recorded, 'candidacy'>
  const candidacy = session.enter(
    { election, exclusivity: 'time', priority: 0, metadata: {}, ...o },
    {
      waiting: () => state.events.push('waiting'),
      won: ({ token, renewal }) => {
        state.events.push('won')
        Object.assign(state, { token, renewal })
      },
      renewed: (renewal) => void (state.renewal = renewal),
      ended: ({ reason, cause }) => {
        state.events.push(`ended ${reason}`)
        Object.assign(state, { ended: reason, cause, token: null })
      },
    },
  )
  return Object.assign(state, { candidacy })
}
