/**
 * What operators ask of one campaign of `run`: a resignation, a transfer or a drain.
 *
 * A request is final, but a drain can be called off. That makes a difference under `--once-per`, where no other host
 * would repeat the command, so a drain lets it finish, for `--stop-timeout` at most.
 */
import type { HandoverRequest } from '../../../contract/backend.ts'
import type { HandoverListeners } from '../../../election/leadership/handover-requests.ts'
import { formatDuration } from '../../../input/duration.ts'
import { onAbort } from '../../../waiting/abort.ts'
import type { RunLog } from './run-log.ts'
import type { RunPlan } from './run-plan.ts'

/** Why the command has to stop. */
export interface HandoverCause {
  readonly to: string | null
  readonly reason: 'resigned' | 'transferred'
  readonly why: string
}

type DrainPlan = Pick<RunPlan, 'oncePer' | 'stopTimeout'>

export class Handover {
  /** Pass these to `win()`. */
  readonly listeners: HandoverListeners = {
    onHandoverRequest: (request) => this.#begin((this.#request ??= request)),
    onDrain: (calledOff) => this.#drainBegins(calledOff),
  }
  readonly #stopCommand: (cause: HandoverCause) => void
  readonly #plan: DrainPlan
  readonly #log: Pick<RunLog, 'event'>
  readonly #due = new AbortController()
  /** The operator's first request. A later one can only add `force`, which the leadership handles itself. */
  #request: HandoverRequest | undefined
  #cause: HandoverCause | undefined
  /** Set while a drain waits for the command, and ends that wait. */
  #endDrain: (() => void) | undefined

  constructor(plan: DrainPlan, log: Pick<RunLog, 'event'>, stopCommand: (cause: HandoverCause) => void) {
    this.#stopCommand = stopCommand
    this.#plan = plan
    this.#log = log
  }

  /** Undefined while the command may go on. */
  get cause(): HandoverCause | undefined {
    return this.#cause
  }

  /** Whether the cause is an operator's request, and not a drain. */
  get wasRequested(): boolean {
    return this.#request !== undefined
  }

  /** Aborts once there is a `cause`. */
  get due(): AbortSignal {
    return this.#due.signal
  }

  /** Whether a drain waits for the command, which `--restart` then does not start again. */
  get isDraining(): boolean {
    return this.#endDrain !== undefined
  }

  end(): void {
    this.#endDrain?.()
  }

  #begin({ to }: HandoverRequest): void {
    this.#cause =
      to === null
        ? { to, reason: 'resigned', why: 'an operator asks for another leader' }
        : { to, reason: 'transferred', why: `an operator asks for '${to}' as leader` }
    this.#due.abort()
    this.#stopCommand(this.#cause)
  }

  #drainBegins(calledOff: AbortSignal): void {
    const { oncePer, stopTimeout } = this.#plan
    const handOver = (): void => this.#begin(this.#request ?? { to: null })
    if (oncePer === undefined) return handOver()
    this.end()
    const limit = stopTimeout === undefined ? '' : `, for up to ${formatDuration(stopTimeout)}`
    const msg = `this machine is drained, and the command may finish first${limit}`
    this.#log.event({ event: 'waiting', reason: 'drained', msg })
    const timer = stopTimeout === undefined ? undefined : setTimeout(handOver, stopTimeout)
    const unlisten = onAbort(calledOff, () => {
      this.end()
      if (this.#cause === undefined)
        this.#log.event({ event: 'waiting', reason: 'undrained', msg: 'the drain was called off' })
    })
    this.#endDrain = () => {
      this.#endDrain = undefined
      clearTimeout(timer)
      unlisten()
    }
  }
}
