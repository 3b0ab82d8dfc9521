/**
 * Lets a client that stays connected learn of peers that were added, because it may outlive all peers of its list. Only
 * a handshake carries their addresses, so the client opens another connection when a message names an unknown voter.
 */
import type { ConnectGateway } from '../../cluster/wire/gateway-link.ts'
import type { GatewayMessage } from '../../cluster/wire/messages.ts'
import type { Clock } from '../../../seams/clock.ts'

/** The first delay before asking again, which then doubles. The peer that answers may not know the voter yet. */
const FIRST_PAUSE_MS = 1000

export class AddedPeers {
  /** The voters in the last message that named any. */
  voters: readonly string[] | undefined
  readonly #peers: Readonly<Record<string, string>>
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #connect: ConnectGateway<never, unknown>
  #link: { close(): void } | undefined
  #asked = { voter: '', times: 0, againMs: -Infinity }

  /** A handshake of `connect` adds to `peers`. */
  constructor(
    peers: Readonly<Record<string, string>>,
    clock: Pick<Clock, 'monotonicMs'>,
    connect: ConnectGateway<never, unknown>,
  ) {
    this.#peers = peers
    this.#clock = clock
    this.#connect = connect
  }

  /** Called with every message from a peer. Only Raft's messages name voters. */
  heard(message: { readonly type: string }): void {
    const named = votersIn(message as GatewayMessage)
    this.voters = named ?? this.voters
    const voter = named?.find((id) => !Object.hasOwn(this.#peers, id))
    if (voter === undefined) return
    const now = this.#clock.monotonicMs()
    if (now < this.#asked.againMs && voter === this.#asked.voter) return
    const times = voter === this.#asked.voter ? this.#asked.times + 1 : 0
    this.#asked = { voter, times, againMs: now + FIRST_PAUSE_MS * 2 ** times }
    const close = (): void => this.close()
    this.#link ??= this.#connect({ up: close, down: close, gone: close, message: () => undefined })
  }

  close(): void {
    this.#link?.close()
    this.#link = undefined
  }
}

function votersIn(message: GatewayMessage): readonly string[] | undefined {
  if (message.type === 'status') return message.status.members?.voters
  if (message.type !== 'support' || message.message.type !== 'keepalive-ack') return undefined
  return message.message.configuration?.voters
}
