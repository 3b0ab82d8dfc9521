/**
 * The object that the work of a list receives. Reading `signal` affects how the call ends (`hold.ts`), so logging the
 * object must not read it. The getters are therefore on the prototype, which loggers do not enumerate.
 */
import { MandateError } from '../errors.ts'
import { REDACTED } from '../input/invalid-option.ts'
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

  /**
   * The type `LockList` has no token, but JavaScript would read undefined, and a fence made of that refuses no write.
   * @throws INVALID_OPTIONS
   */
  get token(): never {
    const expected = '`list.locks[i].token`, because each name has its own token'
    const details = { option: 'token', value: REDACTED, expected }
    throw new MandateError('INVALID_OPTIONS', `a list of locks has no token: read ${expected}`, details)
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
