/** Plain reads of keys. Callers share a read until it is sent, so that frequent ones take one connection for each key. */
import type { KvEntry } from '../../clients/consul/answers.ts'
import type { Clock } from '../../seams/clock.ts'
import { answerWithin } from '../settled.ts'

type Read = Promise<KvEntry | undefined>

/** A read waits no longer for the one before, whose connection may be dead. */
const WAIT_MS = 250

export class KeyReads {
  readonly #clock: Clock
  readonly #send: (key: string) => Read
  /** By key: the newest read, which may wait for the one before. */
  readonly #reads = new Map<string, { readonly read: Read; isSent: boolean }>()

  constructor(clock: Clock, send: (key: string) => Read) {
    this.#clock = clock
    this.#send = send
  }

  /** The answer includes everything that was done before this call. */
  read(key: string): Read {
    const before = this.#reads.get(key)
    if (before?.isSent === false) return before.read
    const send = (): Read => {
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
