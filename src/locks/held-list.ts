/**
 * The object that the work of a list receives. Reading `signal` affects how the call ends (`hold.ts`), so logging the
 * object must not read it. The getters are therefore on the prototype, which loggers do not enumerate.
 */
import { linkSignals } from '../waiting/abort.ts'
import type { Lock, LockJson, LockList } from './api.ts'

/** A hidden symbol instead of a #private name, so that the getters work through a `Proxy` or a derived object. */
const SIGNALS = Symbol('signals')

type SignalName = 'signal' | 'leaseSignal'

export class HeldList implements LockList {
  readonly locks: readonly Lock[]
  declare readonly [SIGNALS]: Partial<Record<SignalName, AbortSignal>>

  constructor(locks: readonly Lock[]) {
    this.locks = Object.freeze(locks)
    Object.defineProperty(this, SIGNALS, { value: {} })
  }

  get signal(): AbortSignal {
    return (this[SIGNALS].signal ??= anyOf(this.locks, 'signal'))
  }

  get leaseSignal(): AbortSignal {
    return (this[SIGNALS].leaseSignal ??= anyOf(this.locks, 'leaseSignal'))
  }

  readonly remainingMs = (): number => Math.min(...this.locks.map((lock) => lock.remainingMs()))

  readonly isValid = (): boolean => this.locks.every((lock) => lock.isValid())

  readonly assertValid = (): void => {
    for (const lock of this.locks) lock.assertValid()
  }

  toJSON(): { readonly locks: readonly LockJson[] } {
    return { locks: this.locks.map((lock) => lock.toJSON()) }
  }

  [Symbol.for('nodejs.util.inspect.custom')](): unknown {
    return this.toJSON()
  }
}

/**
 * A name that was listed twice appears twice in `locks`. The listeners need not be removed, because each lock's signal
 * is discarded together with the list.
 */
function anyOf(locks: readonly Lock[], name: SignalName): AbortSignal {
  return linkSignals([...new Set(locks)].map((lock) => lock[name])).signal
}
