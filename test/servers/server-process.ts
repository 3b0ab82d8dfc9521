/** One process of a server under test. Only the test starts and ends it. */
import { spawn, type ChildProcess } from 'node:child_process'
import { performance } from 'node:perf_hooks'

/** The number of output lines that are kept for error messages. */
const linesMax = 200

export interface ServerCommand {
  readonly program: string
  readonly args: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  /** The name of the program, if it differs from its file. */
  readonly argv0?: string
  /** The user to run as, if this process is root. */
  readonly uid?: number
  readonly gid?: number
}

export class ServerProcess {
  readonly name: string
  readonly #command: ServerCommand
  #child: ChildProcess | undefined
  #gone: Promise<void> = Promise.resolve()
  #reported: string[] = []

  constructor(name: string, command: ServerCommand) {
    this.name = name
    this.#command = command
  }

  get pid(): number | undefined {
    return this.#child?.pid
  }

  get running(): boolean {
    return this.#child !== undefined
  }

  start(): void {
    if (this.#child !== undefined) throw new Error(`${this.name} runs already`)
    const { program, args, env = {}, cwd, argv0, uid, gid } = this.#command
    const child = spawn(program, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
      ...(cwd === undefined ? {} : { cwd }),
      ...(argv0 === undefined ? {} : { argv0 }),
      ...(uid === undefined ? {} : { uid }),
      ...(gid === undefined ? {} : { gid }),
    })
    this.#child = child
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => {
        this.#reported.push(...text.split('\n'))
        this.#reported = this.#reported.slice(-linesMax)
      })
    }
    this.#gone = new Promise((resolve) => {
      const over = (): void => {
        if (this.#child === child) this.#child = undefined
        resolve()
      }
      child.once('error', (error) => {
        this.#reported.push(error.message)
        over()
      })
      child.once('close', over)
    })
  }

  /** Also `SIGSTOP` and `SIGCONT`. */
  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal)
  }

  /** Resolves when the process has ended and its ports are free. */
  async kill(signal: 'SIGKILL' | 'SIGTERM' = 'SIGKILL'): Promise<void> {
    this.#child?.kill(signal)
    // A stopped process handles no SIGTERM.
    if (signal === 'SIGTERM') this.#child?.kill('SIGCONT')
    await this.#gone
  }

  /** The last lines of its output. */
  log(): string {
    return this.#reported.slice(-30).join('\n')
  }

  /** Polls until `check` is true. Fails with the server's output if the server ends before, or takes too long. */
  async until(what: string, check: () => Promise<boolean>, withinMs = 120_000): Promise<void> {
    const endMs = performance.now() + withinMs
    for (;;) {
      if (await check().catch(() => false)) return
      if (!this.running) throw new Error(`${this.name} ended before ${what}:\n${this.log()}`)
      if (performance.now() > endMs)
        throw new Error(`${this.name} was not ${what} in ${withinMs} ms:\n${this.log()}`)
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
  }
}
