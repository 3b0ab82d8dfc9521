import type { Cancellable } from '../contract/backend.ts'
import { MandateError } from '../errors.ts'
import type { Timer } from '../seams/clock.ts'
import { cancelled, settledOrAborted } from '../waiting/abort.ts'

/** One user's share of a resource. */
export interface Reference<T> {
  readonly value: T
  /** Gives up the share. The last one waits for the resource to close, unless the resource lingers. Idempotent. */
  release(o?: Cancellable): Promise<void>
}

export interface ResourceKind<T> {
  open(o: { readonly signal: AbortSignal }): Promise<T>
  close(value: T, o: Cancellable): Promise<void>
  /** Receives the error of a failed close, because no caller can use it. */
  closeFailed(error: unknown): void
  /** Undefined while the value can be used. Otherwise the resource is opened again after this promise resolves. */
  ended?(value: T): Promise<unknown> | undefined
  /** Puts off the close after the last user. A user that arrives before the timer fires gets the same value. */
  readonly linger?: ((close: () => void) => Timer) | undefined
}

/** One lifetime of the resource, from its first user to its last. */
interface Generation<T> {
  readonly abort: AbortController
  readonly opening: Promise<T>
  references: number
  opened: { readonly value: T } | undefined
  lingering?: Timer
  closing: Promise<void> | undefined
}

/**
 * Opens the resource once for all its users, and closes it after the last one. After a failed open, the next request
 * tries again. A caller that stops waiting does not affect the others, but once all have stopped, the open itself is
 * aborted. The resource is reopened only after its previous generation has closed.
 */
export class SharedResource<T> {
  readonly #kind: ResourceKind<T>
  readonly #live = new Set<Generation<T>>()
  #current: Generation<T> | undefined
  #before: Promise<unknown> = Promise.resolve()

  constructor(kind: ResourceKind<T>) {
    this.#kind = kind
  }

  /** True if the resource is closed and has no users. */
  get idle(): boolean {
    return this.#live.size === 0
  }

  /** @throws CANCELLED, and every error of `open` */
  async acquire(o: Cancellable): Promise<Reference<T>> {
    if (o.signal?.aborted === true) throw cancelled(o.signal)
    this.#replaceEnded()
    const generation = (this.#current ??= this.#begin())
    generation.references++
    generation.lingering?.cancel()
    try {
      // Listening to the signal is a noticeable part of each request, and pointless once the resource is open.
      const value = await settledOrAborted(generation.opening, generation.opened ? undefined : o.signal)
      if (generation.closing !== undefined)
        throw new MandateError('CLOSED', 'closed while opening', { what: 'backend' })
      return this.#reference(generation, value)
    } catch (error) {
      void this.#release(generation, {})
      throw error
    }
  }

  /** A value that has ended by itself may still have users. The next request does not wait for them to release it. */
  #replaceEnded(): void {
    const opened = this.#current?.opened
    const ended = opened && this.#kind.ended?.(opened.value)
    if (ended === undefined) return
    this.#current = undefined
    this.#before = Promise.all([this.#before, ended])
  }

  /** Resolves when all generations without users have closed. */
  async settled(): Promise<void> {
    await Promise.all([...this.#live].flatMap(({ closing }) => closing ?? []))
  }

  /** Closes the resource although it may have users. */
  async shutDown(): Promise<void> {
    await Promise.all([...this.#live].map((generation) => this.#end(generation, {})))
  }

  #reference(generation: Generation<T>, value: T): Reference<T> {
    let released: Promise<void> | undefined
    return { value, release: (o = {}) => (released ??= this.#release(generation, o)) }
  }

  #begin(): Generation<T> {
    const abort = new AbortController()
    const opening = this.#before.then(async () => {
      if (abort.signal.aborted) throw cancelled(abort.signal)
      const value = await this.#kind.open({ signal: abort.signal })
      generation.opened = { value }
      return value
    })
    const generation: Generation<T> = { abort, opening, references: 0, opened: undefined, closing: undefined }
    this.#live.add(generation)
    opening.catch(() => {
      if (this.#current === generation) this.#current = undefined
    })
    return generation
  }

  #release(generation: Generation<T>, o: Cancellable): Promise<void> {
    generation.references--
    if (generation.references > 0) return Promise.resolve()
    const { linger } = this.#kind
    const isOpen = generation.opened !== undefined && generation.closing === undefined
    if (linger === undefined || !isOpen) return this.#end(generation, o)
    generation.lingering = linger(() => void this.#end(generation, {}))
    return Promise.resolve()
  }

  #end(generation: Generation<T>, o: Cancellable): Promise<void> {
    if (generation.closing !== undefined) return generation.closing
    generation.lingering?.cancel()
    this.#replaceEnded()
    const wasCurrent = this.#current === generation
    if (wasCurrent) this.#current = undefined
    if (generation.opened === undefined) generation.abort.abort()
    generation.closing = this.#close(generation, o).finally(() => this.#live.delete(generation))
    if (wasCurrent) this.#before = Promise.all([this.#before, generation.closing])
    return generation.closing
  }

  async #close(generation: Generation<T>, o: Cancellable): Promise<void> {
    let value: T
    try {
      value = await generation.opening
    } catch {
      return
    }
    try {
      await this.#kind.close(value, o)
    } catch (error) {
      this.#kind.closeFailed(error)
    }
  }
}

/** Closes something that has kept a shared resource in use, and releases that resource even if the close fails. */
export async function closeThenRelease(
  close: () => Promise<void>,
  reference: { release(): Promise<void> },
): Promise<void> {
  try {
    await close()
  } finally {
    await reference.release()
  }
}
