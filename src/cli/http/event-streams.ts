/**
 * Server-sent events. A stream begins with the current state, so a client has nothing to resume. A slow client gets
 * only the latest state, and one that does not read is disconnected.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { printableJson } from '../../input/control-characters.ts'
import type { Answer, Takeover } from './http-server.ts'
import { problem } from './router.ts'

export interface EventStreamsOptions {
  readonly max: number
  /** The interval between keep-alive comments, which are needed because proxies close silent connections. */
  readonly keepAliveMs: number
}

interface Stream {
  readonly response: ServerResponse
  /** The event to send once the client has read the previous one. */
  pending: string | undefined
  /** Whether the stream was blocked at the last keep-alive. */
  isStuck: boolean
}

export class EventStreams {
  readonly #options: EventStreamsOptions
  readonly #streams = new Set<Stream>()
  readonly #timer: NodeJS.Timeout
  #isClosed = false
  #id = 0

  constructor(options: EventStreamsOptions) {
    this.#options = options
    this.#timer = setInterval(() => this.#keepAlive(), options.keepAliveMs).unref()
  }

  get count(): number {
    return this.#streams.size
  }

  get isFull(): boolean {
    return this.#isClosed || this.#streams.size >= this.#options.max
  }

  /** Opens a stream that begins with this state. `command` names the command in an error response. */
  answer(request: IncomingMessage, command: string, state: () => object): Answer | Takeover {
    if (this.isFull) return problem(command, 503, 'too many streams are open; ask again later')
    if (request.method === 'HEAD') return { status: 200, contentType: 'text/event-stream', body: '' }
    return {
      take: (response) => {
        response.writeHead(200, {
          'content-type': 'text/event-stream',
          'cache-control': 'no-store',
          'x-content-type-options': 'nosniff',
          // Without this header, nginx holds events back until its buffer is full.
          'x-accel-buffering': 'no',
        })
        this.open(response, state())
      },
    }
  }

  /** Call this after the response headers have been written. */
  open(response: ServerResponse, state: object): void {
    const stream: Stream = { response, pending: undefined, isStuck: false }
    this.#streams.add(stream)
    response.once('close', () => this.#streams.delete(stream))
    response.on('drain', () => flush(stream))
    response.write('retry: 1000\n\n')
    sendTo(stream, this.#eventOf(state))
  }

  /** Sends a state to every client. */
  send(state: object): void {
    if (this.#streams.size === 0) return
    const event = this.#eventOf(state)
    for (const stream of this.#streams) sendTo(stream, event)
  }

  /** Ends every stream after its latest event. */
  close(): void {
    this.#isClosed = true
    clearInterval(this.#timer)
    for (const stream of this.#streams) {
      flush(stream)
      stream.response.end()
    }
    this.#streams.clear()
  }

  #eventOf(state: object): string {
    return `event: state\nid: ${++this.#id}\ndata: ${printableJson(state)}\n\n`
  }

  #keepAlive(): void {
    for (const stream of this.#streams) {
      const isBlocked = stream.response.writableNeedDrain
      if (isBlocked && stream.isStuck) stream.response.destroy()
      else if (!isBlocked) stream.response.write(': still here\n\n')
      stream.isStuck = isBlocked
    }
  }
}

function sendTo(stream: Stream, event: string): void {
  // The new event replaces any pending one, so a slow client never needs memory for more than one.
  stream.pending = event
  if (!stream.response.writableNeedDrain) flush(stream)
}

function flush(stream: Stream): void {
  const { pending } = stream
  if (pending === undefined) return
  stream.pending = undefined
  stream.response.write(pending)
}
