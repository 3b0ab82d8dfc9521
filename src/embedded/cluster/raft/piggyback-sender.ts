/**
 * Sends messages to the other peers. Messages that can wait travel with urgent ones. Sent separately, each would wake a
 * process at both ends, and an idle cluster sends little else.
 */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Lane } from '../../../seams/transport.ts'
import type { PeerMessage } from '../wire/messages.ts'

export class PiggybackSender {
  readonly #send: (to: PeerId, message: PeerMessage, lane: Lane) => void
  /** The waiting messages by peer and key, oldest first. */
  readonly #waiting = new Map<PeerId, Map<string, PeerMessage>>()

  constructor(send: (to: PeerId, message: PeerMessage, lane: Lane) => void) {
    this.#send = send
  }

  send(to: PeerId, message: PeerMessage, lane: Lane = 'urgent'): void {
    if (lane === 'urgent') this.#flushTo(to)
    this.#send(to, message, lane)
  }

  /**
   * Sends the message with the next urgent one to `to`, or with the next `flush`. Replaces a waiting message with the
   * same key.
   */
  sendLazily(to: PeerId, message: PeerMessage, key: string): void {
    this.#waiting.getOrInsertComputed(to, () => new Map()).set(key, message)
  }

  flush(): void {
    for (const to of [...this.#waiting.keys()]) this.#flushTo(to)
  }

  #flushTo(to: PeerId): void {
    const waiting = this.#waiting.get(to)
    this.#waiting.delete(to)
    for (const message of waiting?.values() ?? []) this.#send(to, message, 'urgent')
  }
}
