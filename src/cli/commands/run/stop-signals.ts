/**
 * Decides which of the command's processes get the signal of a stop, and when. `CommandRun` decides when they are killed.
 *
 * A planned stop signals only the command, because its children may be doing the batch that it wants to finish. A
 * wrapper that dies of the signal has passed nothing on, so its children take its place. A shell runs its trap only
 * after its foreground child has ended, which may be never, so the rest of the group gets the signal after a delay.
 */
import { exitCodeOfSignal } from '../../terminal/exit-codes.ts'
import type { WardenLink } from './warden-link.ts'
import type { StopReach } from './warden-protocol.ts'

export interface StopSignalOptions {
  readonly warden: Pick<WardenLink, 'send'>
  readonly leaseMs: number
  readonly graceMs: number
  readonly killSignal: NodeJS.Signals
  /** The limit of a planned stop, in ms. @default no limit */
  readonly stopTimeout?: number | undefined
  /** When the rest of the group gets the signal of a planned stop, in ms. @default a lease, or half of `stopTimeout` */
  readonly signalGroupAfter?: number | undefined
}

export class StopSignals {
  readonly #options: StopSignalOptions
  readonly #untilKillMs: () => number | undefined
  /** The signal of the stop, as long as the group has not had it. */
  #heldBack: NodeJS.Signals | undefined
  #hasExited = false
  #isOverdue = false
  #groupTimer: NodeJS.Timeout | undefined
  #orphansTimer: NodeJS.Timeout | undefined
  /** Set while the signal for the processes outside the group is pending. */
  #lateTimer: NodeJS.Timeout | undefined

  /** `untilKillMs` returns undefined if the stop has no limit. */
  constructor(options: StopSignalOptions, untilKillMs: () => number | undefined) {
    this.#options = options
    this.#untilKillMs = untilKillMs
  }

  /** The default leaves the group half of a limited stop. */
  get groupAfterMs(): number {
    const { leaseMs, stopTimeout = Infinity, signalGroupAfter } = this.#options
    return signalGroupAfter ?? Math.min(leaseMs, stopTimeout / 2)
  }

  /** Whether the group was signalled because `groupAfterMs` has passed. */
  get isOverdue(): boolean {
    return this.#isOverdue
  }

  /** Signals the command, or its children if it has exited, and the rest of the group later. */
  toCommand(signal: NodeJS.Signals): void {
    if (this.groupAfterMs === 0) return this.toGroup(signal)
    this.#heldBack = signal
    this.#send(signal, this.#hasExited ? 'orphans' : 'command')
    this.#groupTimer = setTimeout(() => {
      this.#isOverdue = true
      this.widen()
    }, this.groupAfterMs)
    if (this.#hasExited) this.#signalOthersLate()
  }

  toGroup(signal: NodeJS.Signals): void {
    this.#send(signal, 'group')
    this.#signalOthersLate()
  }

  /** Sends a signal that was held back to the rest of the group now. */
  widen(): void {
    if (this.#heldBack === undefined) return
    this.end()
    this.#send(this.#heldBack, 'group')
    this.#heldBack = undefined
    this.#signalOthersLate()
  }

  /** Call this when the command has exited and left processes behind. `isStopping`: it had been signalled. */
  commandExited(exitCode: number, isStopping: boolean): void {
    this.#hasExited = true
    if (!isStopping) return
    this.#signalOthersLate()
    const signal = this.#heldBack
    if (signal === undefined) return
    // A command that has handled the signal may have passed it on, so its children first get some time to end.
    const delayMs = exitCode === exitCodeOfSignal(signal) ? 0 : this.#options.graceMs
    this.#orphansTimer = setTimeout(() => this.#send(signal, 'orphans'), delayMs)
  }

  /** Processes that are still waiting for their signal must get it before the new end. */
  killMoved(): void {
    if (this.#lateTimer !== undefined) this.#signalOthersLate()
  }

  end(): void {
    for (const timer of [this.#groupTimer, this.#orphansTimer, this.#lateTimer]) clearTimeout(timer)
  }

  /**
   * Signals the processes that the group's signal does not reach, since the stop would otherwise wait for them. This is
   * delayed, because the command may have signalled them itself, and many programs exit immediately on a second signal.
   * They keep half of the remaining time.
   */
  #signalOthersLate(): void {
    const { graceMs, killSignal, warden } = this.#options
    const leftMs = this.#untilKillMs()
    clearTimeout(this.#lateTimer)
    this.#lateTimer = setTimeout(
      () => {
        this.#lateTimer = undefined
        warden.send({ type: 'signal-children', signal: killSignal })
      },
      leftMs === undefined ? graceMs : Math.max(0, leftMs / 2),
    )
  }

  #send(signal: NodeJS.Signals, reach: StopReach): void {
    this.#options.warden.send({ type: 'stop', signal, reach })
  }
}
