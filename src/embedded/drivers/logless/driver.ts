/**
 * The driver of an embedded backend without a log. `paxos()` and `bully()` run it on real sockets and disks, tests on
 * virtual ones.
 */
import type { ConnectGateway } from '../../cluster/wire/gateway-link.ts'
import type { AnswerMessage, RequestMessage, CarriedMessage } from '../../cluster/logless/core.ts'
import { startEnginePeer } from '../../cluster/logless/logless-engine.ts'
import type { EnginePeerOptions } from '../../cluster/logless/peer-options.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Connector } from '../../../seams/connector.ts'
import type { ConnectClient } from '../../../seams/transport.ts'
import { version } from '../../../version.ts'
import type {
  BackendEnv,
  BackendCapabilities,
  Cancellable,
  Guarantee,
  SessionTicket,
} from '../../../contract/backend.ts'
import { EmbeddedDriver, type ClusterObserver } from '../embedded/embedded-driver.ts'
import type { EmbeddedSession, EmbeddedSessionOptions } from '../embedded/session-lifecycle.ts'
import type { Engine, EngineOptions } from './engine.ts'
import { LoglessObserver } from './observer.ts'
import { EngineSession } from './session.ts'

/** The connections and the peer that an engine uses. */
export interface EngineEdges<Request, Reply, Written extends object> {
  /** The peer in this process; null for a client. */
  readonly peer: Pick<
    EnginePeerOptions<Request, Reply, Written>,
    'self' | 'storage' | 'transport' | 'tap'
  > | null
  readonly connectClient: ConnectClient<RequestMessage<Request>, AnswerMessage<Reply>>
  readonly flush?: Connector['flush']
}

export class EngineDriver<
  Request,
  Reply,
  Written extends object,
  G extends Guarantee = 'linearizable',
> extends EmbeddedDriver<CarriedMessage<Request, Reply>, RequestMessage<Request>, AnswerMessage<Reply>, G> {
  readonly capabilities: BackendCapabilities<G>
  readonly #engine: Engine<Request, Reply, Written, G>
  readonly #options: EngineOptions & { readonly self: PeerId | undefined; readonly voters: readonly PeerId[] }

  constructor(
    engine: Engine<Request, Reply, Written, G>,
    options: EngineOptions,
    { edges, env }: { readonly edges: EngineEdges<Request, Reply, Written>; readonly env: BackendEnv },
  ) {
    const { peer, connectClient, flush } = edges
    const { clock, random } = env
    const { messages } = engine
    const { timing: bounds } = options
    // Without a quorum each peer can lead alone, so there is no bootstrap.
    const bootstrap =
      messages.engine === 'bully-classic' ? undefined : { leaseMs: bounds.leaseMs, bounds, random }
    const createCore = engine.createCore.bind(engine, options)
    const report = env.report.bind(env)
    const start =
      peer &&
      (() =>
        startEnginePeer({
          ...messages,
          ...options,
          ...peer,
          createCore,
          version,
          clock,
          report,
          bootstrap,
        }))
    super({ ...options, self: peer?.self, connectClient, flush, startPeer: start }, env)
    this.capabilities = engine.capabilities(options.timing)
    this.#engine = engine
    this.#options = { ...options, self: peer?.self, voters: Object.keys(options.peers) }
  }

  protected createSession(
    options: EmbeddedSessionOptions<RequestMessage<Request>, AnswerMessage<Reply>>,
  ): EmbeddedSession {
    return new EngineSession(this.#engine, { ...this.#options, ...options })
  }

  protected createObserver(
    connect: ConnectGateway<RequestMessage<Request>, AnswerMessage<Reply>>,
  ): ClusterObserver {
    const options = { ...this.#options, env: this.env }
    return new LoglessObserver(options, this.#engine.createObserver(options), connect)
  }

  releaseSession({ session }: SessionTicket, o: Cancellable): Promise<'released' | 'gone'> {
    const { asker, request } = this.#engine.release(session, this.env.random)
    const { length } = this.#options.voters
    const needed = this.#engine.releasedBy?.(length) ?? majoritySize(length)
    const knew = new Map<PeerId, boolean>()
    const answer = (message: { readonly type: string } | AnswerMessage<Reply>) => {
      if (!('replies' in message) || message.session !== asker) return undefined
      for (const reply of message.replies) {
        const known = this.#engine.wasKnown(reply)
        // The request may reach a peer twice. The peer's second answer says that the session is unknown, because the
        // first one released it.
        if (known !== null) knew.set(message.from, known || knew.get(message.from) === true)
      }
      if (knew.size < needed) return undefined
      return [...knew.values()].includes(true) ? 'released' : 'gone'
    }
    return this.request(
      { message: { type: 'ask', session: asker, to: null, requests: [request] }, answer },
      o,
    )
  }
}
