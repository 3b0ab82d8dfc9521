/** Callers share a read until it is sent, so that frequent reads need only one connection per key. */
import type { Clock } from '../../seams/clock.ts'
import { answerWithin } from '../../waiting/within.ts'

/** The longest that a read waits for the previous one, whose connection may be dead. */
const WAIT_MS = 250

export class SharedReads<Key, Answer> {
  readonly #clock: Clock
  readonly #send: (key: Key) => Promise<Answer>
  /** The latest read of each key, which may still be waiting for the previous one. */
  readonly #reads = new Map<Key, { readonly read: Promise<Answer>; isSent: boolean }>()

  constructor(clock: Clock, send: (key: Key) => Promise<Answer>) {
    this.#clock = clock
    this.#send = send
  }

  /** The answer includes everything that was done before this call. */
  read(key: Key): Promise<Answer> {
    const before = this.#reads.get(key)
    if (before?.isSent === false) return before.read
    const send = (): Promise<Answer> => {
      next.isSent = true
      return this.#send(key).finally(() => {
        if (this.#reads.get(key) === next) this.#reads.delete(key)
      })
    }
    const limit = { clock: this.#clock, ms: WAIT_MS }
    const turn = before === undefined ? Promise.resolve() : answerWithin(before.read, undefined, limit)
    const next = { read: turn.then(send, send), isSent: false }
    this.#reads.set(key, next)
    return next.read
  }
}
