import type { ElectionTable, View } from '../../../src/backends/database/election-table.ts'
import { isElection } from '../../../src/backends/database/row-names.ts'
import type { HeldLeadership, Leadership } from '../../../src/election/leadership/leadership.ts'
import type { Timer } from '../../../src/seams/clock.ts'
import { manualClock, type ManualClock } from '../../../src/testing/manual-clock.ts'
import { seededRandom } from '../../../src/testing/seeded-random.ts'
import { Holes } from './holes.ts'
import { Judge } from './judge.ts'
import { ModelProcess, type RequestFault } from './model-process.ts'
import { ModelServer, type ServerKind } from './model-server.ts'
import { ModelTransaction } from './model-transaction.ts'
import { LEASE_MS } from './scene.ts'

/** A server without an identity is assumed to be unreachable for two beats during a failover. */
const FAILOVER_MS = LEASE_MS / 5 + 10

type Fates = (sender: ModelProcess, operation: keyof ElectionTable) => RequestFault

interface Actor {
  readonly process: ModelProcess
  readonly leaderships: Map<string, Leadership>
  stalledUntilMs: number
  /** Infinity after a crash. */
  cutUntilMs: number
}

/** The server and the processes of a trial, and everything that a story or a fault can do to them. */
export class Stage {
  readonly clock = manualClock()
  readonly judge: Judge
  /** The elections that must have a leader in the end. */
  readonly elections = new Set<string>()
  readonly log: string[] = []
  readonly #server: ModelServer
  readonly #holes = new Holes(LEASE_MS)
  readonly #actors = new Map<string, Actor>()
  readonly #raising = new Set<Leadership>()
  readonly #fate: Fates

