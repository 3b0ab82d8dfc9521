/**
 * An application's pool only provides settings. Each connection comes from a private copy of the pool, so it inherits
 * no `search_path` or transaction, takes up no slot in the pool, and does not block `pool.end()`.
 */
import type { EventEmitter } from 'node:events'

/**
 * Finds the class that implements a pool by one of its internal methods. Returns undefined for a wrapper or subclass
 * that overrides the `lend` method, which may choose the server or the schema. Such a pool has to be borrowed from.
 */
export function poolClassOf(
  pool: unknown,
  { lend, internal }: { readonly lend: string; readonly internal: string },
): unknown {
  for (let each: unknown = Object(pool); each !== null; each = Object.getPrototypeOf(each)) {
    const owner = each as object
    if (Object.hasOwn(owner, lend))
      return each !== pool && Object.hasOwn(owner, internal) ? owner.constructor : undefined
  }
  return undefined
}

/** Copies settings, including their prototype and non-enumerable members such as the password. */
export function copyOf<T extends object>(settings: T, changes: object = {}): T {
  const prototype = Object.getPrototypeOf(settings) as object
  return Object.assign(Object.create(prototype, Object.getOwnPropertyDescriptors(settings)) as T, changes)
}

/** Runs the application's hooks for the connections of the copy, because they may set a role or a schema on purpose. */
export function forwardEvents(copy: EventEmitter, pool: EventEmitter, events: readonly string[]): void {
  for (const event of events) copy.on(event, (...values: unknown[]) => pool.emit(event, ...values))
}
