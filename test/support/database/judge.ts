import type { ElectionTable } from '../../../src/backends/database/election-table.ts'
import { KEPT_LEASES } from '../../../src/backends/database/sweeper.ts'
import type { Leadership } from '../../../src/election/leadership/leadership.ts'
import type { Holes } from './holes.ts'
import type { ModelProcess } from './model-process.ts'
import type { ModelServer } from './model-server.ts'
import { LEASE_MS } from './scene.ts'

/**
 * After the last fault: a dead leader's lease, the wait after a sign of data loss, and a winner that gives up and
 * causes another such wait.
 */
const VACANCY_MAX_MS = 4 * LEASE_MS
/** A process notices within a lease that it has been harmed, and may spend another one waiting after its win. */
const HARM_MS = 2 * LEASE_MS
/** The driver's timeouts. */
const [REQUEST_MS, START_MS] = [0.4 * LEASE_MS, 5000]

interface Term {
  readonly leadership: Leadership
  readonly process: ModelProcess
  readonly sinceMs: number
  /** A lock's leadership has one term for each of its tokens. */
  readonly token: bigint
  isOver: boolean
}

/** The rules of a trial: one leader at a time, growing tokens, no stale commit, no lasting vacancy, and a healthy leader stays. */
export class Judge {
  readonly violations: string[] = []
  readonly #server: ModelServer
  readonly #holes: Holes
  /** By election, in the order in which they began. */
  readonly #terms = new Map<string, Term[]>()
  readonly #harmedUntilMs = new Map<ModelProcess, number>()
  #calmFromMs = 0
  #hasLostData = false
  #hasUsedHole = false
  #vacancyMaxMs = VACANCY_MAX_MS

  constructor(server: ModelServer, holes: Holes) {
    this.#server = server
    this.#holes = holes
  }

  get #nowMs(): number {
    return this.#server.clock.trueMs()
  }

  /** Something happens that explains a vacancy, and lasts for `forMs`. */
  disturbed(forMs = 0): void {
    this.#calmFromMs = Math.max(this.#calmFromMs, this.#nowMs + forMs)
  }

  /** A process waits in vain for the answer to a request. Its timeout is far longer while it connects. */
  timesOut(operation: keyof ElectionTable): void {
    this.disturbed(operation === 'prepare' || operation === 'create' ? START_MS : REQUEST_MS)
  }

  /** Something happens to this process that may cost it its leaderships. */
  harmed(process: ModelProcess, forMs = 0): void {
    const untilMs = Math.max(this.#harmedUntilMs.get(process) ?? 0, this.#nowMs + forMs)
    this.#harmedUntilMs.set(process, untilMs)
    this.disturbed(forMs)
  }

  lostData(): void {
    this.#hasLostData = true
    this.disturbed()
  }

  /** A restore in place that undoes only a release shows no sign of a loss, so it takes the routine check of leftovers. */
  mayHideLostRelease(): void {
    this.#vacancyMaxMs = VACANCY_MAX_MS + KEPT_LEASES * LEASE_MS
  }

  led(leadership: Leadership, winner: ModelProcess): void {
    const { electionName: name, token } = leadership
    const terms = this.#terms.get(name) ?? []
    const isExcused = (process: ModelProcess): boolean => this.#holes.excuses(process, this.#nowMs, LEASE_MS)
    for (const { process } of this.#valid(name)) {
      // The one who won too early may also have been the first to start.
      if (isExcused(winner) || isExcused(process)) this.#hasUsedHole = true
      else this.#violated(`${winner.id} leads ${name} beside ${process.id}`)
    }
    const last = terms.at(-1)?.token ?? 0n
    if (token <= last && !this.#hasUsedHole && !isExcused(winner))
      this.#violated(`the token of ${name} went from ${last} to ${token}`)
    this.#terms.set(name, [
      ...terms,
      { leadership, process: winner, sinceMs: this.#nowMs, token, isOver: false },
    ])
  }

  /** The holder of a lock has ended its work, and the next one waits for a higher token. */
  passesOn(leadership: Leadership): void {
    for (const term of this.#valid(leadership.electionName)) term.isOver ||= term.leadership === leadership
  }

  /** A fenced transaction has committed. A store that has lost a win would accept the token before it again. */
  committed(name: string, token: bigint): void {
    const newest = this.#terms.get(name)?.at(-1)?.token ?? 0n
    if (newest > token && !this.#hasLostData)
      this.#violated(`a transaction of ${name} has committed with ${token} after ${newest} had begun`)
  }

  ended({ electionName }: Leadership, process: ModelProcess, reason: string): void {
    const isHealthy = this.#nowMs > (this.#harmedUntilMs.get(process) ?? -Infinity) + HARM_MS
    if (isHealthy && reason !== 'resigned')
      this.#violated(`${process.id} was healthy, but lost ${electionName} (${reason})`)
  }

  /** Unless data was lost, the store holds the lease of every valid leader. That fails long before two leaders overlap. */
  checkStore(): void {
    for (const name of this.#hasLostData ? [] : this.#terms.keys()) {
      const { token, sessionRow } = this.#server.read(name)
      const isLive = sessionRow !== null && sessionRow.expiresAtUs >= this.#server.nowUs
      for (const term of this.#valid(name))
        if (!isLive || token !== term.token)
          this.#violated(`${term.process.id} leads ${name} without a lease in the store`)
    }
  }

  /** True once each election has had one leader for a whole calm lease, or has failed to get one in time. */
  isSettled(elections: Iterable<string>): boolean {
    const calmMs = this.#nowMs - this.#calmFromMs
    const isSteady = (name: string): boolean =>
      this.#valid(name).some(({ sinceMs }) => Math.min(calmMs, this.#nowMs - sinceMs) >= LEASE_MS)
    const open = [...elections].filter((name) => !isSteady(name))
    if (calmMs <= this.#vacancyMaxMs + LEASE_MS) return open.length === 0
    for (const name of open) this.#violated(`${name} got no lasting leader within ${this.#vacancyMaxMs} ms`)
    return true
  }

  #valid(name: string): readonly Term[] {
    return this.#terms.get(name)?.filter(({ leadership, isOver }) => !isOver && leadership.isValid()) ?? []
  }

  #violated(claim: string): void {
    this.violations.push(`${Math.round(this.#nowMs)} ms: ${claim}`)
  }
}
