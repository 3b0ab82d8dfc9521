/**
 * Protects a leader whose agent was a Consul server that has left the cluster.
 *
 * Consul ends the sessions of an agent that leaves. A server leaves the Raft group first, so it cannot tell its own
 * clients about that. Neither can a failed server that autopilot removes. A leader whose agent is a server therefore
 * names that server in the key. If the key is freed without a release and the server is gone, a successor waits until
 * the old session would have expired.
 */
import type { KvEntry } from '../../clients/consul/answers.ts'
import { decode64, durationText, encode64, type ConsulApi } from '../../clients/consul/api.ts'
import { decodeLockValue, encodeLockValue, type LockServer } from '../../clients/consul/lock-value.ts'
import type { Call } from '../../clients/consul/requests.ts'
import type { Clock } from '../../seams/clock.ts'

export class LeftServerWait {
  readonly #api: ConsulApi
  readonly #clock: Clock
  #wait: { readonly session: string; readonly untilMs: number } | undefined

  constructor(api: ConsulApi, clock: Clock) {
    this.#api = api
    this.#clock = clock
  }

  /** Resolves with how long the last holder of a free key may still believe that its lease is valid, in ms. */
  async leftMs(entry: KvEntry | undefined, call: Call): Promise<number> {
    const value = entry && decodeLockValue(decode64(entry.value64))
    if (entry === undefined || value?.server === undefined) return 0
    const { session, server } = value
    if (this.#wait?.session !== session) {
      const present = await this.#api.servers(call)
      if (server.oneOf.every((address) => present.includes(address))) return 0
      if (server.timer === undefined) {
        const timer = await this.#startTimer(server.ttlMs, call)
        const Value = encode64(
          encodeLockValue({ ...value, server: { ...server, timer, timerAtMs: this.#clock.wallMs() } }),
        )
        const { key: Key, flags: Flags, modifyIndex: Index } = entry
        await this.#api.transact([{ Verb: 'cas', Key, Value, Flags, Index }], call)
      } else if (await this.#isOver(server, call)) return 0
      this.#wait = { session, untilMs: this.#clock.monotonicMs() + server.ttlMs }
    }
    return Math.max(0, this.#wait.untilMs - this.#clock.monotonicMs())
  }

  /**
   * True if the timer session is old enough and also gone. Neither sign is enough alone, because clocks differ, and a
   * session may end early with its agent or be hidden by an ACL.
   */
  async #isOver({ timer, timerAtMs = Infinity, ttlMs }: LockServer, call: Call): Promise<boolean> {
    if (this.#clock.wallMs() < timerAtMs + 2 * ttlMs) return false
    return (await this.#api.sessions(timer, call)).length === 0
  }

  /**
   * Creates a session that is never renewed, so that the wait carries over from one campaign to the next. Otherwise
   * campaigns that are shorter than the wait would never win.
   */
  #startTimer(ttlMs: number, call: Call): Promise<string | undefined> {
    const Name = 'mandate: waiting out the lease of a leader whose Consul server has left'
    return this.#api.createSession(
      { Name, TTL: durationText(ttlMs), LockDelay: '0s', Behavior: 'release', NodeChecks: [] },
      call,
    )
  }
}
