/** Three replicas run cron jobs under seeded kills, pauses, deploys, clock skew and store outages. */
import type { JobRun } from '../../src/jobs/index.ts'
import { between } from '../../src/seams/random.ts'
import { pause } from '../../src/waiting/pause.ts'
import { START, World, type Replica } from './replicas.ts'

const PERIOD_MS = 10_000
const MODES = ['skip', 'skip', 'skip', 'skip', 'repeat'] as const
/** Long enough for every fault to end, and for each job to run again. */
const HEALING_MS = 200_000

export interface Verdict {
  /** The counts cover the jobs in the default mode. */
  readonly counts: { ticks: number; completed: number; interrupted: number; missed: number; faults: number }
  readonly violations: readonly string[]
}

/** Plays `ticks` ticks in the default mode, and a quarter as many in the mode `repeat`. */
export function playFleet(seed: number, ticks: number): Promise<Verdict> {
  return new Fleet(seed).play(ticks / MODES.filter((mode) => mode === 'skip').length)
}

class Fleet {
  readonly #world: World
  readonly #replicas: Replica[] = []
  /** By job and tick. */
  readonly #begun = new Map<string, number>()
  readonly #completed = new Set<string>()
  readonly #running = new Map<string, { readonly run: JobRun; readonly replica: Replica }>()
  readonly #violations: string[] = []
  #started = 0

  constructor(seed: number) {
    this.#world = new World({ seed })
  }

  async play(rounds: number): Promise<Verdict> {
    const world = this.#world
    const endMs = START + rounds * PERIOD_MS
    for (const slot of [0, 1, 2]) this.#start(slot)
    await world.pass(PERIOD_MS / 2)
    let faults = 0
    for (; world.clock.wallMs() < endMs; faults++) {
      const slot = Math.floor(this.#upTo(3))
      await world.pass(this.#upTo(60_000))
      // Half of the faults strike while their replica is recording a start.
      const untilTickMs = PERIOD_MS - (this.#replicas[slot]!.clock.wallMs() % PERIOD_MS)
      if (this.#upTo(1) < 0.5) await world.pass(untilTickMs + this.#upTo(100))
      this.#strike(slot)
    }
    await world.pass(HEALING_MS)
    const verdict = this.#judge(endMs, faults)
    await world.close()
    return verdict
  }

  #start(slot: number): void {
    const replica = this.#world.start(`r${++this.#started}`, {
      catchUpMs: 1000 + this.#upTo(30_000),
      drainMs: 5000,
    })
    // The first replicas agree on when the jobs were created.
    if (this.#started > 3) replica.skewMs = this.#skew()
    this.#world.space.delayReplies(replica.backend, this.#upTo(30))
    for (const [index, onInterrupted] of MODES.entries()) {
      const job = `job-${index}`
      replica.jobs.cron(job, '*/10 * * * * *', (run) => this.#work(job, replica, run), { onInterrupted })
    }
    this.#replicas[slot] = replica
  }

  async #work(job: string, replica: Replica, run: JobRun): Promise<void> {
    const key = `${job} ${+run.tick}`
    const other = this.#running.get(job)
    if (other?.replica.isDead === false && other.run.isValid())
      this.#violations.push(`${key} overlaps another run`)
    if (!run.isValid()) this.#violations.push(`${key} began without a lease`)
    this.#running.set(job, { run, replica })
    this.#begun.set(key, (this.#begun.get(key) ?? 0) + 1)
    await pause(replica.clock, this.#upTo(this.#upTo(1) < 0.03 ? 25_000 : 800), run.signal)
    this.#completed.add(key)
  }

  #strike(slot: number): void {
    const { space } = this.#world
    const replica = this.#replicas[slot]!
    const faults = [
      () => this.#restart(slot),
      () => [0, 1, 2].forEach((each) => this.#restart(each)),
      () => this.#deploy(slot),
      () => this.#pause(replica),
      () => this.#cutOff([replica]),
      () => this.#cutOff([...this.#replicas]),
      () => space.loseReplies(replica.backend, Math.ceil(this.#upTo(20))),
      () => space.restart(),
      () => (replica.skewMs = this.#skew()),
    ]
    if (!replica.isDead) faults[Math.floor(this.#upTo(faults.length))]!()
  }

  #restart(slot: number): void {
    if (this.#replicas[slot]!.isDead) return
    this.#replicas[slot]!.kill()
    this.#later(() => this.#start(slot))
  }

  #deploy(slot: number): void {
    void this.#replicas[slot]!.jobs.close()
    this.#start(slot)
  }

  #pause(replica: Replica): void {
    replica.pause()
    this.#later(() => replica.isDead || replica.resume())
  }

  #cutOff(replicas: readonly Replica[]): void {
    const { space } = this.#world
    for (const { backend } of replicas) space.disconnect(backend)
    this.#later(() => replicas.forEach(({ backend }) => space.reconnect(backend)))
  }

  #judge(endMs: number, faults: number): Verdict {
    const violations = [...this.#violations]
    const counts = { ticks: 0, completed: 0, interrupted: 0, missed: 0, faults }
    const interrupted = new Set(
      this.#world.reported('JOB_INTERRUPTED').map(({ job, tick }) => `${job} ${tick}`),
    )
    const missed = new Set<string>()
    for (const { job, tick, lastTick } of this.#world.reported('JOB_MISSED'))
      for (let each = tick; each <= lastTick; each += PERIOD_MS) missed.add(`${job} ${each}`)
    const fateOf = (key: string) => {
      if (this.#completed.has(key)) return 'completed'
      if (interrupted.has(key)) return 'interrupted'
      return missed.has(key) && !this.#begun.has(key) ? 'missed' : undefined
    }
    for (const [index, mode] of MODES.entries()) {
      for (let tick = START + PERIOD_MS; tick <= endMs; tick += PERIOD_MS) {
        const key = `job-${index} ${tick}`
        const starts = this.#begun.get(key) ?? 0
        const fate = fateOf(key)
        if (starts > (mode === 'skip' ? 1 : 3)) violations.push(`${key} began ${starts} times`)
        if (fate === undefined) violations.push(`${key} neither ran to its end nor was reported`)
        else if (mode === 'skip') counts[fate]++
        if (mode === 'skip') counts.ticks++
      }
    }
    return { counts, violations }
  }

  /** Usually a few ms, so that replicas race, and sometimes more than a period. */
  #skew(): number {
    const maxMs = this.#upTo(1) < 0.7 ? 20 : 15_000
    return between(this.#world.random, -maxMs, maxMs)
  }

  #later(act: () => unknown): void {
    this.#world.clock.setTimer(this.#upTo(40_000), act)
  }

  #upTo(max: number): number {
    return between(this.#world.random, 0, max)
  }
}
