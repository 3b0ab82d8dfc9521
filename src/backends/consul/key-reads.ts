/** Plain reads of keys. Callers share a read until it is sent, so that frequent ones take one connection for each key. */
import type { KvEntry } from '../../clients/consul/answers.ts'

type Read = Promise<KvEntry | undefined>

export class KeyReads {
  readonly #send: (key: string) => Read
  /** By key: the newest read, which may wait for the one before. */
  readonly #reads = new Map<string, { readonly read: Read; isSent: boolean }>()

  constructor(send: (key: string) => Read) {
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
    const next = { read: (before?.read ?? Promise.resolve()).then(send, send), isSent: false }
    this.#reads.set(key, next)
    return next.read
  }
}
