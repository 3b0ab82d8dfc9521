/**
 * Accepts connections, reads their hello, and passes them on as connections of peers or clients. A connection is
 * pending until its hello arrives. Pending connections are closed after eight seconds, and can never crowd out peers.
 */
import type { Clock } from '../../../seams/clock.ts'
import type { Connection, ConnectionEvents, Connector, Listening, Role } from '../../../seams/connector.ts'
import type { ErrorReply } from '../wire/messages.ts'
import { maxHandshakeBytes } from '../tcp/frame.ts'
import { forbidden, mayActAs } from './identity.ts'
import type { AdvertisedReplica } from '../wire/discovery-messages.ts'
import { answerOf, readHello, rejectOf, type PeerHello, type DiscoveryRequest } from './handshake.ts'
import { setHandshakeTimer, HELLO_TIMEOUT_MS } from './handshake-timeout.ts'
import type { Listener as Greeter, Rival } from '../wire/refusals.ts'

/** Above this number, the connection that has waited longest for its hello is closed. */
const MAX_PENDING_CONNECTIONS = 256

const isOrder = (request: DiscoveryRequest | undefined): boolean =>
  request?.recover === true || request?.bootstrap === true

export type DiscoveryHandler = (
  request: DiscoveryRequest,
  identity: Connection['identity'],
) => AdvertisedReplica

export interface ListenerEvents {
  /** Welcomes the connection and takes it with `handOver`, or returns the reason for refusing it. */
  peer(hello: PeerHello, connection: Connection): ErrorReply | undefined
  client(connection: Connection, role: Role): ErrorReply | undefined
  /**
   * Answers discovery requests. If absent, the requesting replica is served as a client, from which it learns that this
   * peer has a fixed list.
   */
  readonly onDiscoveryRequest?: DiscoveryHandler | undefined
  /** Called when an operator declares that the missing peers of a fixed list will never return. */
  recover?(): void
  /** A peer of another cluster has dialled this one. */
  rival?(rival: Rival): void
  /** A connection ended before its handshake: wrong bytes, silence or a wrong address. */
  turnedAway(remote: string, error: ErrorReply): void
  failed(error: unknown): void
}

export interface ListenerOptions {
  readonly listen: string
  readonly connector: Connector
  readonly greeter: Greeter
  readonly clock: Clock
  readonly events: ListenerEvents
}

export class PeerListener {
  readonly #options: ListenerOptions
  /** The connections that have not sent a hello yet, each with a function that stops tracking it. */
  readonly #pendingConnections = new Map<Connection, () => void>()
  #listening: Listening | undefined
  #closed = false

  constructor(options: ListenerOptions) {
    this.#options = options
  }

  /** The address in use. */
  get address(): string {
    return this.#listening?.address ?? this.#options.listen
  }

  /** @throws INSECURE_LISTENER, ADDRESS_IN_USE, INVALID_OPTIONS */
  async start(): Promise<void> {
    const { listen, connector, events } = this.#options
    this.#listening = await connector.listen(listen, {
      accepted: (connection) => this.#accept(connection),
      refused: (remote, reason) =>
        events.turnedAway(remote, { code: 'UNAUTHORIZED', message: reason, details: { reason } }),
      failed: (error) => events.failed(error),
    })
    if (this.#closed) await this.#listening.close()
  }

  /** Refuses new connections at once. Resolves when every accepted connection has ended. */
  async close(): Promise<void> {
    this.#closed = true
    const closed = this.#listening?.close()
    for (const pending of this.#pendingConnections.keys()) this.#dismiss(pending)
    await closed
  }

  #accept(connection: Connection): void {
    // A TLS handshake can end after `close()`, which would then wait for this connection.
    if (this.#closed) return connection.destroy()
    const { clock, greeter, events } = this.#options
    this.#makeRoom()
    let error: ErrorReply | undefined
    const pending: ConnectionEvents = {
      frame: (frame) => {
        // Decode first, so that an invalid hello closes the connection while it still counts as pending.
        const greeting = readHello(frame, greeter)
        leave()
        const { identity } = connection
        if (typeof identity === 'string') error = { code: 'UNAUTHORIZED', message: identity }
        else if (greeting.is === 'refused') {
          error = greeting.error
          if (greeting.rival !== undefined && mayActAs(identity, 'peer')) events.rival?.(greeting.rival)
        } else if (greeting.is === 'client' && isOrder(greeting.question) && !mayActAs(identity, 'operator'))
          error = forbidden('operator')
        else if (
          greeting.is === 'client' &&
          greeting.question !== undefined &&
          events.onDiscoveryRequest !== undefined
        ) {
          connection.send(answerOf(events.onDiscoveryRequest(greeting.question, identity)))
          return connection.end()
        } else if (greeting.is === 'client') {
          if (greeting.question?.recover === true) events.recover?.()
          error = events.client(connection, greeting.role)
        } else error = events.peer(greeting.hello, connection)
        if (error === undefined) return
        events.turnedAway(connection.remote, error)
        connection.send(rejectOf(error))
        connection.end()
      },
      closed: (reason, garbage) => {
        leave()
        if (garbage) events.turnedAway(connection.remote, { code: 'PROTOCOL_ERROR', message: reason })
      },
    }
    connection.handOver(pending, maxHandshakeBytes)
    const timer = setHandshakeTimer(clock, HELLO_TIMEOUT_MS, () => {
      leave()
      connection.destroy()
      events.turnedAway(connection.remote, {
        code: 'TIMEOUT',
        message: `no hello within ${HELLO_TIMEOUT_MS} ms`,
      })
    })
    const leave = (): void => {
      timer.cancel()
      this.#pendingConnections.delete(connection)
    }
    this.#pendingConnections.set(connection, leave)
  }

  #makeRoom(): void {
    if (this.#pendingConnections.size < MAX_PENDING_CONNECTIONS) return
    const [oldest] = this.#pendingConnections.keys()
    if (oldest !== undefined) this.#dismiss(oldest)
  }

  #dismiss(pending: Connection): void {
    this.#pendingConnections.get(pending)?.()
    pending.destroy()
  }
}
