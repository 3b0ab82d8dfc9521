/**
 * Receipts for the urgent lane. Within a second and a half after a frame has arrived, one empty frame goes back. It
 * shows the sender that its own connection works. The other connection, which the peer dialled, cannot show that: after
 * a partition, one of the two may be stuck for many seconds until TCP tries again.
 */
import type { Clock, Timer } from '../../../seams/clock.ts'
import type { Frame } from '../../../seams/connector.ts'

/** At most one small frame a second for each link. */
const RECEIPT_MS = 1000
/** The delay of a receipt after the last frame. It is longer, so that the timer never fires on a busy lane. */
const TRAILING_MS = 1500

const receipt: Frame = { type: 'receipt', payload: new Uint8Array() }

export class Receipts {
  readonly #clock: Pick<Clock, 'monotonicMs' | 'setTimer'>
  readonly #send: (frame: Frame) => void
  #sentAtMs = -Infinity
  /** Sends the receipt for the last frames before a pause. On a busy lane, a later frame triggers it first. */
  #timer: Timer | undefined

  constructor(clock: Pick<Clock, 'monotonicMs' | 'setTimer'>, send: (frame: Frame) => void) {
    this.#clock = clock
    this.#send = send
  }

  received(): void {
    const nowMs = this.#clock.monotonicMs()
    if (nowMs - this.#sentAtMs < RECEIPT_MS)
      this.#timer ??= this.#clock.setTimer(TRAILING_MS, () => this.#give())
    else this.#give(nowMs)
  }

  stop(): void {
    this.#timer?.cancel()
    this.#timer = undefined
  }

  #give(nowMs = this.#clock.monotonicMs()): void {
    this.stop()
    this.#sentAtMs = nowMs
    this.#send(receipt)
  }
}
