/** The supervisor's side of its guard: starts it, talks to it, and kills the command if the guard dies. */
import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { MandateError } from '../../../errors.ts'
import type { FromGuard, ToGuard } from './guard-protocol.ts'
import { killUnreported, ProcessTree, unmarked } from './process-tree.ts'
import { Watchdog } from './watchdog.ts'
import { isProcessLimit } from '../../../errors/system-errors.ts'

const YARN_LOADER = /--(require|experimental-loader)[ =]("[^"]*\.pnp\.[^"]*"|\S*\.pnp\.\S*)/g

export interface GuardEvents {
  message(message: FromGuard): void
  /** Called after the guard has died, and the command with all that it has started. */
  lost(reason: string): void
}

/** A Node.js process starts in some 40 ms. */
const START_MAX_MS = 10_000
const AT_LIMIT = 'the limit on processes and threads may be reached'
const TOO_LATE = `did not start within ${START_MAX_MS / 1000} s: this machine has too little CPU time or memory left, or ${AT_LIMIT}`

function guardFailure(reason: string): MandateError {
  const hint = isProcessLimit(reason) ? `; ${AT_LIMIT}` : ''
  return new MandateError('INTERNAL', `The guard process ${reason}${hint}.`, { reason: 'guard' })
}

export class GuardLink {
  readonly #process: ChildProcess
  /** Kills the command if this process is killed while the guard is stopped. */
  readonly #watchdog = new Watchdog()
  readonly #exit: Promise<void>
  readonly #ready: Promise<void>
  /** The command, from `started` to `gone`. */
  #tree: ProcessTree | undefined
  /** The environment of a command that was sent to the guard, which has not reported its pid yet. */
  #unreported: Readonly<Record<string, string>> | undefined
  #events: GuardEvents | undefined
  #lost: string | undefined
  #unansweredSinceMs: number | undefined

  constructor(env: NodeJS.ProcessEnv) {
    const script = fileURLToPath(new URL('./guard.js', import.meta.url))
    // NODE_OPTIONS are meant for the command. But only the loaders of Yarn's Plug'n'Play find the modules of the guard.
    const loaders = env['NODE_OPTIONS']?.match(YARN_LOADER) ?? []
    const guardEnv = { ...unmarked(env), NODE_OPTIONS: loaders.join(' ') }
    this.#process = fork(script, [String(process.pid)], {
      execArgv: ['--max-semi-space-size=1', ...(loaders.length > 0 ? [] : ['--max-old-space-size=64'])],
      stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
      // A session of its own: Ctrl-C reaches the supervisor only, which passes it on.
      detached: true,
      env: guardEnv,
    })
    // A message to a dead guard fails, and needs no answer.
    this.#process.on('error', () => undefined)
    this.#exit = new Promise((resolve) => {
      this.#process.once('exit', (code, signal) => resolve(this.#died(`ended with ${signal ?? code}`)))
      this.#process.once('error', (error) => {
        if (this.#process.pid === undefined) resolve(this.#died(`cannot be started: ${error.message}`))
      })
    })
    this.#ready = new Promise((resolve, reject) => {
      void this.#exit.then(() => reject(guardFailure(this.#lost ?? 'ended')))
      this.#process.on('message', (message) => {
        if ((message as FromGuard).type === 'ready') resolve()
        else this.#receive(message as FromGuard)
      })
    })
    // The caller sees a failure in `ready()`.
    this.#ready.catch(() => undefined)
  }

  /** The limit counts from this call, because a slow start of long ago does no harm. @throws INTERNAL */
  ready(): Promise<void> {
    return new Promise((resolve, reject) => {
      const limit = setTimeout(() => reject(guardFailure(TOO_LATE)), START_MAX_MS)
      void this.#ready.then(resolve, reject).finally(() => clearTimeout(limit))
    })
  }

  /** Replaces the receiver of events. */
  attach(events: GuardEvents): void {
    this.#events = events
    if (this.#lost !== undefined) events.lost(this.#lost)
  }

  detach(): void {
    this.#events = undefined
  }

  get lost(): boolean {
    return this.#lost !== undefined
  }

  send(message: ToGuard): void {
    if (this.#lost !== undefined) return
    if (message.type === 'start') this.#unreported = message.command.env
    if (message.type === 'deadline') this.#unansweredSinceMs ??= performance.now()
    this.#process.send(message)
  }

  /** For how long the guard has not answered a deadline, in ms. */
  silentMs(): number {
    return this.#unansweredSinceMs === undefined ? 0 : performance.now() - this.#unansweredSinceMs
  }

  kill(): void {
    this.#process.kill('SIGKILL')
  }

  /** Ends the guard. Call it only when no command runs. */
  async end(): Promise<void> {
    this.send({ type: 'end' })
    const limit = setTimeout(() => this.kill(), 1000)
    await this.#exit
    clearTimeout(limit)
    this.#watchdog.end()
  }

  #receive(message: FromGuard): void {
    if (message.type === 'alive') this.#unansweredSinceMs = undefined
    if (message.type === 'started') {
      this.#tree = new ProcessTree(message.pid, this.#unreported ?? {})
      this.#watchdog.watch([message.pid])
    }
    if (message.type === 'started' || message.type === 'failed') this.#unreported = undefined
    if (message.type === 'gone') {
      this.#tree = undefined
      this.#watchdog.watch([])
    }
    this.#events?.message(message)
  }

  async #died(reason: string): Promise<void> {
    // First of all, because nothing else would end the command.
    this.#tree?.kill()
    this.#lost = reason
    if (this.#unreported !== undefined) await killUnreported(this.#unreported)
    await this.#tree?.gone()
    this.#watchdog.end()
    this.#events?.lost(reason)
  }
}
