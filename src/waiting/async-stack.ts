/**
 * Asks the engine who is waiting for the current function. V8 continues a stack trace with the async functions that
 * await it, so a function with a unique name marks everything that it awaits. That costs nothing until somebody asks.
 *
 * The engine follows `await`, `then()` and `Promise.all()` with its relatives. It stops at a promise that is resolved by
 * a callback, or that has more than one listener. So it can miss a function that waits, but never names one that does not.
 */

let lastId = 0

/** Marks what it calls. Its frames all look the same until `reveal()`, because error trackers group errors by their stack. */
export class StackMark {
  readonly name = `mandateWork${++lastId}`
  readonly #frame = async <T>(call: () => T | PromiseLike<T>): Promise<T> => {
    // A function is on the async stack only while it is suspended at an `await`.
    const result = await call()
    return result
  }

  call<T>(call: () => T | PromiseLike<T>): Promise<T> {
    return this.#frame(call)
  }

  /** From now on the stack shows `name`, also for the calls that have begun. */
  reveal(): void {
    Object.defineProperty(this.#frame, 'name', { value: this.name })
  }
}

/** The names of the functions that have called the current one or await it, innermost first. */
export function namesOnStack(): string[] {
  // oxlint-disable-next-line typescript/unbound-method -- it is only put back
  const { prepareStackTrace, stackTraceLimit } = Error
  // `Reflect.set` does not throw if `Error` is frozen. The usual text of the stack then has the nearest names.
  Reflect.set(Error, 'stackTraceLimit', Infinity)
  Reflect.set(Error, 'prepareStackTrace', listNames)
  try {
    return new Error('who waits').stack?.split(/\s/) ?? []
  } finally {
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit)
    Reflect.set(Error, 'prepareStackTrace', prepareStackTrace)
  }
}

function listNames(_: Error, sites: readonly NodeJS.CallSite[]): string {
  return sites.map((site) => site.getFunctionName()).join(' ')
}
