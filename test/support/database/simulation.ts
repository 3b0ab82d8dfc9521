/** Runs the real database driver in virtual time, on a server that loses data. A run is a function of its seed. */
import { lockElectionName } from '../../../src/lock-contract/stored-names.ts'
import type { Election } from '../../../src/election/election.ts'
import type { Lock } from '../../../src/locks/api.ts'
import { Locks } from '../../../src/locks/locks.ts'
import { between, type Random } from '../../../src/seams/random.ts'
import { manualClock } from '../../../src/testing/manual-clock.ts'
import { seededRandom } from '../../../src/testing/seeded-random.ts'
import { pauseAtMost } from '../../../src/waiting/pause.ts'
import { Holes } from './holes.ts'
import { ModelProcess, type RequestFault } from './model-process.ts'
import { ModelServer } from './model-server.ts'
import { Vacancies, type Held } from './vacancies.ts'

/** The lease of every backend. Candidates may have shorter ones. */
const LEASE_MS = 2000
/** The lease of all candidates for `LONG`, which have processes of their own. */
const LONG_LEASE_MS = 8 * LEASE_MS
const LONG = 'time-long'
/**
 * After the last fault: a dead leader's lease, the wait after a sign of data loss, and a winner that gives up and
 * causes another such wait.
 */
const VACANCY_MAX_MS = 4 * LEASE_MS
/** Its locks count as elections in time mode. */
const APPLICATION = 'time'
const FAULTS = 12
/** A server without an identity is assumed to be unreachable for two beats during a failover. */
const FAILOVER_MS = LEASE_MS / 5 + 10

export interface Outcome {
  leaderships: number
  holds: number
  /** The overlaps within the documented hole. */
  excused: number
  readonly violations: string[]
  readonly faults: string[]
}

export function simulate(seed: number): Promise<Outcome> {
  return new Simulation(seed).run()
}

class Simulation {
  readonly #random: Random
  readonly #clock = manualClock()
  readonly #server: ModelServer
  readonly #holes = new Holes(LEASE_MS)
  readonly #names: readonly string[]
  readonly #stepsClock: boolean
  /** The machines of a replica set have different clocks. Such a run loses no data, so it has no hole. */
  readonly #hasSkew: boolean
  readonly #routersAheadMs: readonly number[]
  readonly #losesData: boolean
  readonly #hasLongLease: boolean
  readonly #hasLocks: boolean
  readonly #vacancies: Vacancies
  /** Each process with the elections for which it campaigns. */
  readonly #running = new Map<ModelProcess, readonly string[]>()
  readonly #leaders = new Map<string, Map<Held, ModelProcess>>()
  readonly #tokens = new Map<string, bigint>()
  /** By lock, the process whose work has just succeeded, and which may therefore pass its token on. */
  readonly #mayPassOn = new Map<string, ModelProcess>()
  readonly #unled = new Set<string>()
  readonly #outcome: Outcome = { leaderships: 0, holds: 0, excused: 0, violations: [], faults: [] }
  #started = 0
  #isHealed = false

