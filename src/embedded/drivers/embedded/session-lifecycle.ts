/** How a session of an embedded cluster opens and ends, the same for every engine. */
import type { ConnectGateway, GatewayLink } from '../../cluster/wire/gateway-link.ts'
import type { HandoverFromPeer, HandoverToPeer } from '../../cluster/wire/handover-router.ts'
import type { StatusResponse } from '../../cluster/wire/memos.ts'
import type { ErrorReply } from '../../cluster/wire/messages.ts'
import type { MandateError } from '../../../errors.ts'
import type { BackendEnv, Cancellable, LossReason } from '../../../contract/backend.ts'
import type { SessionDriver, SessionEvents } from '../../../runtime/session/store-driver.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'
import { sessionClosed } from './refusals.ts'
import { toError } from '../../cluster/wire/error-reply.ts'

export interface EmbeddedSessionOptions<FromHolder, ToHolder> {
  readonly env: BackendEnv
  readonly candidateId: string
  readonly leaseMs: number
  readonly connect: ConnectGateway<FromHolder | HandoverToPeer, ToHolder>
  readonly on: SessionEvents
}

/** A session, which may still be opening. */
export interface EmbeddedSession extends SessionDriver {
  readonly lifecycle: Pick<SessionLifecycle<never, never>, 'opened' | 'ended' | 'end'>
}

export type SessionPhase = 'opening' | 'open' | 'closing' | 'over'

export interface SessionDeps<ToHolder> {
  /** Called when a gateway connects or reconnects, unless the session is closing. */
  up(): void
  down?(): void
  message(message: ToHolder): void
  beat?(): void
  /** Asks the cluster to end the session. */
  askToClose(): void
  /** Cancels timers and pending requests. No event follows. */
  stop(): void
}

/** The messages of a gateway that all engines share. */
type CommonMessage =
  | HandoverFromPeer
  | StatusResponse
  | { readonly type: 'error'; readonly error: ErrorReply }

export class SessionLifecycle<FromHolder, ToHolder> {
  readonly link: GatewayLink<FromHolder | HandoverToPeer>
  /** Resolves when the session is over. */
  readonly ended: Promise<void>
  readonly #options: EmbeddedSessionOptions<FromHolder, ToHolder>
  readonly #deps: SessionDeps<ToHolder>
  readonly #opening = Promise.withResolvers<void>()
  readonly #ending = Promise.withResolvers<void>()
  #phase: SessionPhase = 'opening'
  #isUp = false

  constructor(options: EmbeddedSessionOptions<FromHolder, ToHolder>, deps: SessionDeps<ToHolder>) {
    this.#options = options
    this.#deps = deps
    this.ended = this.#ending.promise
    // A refusal is also reported as the end of the session, so this promise may have no listener.
    this.#opening.promise.catch(() => undefined)
    const { beat } = deps
    this.link = options.connect({
      up: () => {
        this.#isUp = true
        if (this.isLive) deps.up()
        else deps.askToClose()
      },
      down: () => {
        this.#isUp = false
        deps.down?.()
      },
      message: deps.message.bind(deps),
      ...(beat === undefined ? {} : { beat: beat.bind(deps) }),
      gone: (error) => {
        // The peer of this process does not serve anybody yet.
        if (this.#phase === 'opening' && error.code === 'BACKEND_UNAVAILABLE') return
        this.end(error, 'session-lost')
      },
    })
  }

  get phase(): SessionPhase {
    return this.#phase
  }

  get isOpen(): boolean {
    return this.#phase === 'open'
  }

  /** Whether the session is neither closing nor over. */
  get isLive(): boolean {
    return this.#phase === 'opening' || this.isOpen
  }

  /** Resolves once the cluster has opened the session. @throws DUPLICATE_ID, LIMIT_EXCEEDED, CANCELLED, CLOSED */
  opened({ signal }: Cancellable): Promise<void> {
    return settledOrAborted(this.#opening.promise, signal)
  }

  hasOpened(): void {
    if (this.#phase === 'opening') this.#phase = 'open'
    this.#opening.resolve()
  }

  /** The cluster knows that the session is closed. */
  closed(): void {
    if (!this.isLive) this.#ending.resolve()
  }

  /** The session has ended at the cluster, or was refused. `election/` opens the next one, under another key. */
  end(error: MandateError, reason?: LossReason): void {
    if (!this.isLive) return this.closed()
    this.fail(error, reason)
    this.stop()
  }

  /** Like `end`, for a session that the cluster may still have. The leader stops before the cluster is notified. */
  giveUp(error: MandateError): void {
    if (!this.isLive) return
    this.fail(error, 'session-lost')
    this.#deps.askToClose()
    this.stop()
  }

  /** Reports that the session can no longer hold anything. The caller must call `stop` next. */
  fail(error: Error, reason: LossReason | undefined): void {
    this.#phase = 'closing'
    this.#opening.reject(error)
    this.#options.on.ended(reason, error)
  }

  async close({ signal }: Cancellable): Promise<void> {
    if (this.isLive) {
      this.#phase = 'closing'
      this.#opening.reject(sessionClosed())
      this.#deps.askToClose()
      await settledOrAborted(this.ended, signal).catch(() => undefined)
    }
    this.stop()
  }

  /** Called when no majority answers through this gateway. Returns false if there is no gateway to leave. */
  changeGateway(): boolean {
    const wasUp = this.#isUp
    if (wasUp) this.link.change('no majority of the peers answers through this one')
    return wasUp
  }

  async received(message: CommonMessage): Promise<void> {
    const { env, on } = this.#options
    if (message.type === 'error')
      env.report({ during: 'a request to the cluster', error: toError(message.error) })
    if (message.type !== 'holder-asked') return
    const { by, id, request } = message
    const answer = await on.handoverRequested(request)
    // Without an answer the operator repeats the request, which may be meant for another session.
    if (answer !== undefined) this.link.send({ type: 'holder-answers', by, id, answer })
  }

  stop(): void {
    if (this.#phase === 'over') return
    this.#phase = 'over'
    this.#deps.stop()
    this.link.close()
    this.#ending.resolve()
  }
}
