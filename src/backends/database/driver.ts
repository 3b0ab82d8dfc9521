/** Elections in any database that has an `ElectionTable`. */
import { duplicateId } from '../../errors.ts'
import type {
  BackendCapabilities,
  Cancellable,
  LeaderRecord,
  Memo,
  ObserveEvents,
  SessionRequest,
  SessionTicket,
} from '../../contract/backend.ts'
import { idInUse, twoLeases } from '../../runtime/session/failures.ts'
import type { SessionDriver, SessionEvents, StoreDriver } from '../../runtime/session/store-driver.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { pause } from '../../waiting/pause.ts'
import type { LivingSession, SeenElection } from './election-table.ts'
import { followLeader } from './follow-leader.ts'
import { clockHint, DatabaseHost, STANDBY_LEASES } from './host.ts'
import type { Database } from './host.ts'
import { askWithin } from './request-queue.ts'
import { DatabaseSession, endingSession } from './session.ts'
import type { OpenSession } from './session.ts'

/** A start has many round trips. It may take half of the lease, within these bounds. */
const START_MS = [5000, 30_000] as const

export interface DatabaseDriverOptions extends Database {
  readonly capabilities: BackendCapabilities
  /**
   * Sessions by lease and candidate id that may be open although the answer was lost. The next session of the candidate takes the
   * same id. Otherwise it would have to wait until the first one expires. All drivers of a backend share one map.
   */
  readonly unanswered: Map<string, string>
}

/** No election has this name, because a name has no control character. */
const memoRow = (election: string): string => `\u0001${election}`

export class DatabaseDriver implements StoreDriver {
  readonly capabilities: BackendCapabilities
  readonly memo: Memo = {
    read: async (election, o) => {
      await this.scope(o)
      return this.#host.ask((call) => this.#host.table.readMemo(memoRow(election), call), o)
    },
    write: (election, change, o) =>
      this.#host.ask((call) => this.#host.table.writeMemo(memoRow(election), change, call), o),
  }
  readonly #host: DatabaseHost
  readonly #unanswered: Map<string, string>
  #scope: Promise<string> | undefined
  #hasJoined = false

  constructor({ capabilities, unanswered, ...database }: DatabaseDriverOptions) {
    this.capabilities = capabilities
    this.#unanswered = unanswered
    this.#host = new DatabaseHost(database)
  }

  scope({ signal }: Cancellable): Promise<string> {
    const { table, env, closed, timing } = this.#host
    const timeoutMs = Math.min(Math.max(START_MS[0], timing.leaseMs / 2), START_MS[1])
    const limits = { timeoutMs, signal: closed.signal }
    this.#scope ??= askWithin(env.clock, limits, (each) => table.prepare({ signal: each })).catch(
      (error: unknown) => {
        this.#scope = undefined
        throw error
      },
    )
    return settledOrAborted(this.#scope, signal)
  }

  async open(request: SessionRequest, _on: SessionEvents, o: Cancellable): Promise<SessionDriver> {
    const { env, timing } = this.#host
    const { candidateId, leaseMs = timing.leaseMs } = request
    const key = `${leaseMs} ${candidateId}`
    const id = this.#unanswered.get(key) ?? env.random.id()
    this.#unanswered.delete(key)
    try {
      const open = await this.#join({ id, candidateId, forMs: leaseMs * STANDBY_LEASES }, leaseMs, o)
      return new DatabaseSession(this.#host, open)
    } catch (error) {
      this.#unanswered.set(key, id)
      throw error
    }
  }

  async #join(session: LivingSession, leaseMs: number, o: Cancellable): Promise<OpenSession> {
    const { table, env, ownLeases } = this.#host
    const scope = await this.scope(o)
    let leftMs = Infinity
    let renewals = 0
    for (;;) {
      const sentAt = env.clock.monotonicMs()
      const takenMs = await this.#host.ask((call) => table.join({ ...session, leaseMs }, call), o)
      if (takenMs <= 0) {
        this.#hasJoined = true
        ownLeases.set(session.candidateId, leaseMs)
        const history = await this.#host.ask((call) => table.renew(session, call), o)
        this.#host.history.opened(session.id, history, env.clock.monotonicMs())
        return { scope, leaseMs, sentAt, history, ...session }
      }
      // The session of a dead process ends soon, but its last renewal may arrive late.
      if (takenMs > leftMs && ++renewals >= 2) throw duplicateId(session.candidateId)
      const ownMs = ownLeases.get(session.candidateId) ?? leaseMs
      // The other election may be closed soon, so this is no refusal yet.
      if (leftMs === Infinity && ownMs !== leaseMs)
        env.report({
          during: 'waiting for another election to be closed',
          error: twoLeases(session.candidateId, leaseMs, ownMs),
        })
      // A short wait after an earlier session is probably for that one.
      else if (leftMs === Infinity && (takenMs > leaseMs || !this.#hasJoined))
        env.report(idInUse(session.candidateId, takenMs, clockHint(takenMs, leaseMs)))
      const pauseMs = Math.min(takenMs, leaseMs / 2, ownMs / 2)
      // Without a renewal, the whole pause passes. Half of it is left for rounding and drift.
      leftMs = takenMs - Math.floor(pauseMs / 2)
      await pause(env.clock, pauseMs, o.signal)
    }
  }

  async releaseSession(ticket: SessionTicket, o: Cancellable): Promise<'released'> {
    await this.#host.ask((call) => this.#host.table.leave(endingSession(ticket), call), o)
    return 'released'
  }

  observe(election: string, on: ObserveEvents): { close(): void } {
    const host = this.#host
    let seen: SeenElection | undefined
    let newest = 0n
    const read = async (
      { signal }: Cancellable,
      isNoticed: boolean,
    ): Promise<LeaderRecord | null | undefined> => {
      const last = isNoticed ? undefined : seen
      seen = undefined
      seen = await (last === undefined
        ? host.readShared(election, { signal })
        : host.read(election, { signal, last }))
      // A database that lost its newest writes shows an older leader, or none while the newest one may still lead.
      if (seen.token < newest) return seen.leader === null && seen.freeInMs <= 0 ? null : undefined
      newest = seen.token
      return seen.leader
    }
    return followLeader(election, on, { notices: host.notices, read, againInMs: () => host.againInMs(seen) })
  }

  async close(): Promise<void> {
    this.#host.closed.abort(new Error('the backend was closed'))
    await this.#host.table.close()
  }
}
