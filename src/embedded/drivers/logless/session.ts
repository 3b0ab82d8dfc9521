/** One session of an engine without a log. */
import { mayBeId } from '../../cluster/wire/fields.ts'
import type { AnswerMessage, RequestMessage } from '../../cluster/logless/core.ts'
import { MandateError } from '../../../errors.ts'
import type { Cancellable, Guarantee, Metadata, SessionTicket } from '../../../contract/backend.ts'
import {
  SessionLifecycle,
  type EmbeddedSession,
  type EmbeddedSessionOptions,
} from '../embedded/session-lifecycle.ts'
import type { Claim } from '../../../runtime/session/store-driver.ts'
import { EngineCandidacy } from './candidacy.ts'
import type { Engine, ProtocolOptions, SessionCallbacks, SessionProtocol } from './engine.ts'

export interface EngineSessionOptions<Request, Reply>
  extends ProtocolOptions, EmbeddedSessionOptions<RequestMessage<Request>, AnswerMessage<Reply>> {
  readonly cluster: string
}

export class EngineSession<Request, Reply> implements EmbeddedSession {
  readonly scope: string
  readonly grantedMs: number
  /** Opening is no renewal, because one peer reports it while only a majority's answers support the session. */
  readonly openingRenews = false
  readonly lifecycle: SessionLifecycle<RequestMessage<Request>, AnswerMessage<Reply>>
  readonly #options: EngineSessionOptions<Request, Reply>
  readonly #protocol: SessionProtocol<Reply>
  /** The candidacies by election. */
  readonly #candidacies = new Map<string, EngineCandidacy>()

  constructor(
    engine: Pick<Engine<Request, Reply, never, Guarantee>, 'createSession'>,
    options: EngineSessionOptions<Request, Reply>,
  ) {
    this.#options = options
    this.scope = options.cluster
    this.grantedMs = options.leaseMs
    const protocol = engine.createSession(options, this.#protocolCallbacks())
    this.#protocol = protocol
    this.lifecycle = new SessionLifecycle(options, {
      up: () => protocol.up(),
      down: () => protocol.down(),
      message: (message) => {
        if (message.type !== 'answer') void this.lifecycle.received(message)
        else if (message.session === protocol.key) protocol.heard(message.from, message.replies)
      },
      askToClose: () => protocol.close(),
      stop: () => protocol.stop(),
    })
  }

  ticket(): SessionTicket {
    return { session: this.#protocol.key }
  }

  close(o: { readonly signal: AbortSignal }): Promise<void> {
    return this.lifecycle.close(o)
  }

  acquire(claim: Claim): Promise<bigint> {
    const candidacy = new EngineCandidacy(claim, this.#protocol.candidacy(claim), this.#options.tokenBase)
    this.#candidacies.set(claim.election, candidacy)
    candidacy.protocol.campaign()
    return candidacy.won
  }

  async release(
    { election }: Claim,
    { successor = null }: { readonly successor?: string | null | undefined },
  ): Promise<'released' | 'absent'> {
    const protocol = this.#candidacies.get(election)?.protocol
    protocol?.over()
    if ((await protocol?.leave(successor, undefined)) === false) throw unanswered()
    this.#candidacies.delete(election)
    return 'released'
  }

  async isWaiting({ election }: Claim, candidate: string, { signal }: Cancellable): Promise<boolean> {
    if (!mayBeId(candidate)) return false
    const stands = await this.#candidacies.get(election)?.protocol.stands(candidate, signal)
    if (stands === null) throw unanswered()
    return stands ?? false
  }

  async updateMetadata({ election }: Claim, metadata: Metadata, { signal }: Cancellable): Promise<boolean> {
    const is = await this.#candidacies.get(election)?.protocol.proclaim(metadata, signal)
    if (is === 'unknown') throw unanswered()
    return is === 'done'
  }

  #protocolCallbacks(): SessionCallbacks<Request> {
    const phase = (): SessionCallbacks<Request>['phase'] => this.lifecycle.phase
    return {
      get phase() {
        return phase()
      },
      candidacies: this.#candidacies,
      // A session that was never open leads nothing, so a new cluster need not wait for its lease.
      post: (message) =>
        this.lifecycle.link.send(
          message.type === 'ask' && this.lifecycle.phase === 'opening'
            ? { ...message, isNew: true }
            : message,
        ),
      changePeer: (reason) => this.lifecycle.link.change(reason),
      opened: () => this.lifecycle.hasOpened(),
      renewed: (renewal) => this.#options.on.renewed(renewal),
      fails: (reason, error) => this.lifecycle.fail(error, reason),
      closed: () => this.lifecycle.closed(),
      stop: () => this.lifecycle.stop(),
    }
  }
}

/** No majority answered for a lease. The request may still take effect. */
function unanswered(): MandateError {
  return new MandateError('BACKEND_UNAVAILABLE', 'no majority of the peers answered within the lease', {})
}
