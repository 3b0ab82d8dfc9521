/** Asks one peer for its status. Requests that overlap can share the link, which closes after the last answer. */
import type { MemoField } from '../../cluster/wire/fields.ts'
import type { ConnectGateway, GatewayLink } from '../../cluster/wire/gateway-link.ts'
import { setHandshakeTimer } from '../../cluster/links/handshake-timeout.ts'
import type { StatusQuery, StatusResponse } from '../../cluster/wire/memos.ts'
import type { Clock, Timer } from '../../../seams/clock.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'
import type { Problem } from '../../../errors/kinds.ts'

/** This many memos of the largest size fit into the queue of a connection. */
const OPEN_MAX = 32

export interface StatusRequestOptions {
  readonly election: string | null
  readonly memo: MemoField | undefined
  readonly signal: AbortSignal | undefined
  readonly timeoutMs: number
  /** Replaces `timeoutMs` when the peer accepts the connection. */
  readonly connectedMs: number | undefined
}

interface OpenRequest {
  send(): void
  settle(answer: StatusResponse | Problem): void
}

export class PeerStatusRequests {
  readonly #clock: Clock
  readonly #link: GatewayLink<StatusQuery>
  /** By the id of the message. */
  readonly #open = new Map<number, OpenRequest>()
  #lastId = 0
  #isUp = false
  #isResolving = false
  /** Whether the link is closed, or has left a request unanswered. */
  #isSpent = false

  /** `connect` calls `unreachable` when it cannot reach the peer. */
  constructor(
    connect: (
      unreachable: (problem: Problem) => void,
    ) => ConnectGateway<StatusQuery, { readonly type: string }>,
    clock: Clock,
  ) {
    this.#clock = clock
    this.#link = connect((problem) => this.#fail(problem))({
      resolving: (isResolving) => void (this.#isResolving = isResolving),
      up: () => {
        this.#isUp = true
        for (const request of this.#open.values()) request.send()
      },
      down: () => void (this.#isUp = false),
      gone: ({ kind, message }) => this.#fail({ kind, reason: message }),
      message: (message) => {
        if (isStatus(message)) this.#open.get(message.id)?.settle(message)
      },
    })
  }

  /** False if the next request needs a new link. */
  get hasCapacity(): boolean {
    return !this.#isSpent && this.#open.size < OPEN_MAX
  }

  /** The answer, or why there is none. */
  async ask({
    election,
    memo,
    signal,
    timeoutMs,
    connectedMs,
  }: StatusRequestOptions): Promise<StatusResponse | Problem> {
    const { promise: answer, resolve: settle } = Promise.withResolvers<StatusResponse | Problem>()
    let timer: Timer | undefined
    const wait = (ms: number): void => {
      timer?.cancel()
      timer = setHandshakeTimer(this.#clock, ms, () => {
        this.#isSpent = true
        if (this.#isResolving)
          settle({ kind: 'unknown-host', reason: `its host name was not resolved within ${ms} ms` })
        else settle({ kind: 'timeout', reason: `no answer within ${ms} ms` })
      })
    }
    wait(timeoutMs)
    const id = ++this.#lastId
    let longerMs = connectedMs
    const send = (): void => {
      if (longerMs !== undefined) wait(longerMs)
      longerMs = undefined
      this.#link.send({ type: 'status', id, election, ...(memo && { memo }) })
    }
    this.#open.set(id, { send, settle })
    try {
      if (this.#isUp) send()
      return await settledOrAborted(answer, signal)
    } finally {
      timer?.cancel()
      this.#open.delete(id)
      if (this.#open.size === 0) {
        this.#isSpent = true
        this.#link.close()
      }
    }
  }

  #fail(problem: Problem): void {
    this.#isSpent = true
    for (const request of this.#open.values()) request.settle(problem)
  }
}

function isStatus(message: { readonly type: string }): message is StatusResponse {
  return message.type === 'status'
}
