/**
 * Keeps a listed peer voting after its last election has closed, for as long as other processes have candidates.
 * Otherwise the first two of three servers that run a start-up step would leave the third without a quorum.
 *
 * The timers, sockets and thread of such a peer are unreferenced. One timer here keeps the process alive while the peer
 * is in use, so a program that has nothing else to do still exits.
 */
import type { BackendEnv } from '../../contract/backend.ts'
import { RaftDriver, type RaftDriverOptions, type RaftEdges } from './driver.ts'

const CHECK_MS = 100
const KEEP_ALIVE_MS = 3_600_000

export interface LingeringOptions extends RaftDriverOptions {
  /** The data directory and the address of the peer. A peer that starts in this process may need them. */
  readonly resources: readonly string[]
  /** False once the backend itself closes. */
  mayLinger(): boolean
}

const lingering = new Set<LingeringDriver>()

export class LingeringDriver extends RaftDriver {
  readonly #options: LingeringOptions
  #timer: NodeJS.Timeout | undefined
  #stopping: Promise<void> | undefined

  constructor(options: LingeringOptions, edges: RaftEdges, env: BackendEnv) {
    super(options, edges, env)
    this.#options = options
  }

  override async start(): Promise<void> {
    const { resources } = this.#options
    for (const other of lingering)
      if (other.#options.resources.some((each) => resources.includes(each))) await other.stop()
    this.#keepAlive()
    try {
      await super.start()
    } catch (error) {
      clearInterval(this.#timer)
      throw error
    }
  }

  override async close(): Promise<void> {
    if (!this.#options.mayLinger() || !this.servesOthers) return this.stop()
    // The program may call `process.exit()` next.
    await this.stepBack()
    clearInterval(this.#timer)
    this.#timer = setInterval(() => this.servesOthers || this.#stopInBackground(), CHECK_MS).unref()
    process.once('beforeExit', this.#stopInBackground)
    lingering.add(this)
  }

  /** Stops the peer, whoever needs it. */
  stop(): Promise<void> {
    if (this.#stopping !== undefined) return this.#stopping
    process.off('beforeExit', this.#stopInBackground)
    this.#keepAlive()
    return (this.#stopping = super.close().finally(() => {
      clearInterval(this.#timer)
      lingering.delete(this)
    }))
  }

  readonly #stopInBackground = (): void =>
    void this.stop().catch((error: unknown) => this.env.report({ during: 'close of the backend', error }))

  #keepAlive(): void {
    clearInterval(this.#timer)
    this.#timer = setInterval(() => undefined, KEEP_ALIVE_MS)
  }
}
