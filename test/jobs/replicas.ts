/** Replicas that share a store in virtual time. Each has a clock of its own, and can be paused or killed. */
import { onTestFinished } from 'vitest'
import { memorySpace, type MemorySpace } from '../../src/backends/memory.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { isMandateError, type MandateErrorCode, type MandateErrorDetails } from '../../src/errors.ts'
import { createJobs, type Jobs, type JobsOptions, type JobWork } from '../../src/jobs/index.ts'
import type { Clock } from '../../src/seams/clock.ts'
import type { Random } from '../../src/seams/random.ts'
import { manualClock, type ManualClock } from '../../src/testing/manual-clock.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'
import { pause } from '../../src/waiting/pause.ts'
import { databaseStore, memoryStore, type Store } from './stores.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
export const START = Date.UTC(2027, 0, 1)

export interface Run {
  readonly replica: string
  readonly tick: number
  readonly attempt: number
  readonly atMs: number
}

export class World {
  readonly clock: ManualClock
  readonly random: Random
  /** The store, unless the world is `onDatabase`. */
  readonly space: MemorySpace
  readonly store: Store
  readonly leaseMs: number
  readonly runs: Run[] = []
  readonly failures: unknown[] = []
  readonly advice: string[] = []
  readonly #replicas: Replica[] = []

  constructor({ seed = 1, wallMs = START, leaseMs = 10_000, onDatabase = false } = {}) {
    this.clock = manualClock({ wallMs })
    this.random = seededRandom(seed)
    this.space = memorySpace({ clock: this.clock, random: this.random })
    this.store = onDatabase ? databaseStore(this.clock, this.random) : memoryStore(this.space)
    this.leaseMs = leaseMs
  }

  start(id: string, options: Partial<JobsOptions> = {}): Replica {
    const replica = new Replica(this, id, options)
    this.#replicas.push(replica)
    return replica
  }

  backend(candidateId: string, clock: Clock = this.clock): Backend {
    return this.store.connect({
      clock,
      candidateId,
      leaseMs: this.leaseMs,
      logger: { warn: (line: string) => void this.advice.push(line) },
      onBackgroundFailure: ({ error }) => this.failures.push(error),
    })
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms)
  }

  /** Lets `ms` pass, within which `promise` has to settle. */
  async settle<T>(promise: Promise<T>, ms = 0): Promise<T> {
    promise.catch(() => undefined)
    await this.pass(ms)
    return Promise.race([promise, Promise.reject(new Error(`still pending after ${ms} ms`))])
  }

  reported<Code extends MandateErrorCode>(code: Code): MandateErrorDetails[Code][] {
    return this.failures.filter((error) => isMandateError(error, code)).map(({ details }) => details)
  }

  /** The replica that began the latest run. */
  get runner(): Replica {
    return this.#replicas.find(({ id }) => id === this.runs.at(-1)?.replica)!
  }

  /** Also closes killed replicas, because their elections watch the real machine for `mandate drain`. */
  async close(): Promise<void> {
    for (const replica of this.#replicas) {
      replica.resume()
      void replica.backend.close()
      for (const job of replica.jobs.state.running) replica.jobs.leadershipOf(job)?.fail('the test is over')
    }
    await this.pass(3 * this.leaseMs)
  }
}

export class Replica {
  readonly id: string
  readonly clock: Clock
  readonly backend: Backend
  readonly jobs: Jobs
  /** How far the wall clock is ahead. */
  skewMs = 0
  isDead = false
  readonly #world: World
  /** The timers that fell due during a pause. Undefined while the process runs. */
  #overdue: (() => void)[] | undefined

  constructor(world: World, id: string, options: Partial<JobsOptions>) {
    this.id = id
    this.#world = world
    this.clock = {
      ...world.clock,
      wallMs: () => world.clock.wallMs() + this.skewMs,
      setTimer: (ms, fire) => this.#schedule((due) => world.clock.setTimer(ms, due), fire),
      afterPoll: (run) => this.#schedule((due) => world.clock.afterPoll(due), run),
    }
    this.backend = world.backend(id, this.clock)
    this.jobs = createJobs({ name: 'jobs', backend: this.backend, timezone: 'UTC', ...options })
  }

  /** Work that notes its start, takes `ms` unless it is aborted, and returns the replica's id. */
  work(ms = 0): JobWork<string> {
    return async ({ tick, attempt, signal }) => {
      this.#world.runs.push({ replica: this.id, tick: +tick, attempt, atMs: this.#world.clock.wallMs() })
      if (ms > 0) await pause(this.clock, ms, signal)
      return this.id
    }
  }

  pause(): void {
    this.#overdue ??= []
  }

  resume(): void {
    const overdue = this.#overdue ?? []
    this.#overdue = undefined
    for (const fire of overdue) this.#world.clock.setTimer(0, fire)
  }

  kill(): void {
    this.isDead = true
    this.pause()
    this.#world.store.faults.crash(this.backend)
  }

  #schedule(set: Clock['afterPoll'], fire: () => void): ReturnType<Clock['afterPoll']> {
    let isCancelled = false
    const due = (): void => {
      if (this.#overdue !== undefined) this.#overdue.push(due)
      else if (!isCancelled) fire()
    }
    const timer = set(due)
    return {
      cancel: () => {
        isCancelled = true
        timer.cancel()
      },
    }
  }
}

/** A world that is closed when the running test ends. */
export function testWorld(options: ConstructorParameters<typeof World>[0] = {}): World {
  const world = new World(options)
  onTestFinished(() => world.close())
  return world
}
