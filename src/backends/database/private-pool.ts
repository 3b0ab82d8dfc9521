/**
 * A pool of the application only provides settings. Each connection comes from a private copy of it, so it inherits no
 * `search_path` or transaction, takes no place in the pool, and does not keep `pool.end()` waiting.
 */
import type { EventEmitter } from 'node:events'

/**
 * The class that implements a pool, found by one of its internal methods. Undefined for a wrapper or subclass with a
 * `lend` method of its own, which may choose the server or the schema. Such a pool has to be borrowed from.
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

/** Keeps the prototype, and hidden members such as the password. */
export function copyOf<T extends object>(settings: T, changes: object = {}): T {
  const prototype = Object.getPrototypeOf(settings) as object
  return Object.assign(Object.create(prototype, Object.getOwnPropertyDescriptors(settings)) as T, changes)
}

/** Runs the application's hooks for the connections of the copy, because they may set a role or a schema on purpose. */
export function forwardEvents(copy: EventEmitter, pool: EventEmitter, events: readonly string[]): void {
  for (const event of events) copy.on(event, (...values: unknown[]) => pool.emit(event, ...values))
}
