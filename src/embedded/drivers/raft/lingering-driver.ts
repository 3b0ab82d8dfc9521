/**
 * Keeps a listed peer voting after its last election has closed, for as long as other processes may need it.
 * Otherwise the first two of three servers that run a start-up step would leave the third without a quorum.
 *
 * The timers, sockets and thread of such a peer are unreferenced. One timer here keeps the process alive while the peer
 * is in use, so a program that has nothing else to do still exits.
 */
import type { BackendEnv } from '../../../contract/backend.ts'
import type { Timer } from '../../../seams/clock.ts'
import { unreferencedClock } from '../../../system/clock.ts'
import { RaftDriver, type RaftDriverOptions, type RaftEdges } from './driver.ts'

const CHECK_MS = 100

export interface LingeringOptions extends RaftDriverOptions {
  /** The data directory and the address of the peer. A peer that starts in this process may need them. */
  readonly resources: readonly string[]
  /** False once the backend itself closes. */
  mayLinger(): boolean
}

const lingering = new Set<LingeringDriver>()
/** The resources of the peers in this process whose elections have all closed. */
const idle = new Set<string>()

export class LingeringDriver extends RaftDriver {
  readonly #options: LingeringOptions
  #timer: Timer | undefined
  #stopping: Promise<void> | undefined

  constructor(options: LingeringOptions, edges: RaftEdges, env: BackendEnv) {
    super(options, edges, env)
    this.#options = options
  }

  override async start(): Promise<void> {
    const { resources } = this.#options
    for (const each of resources) idle.delete(each)
    for (const other of lingering)
      if (other.#options.resources.some((each) => resources.includes(each))) await other.stop()
    this.#keepAlive()
    try {
      await super.start()
    } catch (error) {
      this.#timer?.cancel()
      throw error
    }
  }

  override async close(): Promise<void> {
    for (const each of this.#options.resources) idle.add(each)
    if (!this.#options.mayLinger() || !this.#isNeeded) return this.stop()
    // The program may call `process.exit()` next.
    await this.stepBack()
    this.#timer?.cancel()
    this.#checkLater()
    process.once('beforeExit', this.#stopInBackground)
    lingering.add(this)
  }

  /** Stops the peer, even if other processes need it. */
  stop(): Promise<void> {
    if (this.#stopping !== undefined) return this.#stopping
    process.off('beforeExit', this.#stopInBackground)
    this.#keepAlive()
    return (this.#stopping = super.close().finally(() => {
      this.#timer?.cancel()
      lingering.delete(this)
    }))
  }

  readonly #stopInBackground = (): void =>
    void this.stop().catch((error: unknown) => this.env.report({ during: 'close of the backend', error }))

  /** Whether to keep the peer running. A peer in another process may start late or restart, and then needs a quorum. */
  get #isNeeded(): boolean {
    const addresses = Object.values(this.#options.peers)
    return this.servesOthers(addresses.length > 1 && addresses.some((address) => !idle.has(address)))
  }

  #checkLater(): void {
    const check = (): void => (this.#isNeeded ? this.#checkLater() : this.#stopInBackground())
    this.#timer = unreferencedClock(this.env.clock).setTimer(CHECK_MS, check)
  }

  #keepAlive(): void {
    this.#timer?.cancel()
    this.#timer = this.env.clock.setTimer(Infinity, () => undefined)
  }
}
