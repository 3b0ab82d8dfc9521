/**
 * Consul ends the sessions of an agent that leaves. A server first leaves the Raft of the others, so it cannot report
 * that end to its clients. A leader at such a server therefore names it in the key. If the key became free without a
 * release and that server is gone, a successor waits until the old session would have expired.
 */
import type { KvEntry } from '../../clients/consul/answers.ts'
import { decode64, type ConsulApi } from '../../clients/consul/api.ts'
import { decodeLockValue } from '../../clients/consul/lock-value.ts'
import type { Call } from '../../clients/consul/requests.ts'
import type { Clock } from '../../seams/clock.ts'

export class LeftServerWait {
  readonly #api: ConsulApi
  readonly #clock: Clock
  #wait: { readonly index: bigint; readonly untilMs: number } | undefined

  constructor(api: ConsulApi, clock: Clock) {
    this.#api = api
    this.#clock = clock
  }

  /** How long the last holder of a free key may still count on its lease. */
  async leftMs(entry: KvEntry | undefined, call: Call): Promise<number> {
    const server = entry && decodeLockValue(decode64(entry.value64))?.server
    if (entry === undefined || server === undefined) return 0
    if (this.#wait?.index !== entry.modifyIndex) {
      if ((await this.#api.servers(call)).includes(server.address)) return 0
      this.#wait = { index: entry.modifyIndex, untilMs: this.#clock.monotonicMs() + server.ttlMs }
    }
    return Math.max(0, this.#wait.untilMs - this.#clock.monotonicMs())
  }
}
