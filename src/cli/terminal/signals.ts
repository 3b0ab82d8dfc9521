/**
 * The signal handling of `run`. The handlers are installed before any heavy import, so that `run` also stops gracefully
 * during startup.
 */
import { REPEATED_WITHIN_MS } from '../../election/first-signal.ts'
import { withoutIgnored } from './hangup.ts'

export interface SignalListener {
  /** Passes the signal to the command. */
  forward(signal: NodeJS.Signals): void
  /** Called once, on TERM or INT, or on HUP or QUIT while no command is running. */
  stop(signal: NodeJS.Signals): void
  /** Called on a second TERM or INT while a command is running. */
  killNow(): void
  /** Whether a command is running or about to start. */
  hasCommand(): boolean
}

const stopping = ['SIGTERM', 'SIGINT'] as const
/** These signals stop `run` only while it is waiting. A running command may need them, for example to reload. */
const endsWaiting = ['SIGHUP', 'SIGQUIT'] as const
const passedOn = ['SIGUSR1', 'SIGUSR2', 'SIGWINCH', 'SIGCONT'] as const

export class SignalInbox {
  #listener: SignalListener | undefined
  readonly #early: NodeJS.Signals[] = []
  readonly #killNow = new AbortController()
  /** Aborts on a second TERM or INT while no command is running, after which `run` exits without waiting for anything. */
  readonly hurried: AbortSignal = this.#killNow.signal
  /** Resolves at a signal that stops `run`, if it arrives before a listener is attached. */
  readonly stoppedEarly: Promise<NodeJS.Signals>
  #stopEarly: (signal: NodeJS.Signals) => void = () => undefined
  #stoppedBy: { readonly signal: NodeJS.Signals; readonly atMs: number } | undefined

  constructor() {
    this.stoppedEarly = new Promise((resolve) => (this.#stopEarly = resolve))
    for (const signal of withoutIgnored([...stopping, ...endsWaiting, ...passedOn]))
      process.on(signal, () => this.#receive(signal))
    // A write to a closed stderr must fail with an error instead of killing the supervisor.
    process.on('SIGPIPE', () => undefined)
  }

  get wasStopped(): boolean {
    return this.#stoppedBy !== undefined
  }

  /** Restores the default action of TERM and INT, and ends the process if one of them has already arrived. */
  stopCatching(): void {
    for (const signal of stopping) process.removeAllListeners(signal)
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
    if (!(passedOn as readonly string[]).includes(signal)) this.#stopEarly(signal)
  }

  #deliver(signal: NodeJS.Signals, listener: SignalListener): void {
    const stops = (stopping as readonly string[]).includes(signal)
    if (!stops && listener.hasCommand()) return listener.forward(signal)
    if (!stops && !(endsWaiting as readonly string[]).includes(signal)) return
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
