/** One connection to a database. It is opened when it is first needed, and reopened if it is lost. */
import type { Clock } from '../../seams/clock.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { NoAnswer, answerWithin } from '../../waiting/within.ts'
import type { Notifier } from './notifier.ts'

export interface OpenOptions {
  readonly signal: AbortSignal
  readonly lost: () => void
}

export interface LinkOptions<Open> {
  readonly clock: Clock
  /** The notifications that arrive over this connection. */
  readonly notifier?: Notifier
  readonly connectMs: number
  /** A likely reason, other than the network, why no connection can be opened. */
  readonly hint?: string | undefined
  /** Must settle soon after `signal` aborts, without leaving a socket open. `lost` may be called more than once. */
  open(o: OpenOptions): Promise<Open>
}

export const POOL_HINT = 'perhaps all connections of the pool are in use, or dead after a failover'

/** How long `close` waits for a connection, because a server may be unresponsive and a pool may never provide one. */
const CLOSE_MS = 1000

const CLOSED = 'the backend was closed'

/**
 * Destroys the socket of a `pg` or `mysql2` connection that has begun to close. Both wait for the server to close its
 * side, so an unresponsive server would keep this process alive.
 */
export function destroySoon(client: object): void {
  const { connection } = client as { readonly connection?: { readonly stream?: { destroy?(): void } } }
  setTimeout(() => connection?.stream?.destroy?.(), CLOSE_MS / 2).unref()
}

export class Link<Open extends { close(): Promise<void> }> {
  /** The connection while it is open. */
  current: Open | undefined
  readonly #options: LinkOptions<Open>
  #connection: Promise<Open> | undefined
  #attempt = new AbortController()
  #isClosed = false
  /** Abandoned connections whose sockets are still open. */
  readonly #closing = new Set<Promise<unknown>>()

  constructor(options: LinkOptions<Open>) {
    this.#options = options
  }

  /** Abandons the connection if `signal` aborts before there is an answer, or if `send` calls `abandon`. */
  async run<T>(signal: AbortSignal, send: (open: Open, abandon: () => void) => Promise<T>): Promise<T> {
    // A request can outlive `close`. If it reconnected, that connection would keep the process alive.
    if (this.#isClosed) throw new Error(CLOSED)
    signal.throwIfAborted()
    const { clock } = this.#options
    const askedMs = clock.monotonicMs()
    const connection = (this.#connection ??= this.#connect())
    const open = await connection
    signal.throwIfAborted()
    const sentMs = clock.monotonicMs()
    const aborted = (): void => {
      // Keep the connection if opening it took most of the time, because a new one would time out in the same way.
      const wasOpening = signal.reason instanceof NoAnswer && sentMs - askedMs > clock.monotonicMs() - sentMs
      if (!wasOpening) this.#drop(connection)
    }
    signal.addEventListener('abort', aborted, { once: true })
    try {
      return await send(open, () => this.#drop(connection))
    } finally {
      signal.removeEventListener('abort', aborted)
    }
  }

  async close(): Promise<void> {
    const connection = this.#connection
    this.#isClosed = true
    this.#connection = undefined
    this.current = undefined
    this.#attempt.abort(new Error(CLOSED))
    // Waits until `#connect` has added an aborted attempt to `#closing`.
    await connection?.catch(() => undefined)
    if (connection !== undefined) this.#end(connection)
    await answerWithin(Promise.all(this.#closing), undefined, { clock: this.#options.clock, ms: CLOSE_MS })
  }

  #connect(): Promise<Open> {
    const { clock, notifier, connectMs, hint, open } = this.#options
    const attempt = (this.#attempt = new AbortController())
    const timer = clock.setTimer(connectMs, () =>
      attempt.abort(
        new Error(
          `no connection within ${connectMs} ms${hint === undefined ? '' : `: ${hint}`}; check the address, the firewall and TLS. A distant server needs a longer lease`,
        ),
      ),
    )
    const lost = (): void => {
      const wasListening = this.#connection === connecting && notifier?.isReceiving === true
      this.#drop(connecting)
      // Readers that rely on notifications would now sleep for a lease, so wake them. Their next read opens a new
      // connection.
      if (wasListening) notifier.wake()
    }
    const opening = open({ signal: attempt.signal, lost })
    const connecting = settledOrAborted(opening, attempt.signal)
      .catch((error: unknown) => {
        // Throw the abort's reason, because CANCELLED would mean that the caller gave up.
        throw attempt.signal.aborted ? attempt.signal.reason : error
      })
      .finally(() => timer.cancel())
    // A connection that opens too late is closed.
    connecting.catch(() => this.#end(opening))
    connecting.then(
      (opened) => {
        if (this.#connection === connecting) this.current = opened
        // Any notifications that were sent before this connection opened have been missed.
        notifier?.received()
      },
      () => this.#drop(connecting),
    )
    return connecting
  }

  #drop(connection: Promise<Open>): void {
    if (this.#connection !== connection) return
    const { notifier } = this.#options
    this.#connection = undefined
    this.current = undefined
    if (notifier !== undefined) notifier.isReceiving = false
    this.#end(connection)
  }

  #end(connection: Promise<Open>): void {
    const closing = connection.then((open) => open.close()).catch(() => undefined)
    this.#closing.add(closing)
    void closing.then(() => this.#closing.delete(closing))
  }
}
