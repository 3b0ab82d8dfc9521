/**
 * The signal handling of `run`. The handlers are installed before any heavy import, so that `run` also stops gracefully
 * during startup.
 */
import { REPEATED_WITHIN_MS } from '../../election/first-signal.ts'
import { hasTerminal, withoutIgnored } from './hangup.ts'

export type SignalReach = 'command' | 'group'

export interface SignalListener {
  /** Passes the signal to the command, or to its whole process group. */
  forward(signal: NodeJS.Signals, reach: SignalReach): void
  /** Called on Ctrl+Z. */
  notSuspended(): void
  /** Called once, on TERM or INT, or on a signal that ends the wait while no command is running. */
  stop(signal: NodeJS.Signals): void
  /** Called on a second TERM or INT while a command is running. */
  killNow(): void
  /** Whether a command is running or about to start. */
  hasCommand(): boolean
}

const STOPPING: readonly NodeJS.Signals[] = ['SIGTERM', 'SIGINT']
/** A program uses these to reload or to finish its jobs, whereas they would kill or suspend its children. */
const FOR_COMMAND: readonly NodeJS.Signals[] = ['SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGTSTP']
/** A terminal sends these to a whole process group. */
const FOR_GROUP: readonly NodeJS.Signals[] = ['SIGQUIT', 'SIGWINCH', 'SIGCONT']
/** Under `stty tostop`, a terminal answers each write from the background with TTOU, so a handler would loop there. */
const WITHOUT_TERMINAL: readonly NodeJS.Signals[] = ['SIGTTIN', 'SIGTTOU']

export class SignalInbox {
  readonly #hasTerminal: () => boolean
  /** A closed terminal is gone by the time that its HUP arrives. */
  readonly #hadTerminal: boolean
  #listener: SignalListener | undefined
  readonly #early: NodeJS.Signals[] = []
  readonly #killNow = new AbortController()
  /** Aborts on a second TERM or INT while no command is running, after which `run` exits without waiting for anything. */
  readonly hurried: AbortSignal = this.#killNow.signal
  /** Resolves at a signal that stops `run`, if it arrives before a listener is attached. */
  readonly stoppedEarly: Promise<NodeJS.Signals>
  #stopEarly: (signal: NodeJS.Signals) => void = () => undefined
  #stoppedBy: { readonly signal: NodeJS.Signals; readonly atMs: number } | undefined

  constructor(terminal = { isOpen: hasTerminal }) {
    this.#hasTerminal = terminal.isOpen
    this.#hadTerminal = terminal.isOpen()
    this.stoppedEarly = new Promise((resolve) => (this.#stopEarly = resolve))
    const caught = [...STOPPING, ...FOR_COMMAND, ...FOR_GROUP, ...(this.#hadTerminal ? [] : WITHOUT_TERMINAL)]
    for (const signal of withoutIgnored(caught)) process.on(signal, () => this.#receive(signal))
    // A write to a closed stderr must fail with an error instead of killing the supervisor.
    process.on('SIGPIPE', () => undefined)
  }

  get wasStopped(): boolean {
    return this.#stoppedBy !== undefined
  }

  /** Restores the default action of TERM and INT, and ends the process if one of them has already arrived. */
  stopCatching(): void {
    for (const signal of STOPPING) process.removeAllListeners(signal)
    if (this.wasStopped) process.kill(process.pid, 'SIGTERM')
  }

  /** Sets the listener, and delivers the signals that arrived before it. */
  attach(listener: SignalListener): void {
    this.#listener = listener
    for (const signal of this.#early.splice(0)) this.#deliver(signal, listener)
  }

  #receive(signal: NodeJS.Signals): void {
    if (this.#listener !== undefined) return this.#deliver(signal, this.#listener)
    this.#early.push(signal)
    if (this.#endsWaiting(signal)) this.#stopEarly(signal)
  }

  /** Without a terminal, HUP means a reload, which deploy tools send to every host, whether it leads or not. */
  #endsWaiting(signal: NodeJS.Signals): boolean {
    return STOPPING.includes(signal) || signal === 'SIGQUIT' || (signal === 'SIGHUP' && this.#hadTerminal)
  }

  #reachOf(signal: NodeJS.Signals): SignalReach {
    const isHangup = signal === 'SIGHUP' && this.#hadTerminal && !this.#hasTerminal()
    return isHangup || FOR_GROUP.includes(signal) ? 'group' : 'command'
  }

  #deliver(signal: NodeJS.Signals, listener: SignalListener): void {
    if (signal === 'SIGTSTP' && this.#hadTerminal) listener.notSuspended()
    const stops = STOPPING.includes(signal)
    if (!stops && listener.hasCommand()) return listener.forward(signal, this.#reachOf(signal))
    if (!this.#endsWaiting(signal)) return
    const atMs = performance.now()
    if (this.#stoppedBy === undefined) {
      this.#stoppedBy = { signal, atMs }
      listener.stop(signal)
    } else if (
      stops &&
      (signal !== this.#stoppedBy.signal || atMs - this.#stoppedBy.atMs > REPEATED_WITHIN_MS)
    ) {
      if (listener.hasCommand()) listener.killNow()
      else this.#killNow.abort()
    }
  }
}
