/**
 * Connects the jobs of one replica, and ends them in order. The shutdown signal only *stops* them: their runs end and
 * the connection is released, but requests such as `trigger()` still work. `close()` ends those too.
 */
import type { OngoingFailure } from '../contract/backend.ts'
import { RetryRule } from '../election/campaign/retry-rule.ts'
import type { ElectionSettings } from '../election/options.ts'
import { useShutdownSignal } from '../election/shutdown-signal.ts'
import { MandateError } from '../errors.ts'
import { onAbort, orAborted } from '../waiting/abort.ts'
import { closeAndWait } from '../waiting/close-and-wait.ts'
import type { Jobs } from './api.ts'
import type { JobSet } from './job-set.ts'
import type { SharedDeps } from './loop/deps.ts'
import type { Requests } from './operations/requests.ts'
import type { Phase } from './state.ts'
import { stayConnected } from './stay-connected.ts'
import type { MemberList } from './store/member-list.ts'

/** The stages of the end, in their order. The parts need their signals before the `Lifecycle` exists. */
export class EndStages {
  /** Aborts at the shutdown signal, at `close()`, or when the backend closes. */
  readonly closeBegins = new AbortController()
  /** Aborts when the runs have ended. */
  readonly stopped = new AbortController()
  /** Aborts only at the end of `close()`, and ends the requests and reads of callers. */
  readonly closed = new AbortController()
}

interface LifecycleParts {
  /** The public object, by which a run is recognized that would wait for its own end. */
  readonly owner: Jobs
  readonly settings: ElectionSettings
  readonly drainMs: number
  readonly shutdownSignal: AbortSignal | undefined
  readonly stages: EndStages
  readonly jobs: JobSet
  readonly shared: SharedDeps
  readonly members: MemberList
  readonly requests: Requests
}

export class Lifecycle {
  readonly #parts: LifecycleParts
  readonly #leaveSignal: (() => void) | undefined
  readonly #connected: Promise<void>
  /** Has a handler of its own, because a process that only sends requests or calls `run()` gets their errors instead. */
  readonly #firstConnection = Promise.withResolvers<void>()
  readonly #hasStopped = Promise.withResolvers<void>()
  #ready: Promise<void> | undefined
  #phase: Phase
  #failure: OngoingFailure | undefined
  #stopping: Promise<void> | undefined
  #closing: Promise<void> | undefined

  /** Connects in the background. */
  constructor(parts: LifecycleParts) {
    const { owner, settings, shutdownSignal: signal, stages } = (this.#parts = parts)
    this.#phase = { type: 'connecting', since: this.#nowMs }
    this.#firstConnection.promise.catch(() => undefined)
    this.#connected = this.#connect()
    this.#leaveSignal = useShutdownSignal(signal, settings)
    if (signal !== undefined)
      onAbort(
        stages.stopped.signal,
        onAbort(signal, () => void closeAndWait(owner, settings.env, () => this.#stop())),
      )
  }

  get phase(): Phase {
    return this.#phase
  }

  /** What keeps the jobs from connecting. */
  get failure(): OngoingFailure | undefined {
    return this.#failure
  }

  get ready(): Promise<void> {
    return (this.#ready ??= this.#firstConnection.promise.then())
  }

  get stopped(): Promise<void> {
    return this.#hasStopped.promise
  }

  get takesJobs(): boolean {
    return this.#stopping === undefined
  }

  /** A run that `close()` waits for may still send requests. */
  get takesRequests(): boolean {
    return this.#closing === undefined || !this.#parts.requests.isDetached
  }

  close(): Promise<void> {
    const { owner, settings } = this.#parts
    return closeAndWait(owner, settings.env, () => (this.#closing ??= this.#close()))
  }

  closedError(): MandateError {
    return new MandateError('CLOSED', `the jobs '${this.#parts.settings.name}' are closed`, { what: 'jobs' })
  }

  get #nowMs(): number {
    return this.#parts.settings.backend.env.clock.wallMs()
  }

  #connect(): Promise<void> {
    const { owner, settings, stages, jobs, shared, members } = this.#parts
    const retryRule = new RetryRule(shared.backend, 'campaign')
    return stayConnected(
      settings,
      { signal: stages.stopped.signal, beforeClose: owner.close },
      {
        connected: () => {
          this.#failure = undefined
          this.#firstConnection.resolve()
          shared.controls.listen()
          // The previous session may have ended because the store has lost its data.
          if (this.#phase.type === 'ready')
            for (const job of jobs.current.values()) void job.sessionReplaced()
          members.connected()
          if (this.#phase.type !== 'closed') this.#phase = { type: 'ready', since: this.#nowMs }
        },
        failed: (error) => {
          this.#failure = { error, since: this.#failure?.since ?? this.#nowMs }
          if (!retryRule.retries(error)) this.#firstConnection.reject(error)
        },
      },
    )
  }

  async #close(): Promise<void> {
    const { requests, stages } = this.#parts
    await this.#stop()
    await requests.closeLate(this.closedError())
    stages.closed.abort(this.closedError())
  }

  /** All that the shutdown signal does, and the first part of `close()`. */
  #stop(): Promise<void> {
    const { owner, settings } = this.#parts
    return (this.#stopping ??= settings.closeLimit
      .during(owner, settings, () => this.#endRunsAndDisconnect())
      .then(this.#hasStopped.resolve))
  }

  async #endRunsAndDisconnect(): Promise<void> {
    const { settings, drainMs, stages, jobs, shared, requests } = this.#parts
    const { backend, list, controls, board } = shared
    this.#phase = { type: 'closed', since: this.#nowMs }
    this.#firstConnection.resolve()
    // Listeners call `close()` again, which has to find `#stopping`.
    queueMicrotask(() => stages.closeBegins.abort())
    const interrupt = (): void => jobs.all.forEach((job) => job.interrupt())
    const limit = drainMs === Infinity ? undefined : backend.env.clock.setTimer(drainMs, interrupt)
    const { signal } = settings.closeLimit
    onAbort(signal, () => jobs.all.forEach((job) => job.giveUpOnStore()))
    for (const job of jobs.all) job.shutdownBegins()
    await jobs.close()
    limit?.cancel()
    await requests.detach(signal!)
    // The controls stay open until now, so that a cancellation can end a run that holds up `close()`.
    const withdrawing = orAborted(board.close(), signal!)
    await Promise.all([list.close(signal), controls.close(this.closedError(), signal), withdrawing])
    stages.stopped.abort(this.closedError())
    await this.#connected
    settings.releaseId()
    this.#leaveSignal?.()
  }
}
