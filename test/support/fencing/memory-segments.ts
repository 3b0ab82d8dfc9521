/** A folder of segments in memory. A scheduler decides when its effects happen, and each user can be killed. */
import type { SegmentFolder, SegmentHandle } from '../../../src/fencing/segment-folder.ts'

export interface EffectScheduler {
  schedule<T>(task: Promise<T>): Promise<T>
}

export class MemorySegments implements SegmentFolder {
  failWrites = false
  /** Awaited before an effect of this view, so that a test can fix the order of effects. */
  before: (effect: 'tokens' | 'create' | 'read' | 'write') => Promise<void> | void = () => undefined
  readonly #scheduler: EffectScheduler | undefined
  readonly #files: Map<bigint, Buffer>
  /** The number of effects until the user of this view is killed. */
  #lives: number

  constructor(scheduler?: EffectScheduler, files = new Map<bigint, Buffer>(), lives = Infinity) {
    this.#scheduler = scheduler
    this.#files = files
    this.#lives = lives
  }

  /** A view of the same files for a process that is killed after so many effects. */
  usedBy(lives: number): MemorySegments {
    return new MemorySegments(this.#scheduler, this.#files, lives)
  }

  /** A view of the same files whose effects happen at once. */
  atRest(): MemorySegments {
    return new MemorySegments(undefined, this.#files)
  }

  pathOf(token: bigint): string {
    return `memory/${token}`
  }

  async tokens(): Promise<bigint[]> {
    await this.#turn('tokens')
    return [...this.#files.keys()]
  }

  async create(token: bigint): Promise<SegmentHandle | undefined> {
    await this.#turn('create')
    if (this.#files.has(token)) return undefined
    this.#files.set(token, Buffer.alloc(0))
    return {
      write: async (bytes, position) => {
        // Written in two parts, so that others can read, or this process can die, between them.
        const half = bytes.length >> 1
        await this.#put(token, bytes.subarray(0, half), position)
        await this.#put(token, bytes.subarray(half), position + half)
      },
      close: async () => undefined,
    }
  }

  async read(token: bigint): Promise<Buffer> {
    await this.#turn('read')
    return Buffer.from(this.#files.get(token) ?? '')
  }

  async #put(token: bigint, bytes: Buffer, position: number): Promise<void> {
    await this.#turn('write')
    if (this.failWrites) throw new Error('no space')
    const old = this.#files.get(token) ?? Buffer.alloc(0)
    const next = Buffer.alloc(Math.max(old.length, position + bytes.length))
    old.copy(next)
    bytes.copy(next, position)
    this.#files.set(token, next)
  }

  /** After its death a process has no more effects and gets no more answers. */
  async #turn(effect: Parameters<MemorySegments['before']>[0]): Promise<void> {
    await this.before(effect)
    if (this.#lives-- <= 0) await new Promise<never>(() => undefined)
    await this.#scheduler?.schedule(Promise.resolve())
  }
}