  constructor(kind: ServerKind, fate: Fates) {
    this.#server = new ModelServer(this.clock, kind)
    this.#fate = fate
    this.judge = new Judge(this.#server, this.#holes)
  }

  note(text: string): void {
    this.log.push(`${Math.round(this.clock.trueMs())} ms: ${text}`)
  }

  /** Starts the process if it is new. It campaigns from now on, and again after each leadership. */
  campaign(id: string, name: string): void {
    const actor = this.#actor(id)
    const election = actor.process.election(name)
    const again = async (): Promise<void> => {
      const leadership = await election.campaign().catch(() => undefined)
      if (leadership !== undefined) await this.#lead(actor, leadership)
      if (actor.cutUntilMs !== Infinity) actor.process.clock.setTimer(10, () => void again())
    }
    this.elections.add(name)
    void again()
  }

  /** The process campaigns once, and either gives up or resigns as soon as it has won. */
  attempt(id: string, name: string, givesUp: 'at once' | 'during its bid' | 'if its bid fails'): void {
    const actor = this.#actor(id)
    const { process } = actor
    const { answered, clock } = process
    const stop = new AbortController()
    let reads = 0
    process.answered = (operation, answer, atMs) => {
      answered(operation, answer, atMs)
      const rows = operation === 'sync' ? ((answer as View | undefined)?.rows ?? []) : []
      // Renewals read all elections of the process, and do not count.
      const [row, ...others] = rows.filter((each) => isElection(each.name))
      if (row?.name !== name || row.sessionRow !== null || others.length > 0) return
      if (++reads === (givesUp === 'during its bid' ? 1 : 2)) clock.setTimer(0.5, () => stop.abort())
    }
    const won = (leadership: Leadership) => Promise.all([this.#lead(actor, leadership), leadership.resign()])
    clock.setTimer(0, () => {
      if (givesUp === 'at once') clock.setTimer(0.5, () => stop.abort())
      const campaign = process.election(name).campaign({ signal: stop.signal })
      void campaign.then(won, () => this.note(`${id} gives up ${name}`))
    })
  }

  resign(id: string, name: string): void {
    const { process, leaderships } = this.#actor(id)
    process.clock.setTimer(0, () => void leaderships.get(name)?.resign())
  }

  /** Passes a lock to the next holder in the process, or releases it if its token cannot be raised. */
  passOn(id: string, name: string): void {
    const { process, leaderships } = this.#actor(id)
    const raise = async (): Promise<void> => {
      const leadership = leaderships.get(name) as HeldLeadership | undefined
      if (leadership?.isValid() !== true || this.#raising.has(leadership)) return
      this.#raising.add(leadership)
      this.judge.passesOn(leadership)
      const raised = await leadership.raiseToken(LEASE_MS)
      this.#raising.delete(leadership)
      if (raised === undefined || !leadership.isValid()) return leadership.resign()
      this.note(`${id} raises the token of ${name} to ${raised.token}`)
      this.judge.led(leadership, process)
      this.judge.checkStore()
    }
    process.clock.setTimer(0, () => void raise())
  }

  /**
   * A leader begins a fenced transaction, which goes on whatever becomes of its leadership. It takes its mark `takeMs`
   * after it has read the election, and commits `commitMs` after that.
   */
  transact(id: string, name: string, { takeMs = 1, commitMs }: { takeMs?: number; commitMs: number }): void {
    const { process, leaderships } = this.#actor(id)
    const later = (ms: number) => new Promise<void>((resolve) => void process.clock.setTimer(ms, resolve))
    const run = async ({ token }: Leadership): Promise<void> => {
      await later(0)
      const transaction = new ModelTransaction(this.#server, { electionName: name, token })
      await later(1)
      if (!transaction.hasToken()) return
      await later(takeMs)
      if (!transaction.takeMark()) return
      await later(commitMs)
      if (!transaction.commit()) return this.note(`the transaction of ${id} has been aborted`)
      this.note(`${id} commits with the token ${token}`)
      this.judge.committed(name, token)
    }
    const leadership = leaderships.get(name)
    if (leadership !== undefined) void run(leadership)
  }

  crash(id: string): void {
    const actor = this.#actor(id)
    actor.cutUntilMs = Infinity
    actor.process.cut()
    this.judge.harmed(actor.process)
  }

  cut(id: string, forMs: number): void {
    const actor = this.#actor(id)
    const { process } = actor
    const untilMs = this.clock.trueMs() + forMs
    const inFlight = process.requests.length - 1
    actor.cutUntilMs = Math.max(actor.cutUntilMs, untilMs)
    process.cut()
    this.judge.harmed(process, forMs)
    this.clock.setTimer(forMs, () => {
      for (const operation of process.requests.slice(inFlight)) this.judge.timesOut(operation)
      if (actor.cutUntilMs === untilMs) process.heal()
    })
  }

  stall(id: string, forMs: number): void {
    const actor = this.#actor(id)
    actor.stalledUntilMs = this.clock.trueMs() + forMs
    this.judge.harmed(actor.process, forMs)
  }

  /** Promotes a replica that lacks the writes of the last `lagMs`. */
  failOver(lagMs = 0): void {
    const server = this.#server
    const downMs = server.hasIdentity ? 0 : FAILOVER_MS
    const promote = (): void =>
      lagMs === 0 ? server.promote(0) : this.#lose(() => server.promote(downMs + lagMs))
    if (downMs === 0) return promote()
    for (const { process } of this.#actors.values()) this.cut(process.id, downMs + 1)
    this.clock.setTimer(downMs, promote)
  }

  restore(ageMs: number): void {
    if (this.#server.hasIdentity) this.#holes.restored(this.clock.trueMs(), ageMs)
    this.#lose(() => this.#server.restore(ageMs))
  }

  wipe(): void {
    this.#lose(() => this.#server.wipe())
  }

  deleteRow(name: string): void {
    this.#holes.deleted(this.clock.trueMs(), this.#server.read(name))
    this.#lose(() => this.#server.write(this.#server.rows, name, undefined))
  }

  /** A loss harms only the processes whose session or elections it changes. */
  #lose(loss: () => void): void {
    const { sessions, rows } = this.#server
    const [sessionsBefore, rowsBefore] = [new Map(sessions), [...rows.values()]]
    loss()
    const changed = rowsBefore.filter((row) => isElection(row.name) && rows.get(row.name) !== row)
    for (const [id, { process }] of this.#actors)
      if (sessions.get(id) !== sessionsBefore.get(id) || changed.some(({ holder }) => holder === id))
        this.judge.harmed(process)
    this.judge.lostData()
  }

  async #lead({ process, leaderships }: Actor, leadership: Leadership): Promise<void> {
    const { electionName, token } = leadership
    leaderships.set(electionName, leadership)
    this.note(`${process.id} leads ${electionName} with the token ${token}`)
    this.judge.led(leadership, process)
    const reason = await leadership.lost
    this.note(`${process.id} stops leading ${electionName} (${reason})`)
    this.judge.ended(leadership, process, reason)
  }

  #actor(id: string): Actor {
    const known = this.#actors.get(id)
    if (known !== undefined) return known
    const clock = stallable(this.clock.sibling(), () => actor.stalledUntilMs)
    const random = seededRandom(this.#actors.size + 1)
    const process = new ModelProcess(this.#server, id, { clock, random, leaseMs: LEASE_MS })
    const actor: Actor = { process, leaderships: new Map(), stalledUntilMs: 0, cutUntilMs: 0 }
    process.fate = (operation) => this.#fate(process, operation)
    this.#holes.watch(process)
    this.#actors.set(id, actor)
    return actor
  }
}

/** `stallAsync` cannot be called while the clock advances, so this clock holds back its own timers instead. */
function stallable(clock: ManualClock, stalledUntilMs: () => number): ManualClock {
  const gated = (schedule: (fire: () => void) => Timer, run: () => void): Timer => {
    const fire = (): void => {
      const leftMs = stalledUntilMs() - clock.trueMs()
      if (leftMs > 1e-6) timer = clock.setTimer(leftMs, fire)
      else run()
    }
    let timer = schedule(fire)
    return { cancel: () => timer.cancel() }
  }
  return {
    ...clock,
    setTimer: (ms, run) => gated((fire) => clock.setTimer(ms, fire), run),
    afterPoll: (run) => gated((fire) => clock.afterPoll(fire), run),
  }
}
