/**
 * What this replica still has to do for one job: the ticks that it has asked for, their callers, and whatever else the
 * record does not show yet. It feeds all that to `decide()`, and carries out the parts of a decision that need no store.
 */
import type { Timer } from '../seams/clock.ts'
import type { JobWork } from './attempt.ts'
import { decide, type Step } from './decide.ts'
import { NOTHING_PENDING, withAsked, withoutAsked } from './facts.ts'
import type { Facts, Freshness, Pending, RunId } from './facts.ts'
import type { JobDeps } from './job-deps.ts'
import { withVerdictsNow } from './skipped-ticks.ts'
import { TickCall, type TickPlan } from './tick-call.ts'
import { SLEEP_MAX_MS, type Timetable } from './timetable.ts'

export class Agenda {
  /** Only a job of `cron()` or `every()` has a timetable, and work of its own. */
  cron: { readonly timetable: Timetable; readonly work: JobWork } | undefined
  readonly #deps: JobDeps
  readonly #poll: () => void
  /** The calls by tick. A call stays for as long as its tick waits or runs here. */
  readonly #calls = new Map<number, TickCall>()
  /** The call whose start is being recorded, or whose work runs. */
  #running: TickCall | undefined
  #wasCalled = false
  #pending = NOTHING_PENDING
  #timer: Timer | undefined

  /** `poll` is called at the time when the latest decision wants the record to be read again. */
  constructor(deps: JobDeps, poll: () => void) {
    this.#deps = deps
    this.#poll = poll
  }

  /** Whether `run()` or node-cron has asked for the job since its controls last changed, as they do at `forget()`. */
  get isRequested(): boolean {
    if (this.cron === undefined && !this.#deps.record.isLost && this.#wasCalled) return true
    return [...this.#calls.values()].some(({ plan }) => plan.source !== 'cron')
  }

  callFor(tick: number): TickCall | undefined {
    return this.#calls.get(tick)
  }

  add(plan: TickPlan): TickCall {
    const call = new TickCall(plan)
    this.#calls.set(plan.tick, call)
    this.#wasCalled = true
    this.#enqueue(call)
    return call
  }

  update(change: (pending: Pending) => Pending): void {
    this.#pending = change(this.#pending)
  }

  controlsChanged(): void {
    this.#wasCalled = this.#calls.size > 0
  }

  facts(freshness: Freshness, nowMs = this.#deps.backend.env.clock.wallMs()): Facts {
    const { job, record, controls, settings, election } = this.#deps
    return {
      record: record.newest,
      isRecordLost: record.isLost,
      controls: controls.of(job),
      pending: this.#pending,
      freshness,
      nowMs,
      settings,
      timetable: this.cron?.timetable,
      replica: election.candidateId,
    }
  }

  /** Decides, settles the finished calls, sets the timer and sends the reports. The caller performs the step. */
  decide(facts: Facts, readError?: unknown): Step {
    const { reports, knownRecord, pending, step, pollAtMs } = decide(facts)
    this.#pending = pending
    if (readError !== undefined)
      for (const { tick } of pending.givenUp) this.#calls.get(tick)?.fail(readError)
    this.#settleCalls()
    this.#pollAt(pollAtMs)
    for (const report of reports) this.#deps.reports.send(report, knownRecord)
    return step
  }

  /**
   * Takes the call for `run` off the queue during `attempt`, and queues it again afterwards, so that the next decision
   * can retry or drop it. node-cron runs its task at most once for each call, so its tick returns only if the work never
   * began.
   */
  async during(run: RunId, attempt: (call: TickCall | undefined) => Promise<void>): Promise<void> {
    const call = run.kind === 'tick' ? this.#calls.get(run.tick) : undefined
    if (call !== undefined) this.#pending = withoutAsked(this.#pending, run.tick)
    this.#running = call
    try {
      await attempt(call)
    } finally {
      this.#running = undefined
      if (call !== undefined && (call.plan.source !== 'node-cron' || call.attempt === undefined))
        this.#enqueue(call)
    }
  }

  /** Hands an error that is not retried to the waiting caller of `run()`. Returns false if it has not done so. */
  failCaller(error: unknown): boolean {
    const [asked] = this.#pending.asked
    if (asked === undefined || this.cron !== undefined || this.#deps.retryRule.retries(error)) return false
    this.#calls.get(asked.tick)?.fail(error)
    this.#pending = withoutAsked(this.#pending, asked.tick)
    this.#settleCalls()
    return true
  }

  leaveTicksToOthers(): void {
    const facts = this.facts('remembered')
    const decision = decide(facts)
    this.#timer?.cancel()
    for (const { tick } of decision.pending.asked) this.#deps.reports.leftToOthers(tick)
    const { pending, reports } = withVerdictsNow(facts)
    for (const report of reports) this.#deps.reports.send(report, decision.knownRecord)
    this.#pending = { ...pending, asked: [] }
    this.#settleCalls()
  }

  #enqueue({ plan: { tick, deadline } }: TickCall): void {
    const askedAtMs = this.#deps.backend.env.clock.wallMs()
    this.#pending = withAsked(this.#pending, { tick, deadline, askedAtMs })
  }

  #settleCalls(): void {
    for (const [tick, call] of this.#calls) {
      if (call === this.#running || this.#pending.asked.some((asked) => asked.tick === tick)) continue
      this.#calls.delete(tick)
      call.settle(this.#deps.record.newest, this.#deps.election.candidateId)
    }
  }

  #pollAt(atMs: number): void {
    const { clock } = this.#deps.backend.env
    this.#timer?.cancel()
    if (atMs === Infinity) return
    const leftMs = Math.max(0, Math.ceil(atMs - clock.wallMs()))
    this.#timer = clock.setTimer(Math.min(leftMs, SLEEP_MAX_MS), () =>
      leftMs > SLEEP_MAX_MS ? this.#pollAt(atMs) : this.#poll(),
    )
  }
}