  constructor(seed: number) {
    this.#random = seededRandom(seed)
    const timeFrom = ([undefined, undefined, undefined, 'primary', 'routers'] as const)[seed % 5]
    const hasIdentity = seed % 2 === 0 || timeFrom !== undefined
    this.#server = new ModelServer(this.#clock, { hasIdentity, hasNotifications: seed % 3 !== 0, timeFrom })
    const count = this.#pick([1, 4, 4, 12, 12, 70])
    this.#names = Array.from(
      { length: count },
      (_, index) => `${index % 4 === 3 ? 'token' : 'time'}-${index}`,
    )
    this.#hasLocks = seed % 7 < 3
    this.#stepsClock = this.#chance(0.5)
    this.#hasLongLease = this.#chance(0.4)
    this.#hasSkew = timeFrom !== undefined && this.#chance(0.7)
    this.#losesData = !this.#hasSkew && (!this.#hasLongLease || this.#chance(0.6))
    this.#routersAheadMs = this.#hasSkew && timeFrom === 'routers' ? [0, this.#skewMs(), this.#skewMs()] : [0]
    this.#vacancies = new Vacancies(this.#names, VACANCY_MAX_MS)
  }

  async run(): Promise<Outcome> {
    for (let count = this.#pick([2, 3, 4]); count > 0; count--) this.#start(this.#names)
    for (let count = this.#hasLongLease ? 2 : 0; count > 0; count--) this.#start([LONG])
    this.#watchVacancies()
    for (let round = 0; round < FAULTS; round++) {
      await this.#clock.advanceAsync(this.#upTo(2.5 * LEASE_MS))
      await this.#inflict()
    }
    this.#isHealed = true
    await this.#clock.advanceAsync(2 * LEASE_MS)
    for (const name of [...this.#running.values()].flat()) this.#unled.add(name)
    if (this.#hasLocks) this.#unled.add(lockElectionName(APPLICATION, 'hot'))
    const endMs = this.#clock.trueMs() + 15 * this.#longestLeaseMs
    while (this.#unled.size > 0 && this.#clock.trueMs() < endMs) await this.#clock.advanceAsync(LEASE_MS)
    for (const name of this.#unled) this.#violated(`nobody wins ${name} after the faults have ended`)
    return this.#outcome
  }

  get #longestLeaseMs(): number {
    return this.#hasLongLease ? LONG_LEASE_MS : LEASE_MS
  }

  #watchVacancies(): void {
    for (const name of this.#vacancies.overdue(this.#clock.trueMs()))
      this.#violated(`${name} has had no leader for ${VACANCY_MAX_MS} ms without a reason`)
    this.#clock.setTimer(LEASE_MS / 4, () => this.#watchVacancies())
  }

  async #inflict(): Promise<void> {
    const victim = this.#pick([...this.#running.keys()])
    const harmless = {
      cut: () => this.#cut(victim),
      stall: () => this.#stall(victim),
      restart: () => this.#restart(victim),
      ...(this.#server.timeFrom && {
        failover: () => this.#server.failOver(this.#hasSkew ? this.#skewMs() : 0),
      }),
    }
    const lossy = {
      wipe: () => this.#server.wipe(),
      restore: () => this.#restore(),
      promote: () => this.#promote(),
      step: () => this.#step(),
    }
    const [name, fault] = this.#pick(Object.entries({ ...harmless, ...(this.#losesData && lossy) }))
    // A process with the long lease may notice a loss only after that lease, and its warning lasts for another one.
    this.#excuseVacancies(name in lossy ? 2 * this.#longestLeaseMs : 0)
    this.#outcome.faults.push(`${Math.round(this.#clock.trueMs())} ms: ${name}`)
    await fault()
    // Lost data is most dangerous when a leader cannot find out, and a newcomer knows nothing.
    if (this.#chance(0.5)) this.#cut(victim)
    if (this.#chance(0.3)) this.#restart(this.#pick([...this.#running.keys()]))
  }

  /** Returns `forMs`. */
  #excuseVacancies(forMs: number): number {
    this.#vacancies.excuse(this.#clock.trueMs() + forMs)
    return forMs
  }

  #stall({ clock }: ModelProcess): Promise<void> {
    return clock.stallAsync(this.#excuseVacancies(this.#upTo(2 * LEASE_MS)))
  }

  #cut(process: ModelProcess): void {
    process.cut()
    if (this.#chance(0.5)) this.#server.disconnect(process.id)
    const forMs = this.#excuseVacancies(this.#upTo(2 * LEASE_MS))
    this.#clock.setTimer(forMs, () => this.#running.has(process) && process.heal())
  }

  #restart(process: ModelProcess): void {
    const names = this.#running.get(process)!
    this.#running.delete(process)
    if (this.#chance(0.7)) process.cut()
    this.#server.disconnect(process.id)
    void process.backend.close()
    this.#start(names)
  }

  #restore(): void {
    const ageMs = FAILOVER_MS + this.#upTo(3 * LEASE_MS)
    if (this.#server.hasIdentity) this.#holes.restored(this.#clock.trueMs(), ageMs)
    this.#server.restore(ageMs)
  }

  async #promote(): Promise<void> {
    // With an identity, even a failover that a proxy hides completely has to be noticed.
    const downMs = this.#server.hasIdentity ? 0 : FAILOVER_MS
    for (const process of downMs > 0 ? this.#running.keys() : []) process.cut()
    await this.#clock.advanceAsync(downMs)
    this.#server.promote(downMs + this.#upTo(this.#pick([50, LEASE_MS, 3 * LEASE_MS])))
    if (this.#chance(0.3)) this.#step()
    for (const process of downMs > 0 ? this.#running.keys() : []) process.heal()
  }

  #step(): void {
    if (!this.#stepsClock) return
    const byMs = this.#skewMs()
    this.#holes.stepped(this.#clock.trueMs(), byMs)
    this.#clock.stepWall(byMs)
  }

  #skewMs(): number {
    return this.#pick([-1, 1]) * this.#upTo(this.#pick([LEASE_MS, 100 * LEASE_MS]))
  }

  #start(names: readonly string[]): void {
    const clock = this.#clock.sibling({ rate: between(this.#random, 0.9991, 1.0009) })
    const process = new ModelProcess(this.#server, `p${++this.#started}`, {
      clock,
      leaseMs: LEASE_MS,
      random: this.#random,
    })
    // A client with two routers spreads its requests over them.
    const routers = [this.#pick(this.#routersAheadMs), this.#pick(this.#routersAheadMs)]
    process.fate = () => ({ ...this.#fate(), aheadMs: this.#pick(routers) })
    this.#holes.watch(process)
    this.#running.set(process, names)
    const leaseMs = names.includes(LONG)
      ? LONG_LEASE_MS
      : this.#pick([LEASE_MS, LEASE_MS, LEASE_MS / 2, LEASE_MS / 4])
    for (const name of names) {
      const exclusivity = name.startsWith('token') ? 'token' : 'time'
      void this.#campaign(process, process.election(name, { leaseMs, exclusivity }))
    }
    if (!this.#hasLocks || names.includes(LONG)) return
    const { backend, id: candidateId } = process
    const locks = new Locks({ name: APPLICATION, backend, candidateId, leaseMs, logger: false })
    for (let callers = 2; callers > 0; callers--) void this.#takeLocks(process, locks)
  }

  #fate(): RequestFault {
    const isLate = !this.#isHealed && this.#chance(0.002)
    const losesReply = isLate || (!this.#isHealed && this.#chance(0.005))
    return { requestMs: this.#upTo(isLate ? 2 * LEASE_MS : 8), replyMs: this.#upTo(8), losesReply }
  }

  async #campaign(process: ModelProcess, election: Election): Promise<void> {
    const { clock } = process
    while (this.#running.has(process)) {
      const patience = new AbortController()
      if (this.#chance(0.2))
        clock.setTimer(this.#upTo(this.#pick([30, LEASE_MS])), () => patience.abort('impatient'))
      const leadership = await election.campaign({ signal: patience.signal }).catch(() => undefined)
      if (leadership !== undefined) {
        this.#judge(leadership, process)
        this.#outcome.leaderships++
        await pauseAtMost(clock, this.#upTo(this.#pick([50, 300, 300, 2 * LEASE_MS])), leadership.signal)
        await leadership.resign()
      }
      await new Promise<void>((resolve) => clock.setTimer(this.#upTo(300), resolve))
    }
  }

  /** The rare lock is mostly found without a row, because it has been swept. */
  async #takeLocks(process: ModelProcess, { lock, tryLock }: Locks): Promise<void> {
    const { clock } = process
    const work = async (held: Lock): Promise<void> => {
      this.#judge(held, process)
      this.#outcome.holds++
      await pauseAtMost(clock, this.#upTo(this.#pick([5, 5, 5, 50, 300])), held.signal)
      if (this.#chance(0.2)) throw new Error('the work has failed')
      if (held.isValid()) this.#mayPassOn.set(held.electionName, process)
    }
    while (this.#running.has(process)) {
      const call = this.#chance(0.2) ? tryLock : lock
      const waitMs = 1 + this.#upTo(this.#pick([30, LEASE_MS, 4 * LEASE_MS]))
      await call(this.#chance(0.01) ? 'rare' : 'hot', work, { waitMs }).catch(() => undefined)
      await new Promise<void>((resolve) => clock.setTimer(this.#upTo(this.#pick([2, 600])), resolve))
    }
  }

  #judge(leadership: Held, winner: ModelProcess): void {
    const name = leadership.electionName
    const leaders = this.#leaders.get(name) ?? new Map<Held, ModelProcess>()
    const isByTime = name.startsWith('time')
    const excuses = (process: ModelProcess): boolean =>
      this.#holes.excuses(process, this.#clock.trueMs(), name === LONG ? LONG_LEASE_MS : LEASE_MS)
    const isExcused = excuses(winner)
    for (const [earlier, process] of leaders) {
      if (!earlier.isValid()) leaders.delete(earlier)
      else if (!isByTime) continue
      // The one who won too early may also have been the first to start.
      else if (isExcused || excuses(process)) this.#outcome.excused++
      else this.#violated(`${winner.id} leads ${name} beside ${process.id}`)
    }
    // In token mode a deposed winner may start after its successor, and guards then refuse it.
    const last = this.#tokens.get(name) ?? 0n
    const isPassedOn = leadership.token === last && this.#mayPassOn.get(name) === winner
    const isStale = !isPassedOn && (isByTime ? leadership.token <= last : leadership.token === last)
    this.#mayPassOn.delete(name)
    // A clock that is set back together with lost data can lower a token.
    if (isStale && !(this.#stepsClock && this.#losesData) && this.#outcome.excused === 0 && !isExcused)
      this.#violated(`the token of ${name} went from ${last} to ${leadership.token}`)
    this.#leaders.set(name, leaders.set(leadership, winner))
    this.#tokens.set(name, leadership.token)
    this.#unled.delete(name)
    this.#vacancies.led(leadership, this.#clock.trueMs())
  }

  #violated(claim: string): void {
    this.#outcome.violations.push(`${Math.round(this.#clock.trueMs())} ms: ${claim}`)
  }

  #upTo(ms: number): number {
    return this.#random.next() * ms
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.#upTo(choices.length))]!
  }
}
