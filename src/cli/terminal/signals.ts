/**
 * The signals of `run`. They are caught before anything heavy is imported, so that `run` also stops in order while it
 * starts.
 */
import { REPEATED_WITHIN_MS } from '../../election/first-signal.ts'
import { withoutIgnored } from './hangup.ts'

export interface SignalListener {
  /** Passes the signal to the command. */
  forward(signal: NodeJS.Signals): void
  /** Called once: at TERM or INT, or at HUP or QUIT while no command runs. */
  stop(signal: NodeJS.Signals): void
  /** Called at a second TERM or INT while a command runs. */
  hurry(): void
  /** Whether the leadership has a command, which may be just starting. */
  hasCommand(): boolean
}

const stopping = ['SIGTERM', 'SIGINT'] as const
/** These stop `run` while it waits. A command may use them for itself, as for a reload. */
const endsWaiting = ['SIGHUP', 'SIGQUIT'] as const
const passedOn = ['SIGUSR1', 'SIGUSR2', 'SIGWINCH', 'SIGCONT'] as const

export class SignalInbox {
  #listener: SignalListener | undefined
  readonly #early: NodeJS.Signals[] = []
  /** Resolves at a second TERM or INT while no command runs: then nothing is waited for any more. */
  readonly hurried: Promise<void>
  #hurry: () => void = () => undefined
  /** Resolves at a signal that stops `run`, if it arrives before a listener is attached. */
  readonly stoppedEarly: Promise<NodeJS.Signals>
  #stopEarly: (signal: NodeJS.Signals) => void = () => undefined
  #stoppedBy: { readonly signal: NodeJS.Signals; readonly atMs: number } | undefined

  constructor() {
    this.hurried = new Promise((resolve) => (this.#hurry = resolve))
    this.stoppedEarly = new Promise((resolve) => (this.#stopEarly = resolve))
    for (const signal of withoutIgnored([...stopping, ...endsWaiting, ...passedOn]))
      process.on(signal, () => this.#receive(signal))
    // Writing to a closed stderr must fail, and not end the supervisor.
    process.on('SIGPIPE', () => undefined)
  }

  get wasStopped(): boolean {
    return this.#stoppedBy !== undefined
  }

  /** Lets TERM and INT end this process, also one that has arrived already. */
  stopCatching(): void {
    for (const signal of stopping) process.removeAllListeners(signal)
    if (this.wasStopped) process.kill(process.pid, 'SIGTERM')
  }

  /** Also delivers earlier signals. */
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
      if (listener.hasCommand()) listener.hurry()
      else this.#hurry()
    }
  }
}
