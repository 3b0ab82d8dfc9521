import { AsyncResource } from 'node:async_hooks'

/** The async context in which it was created. */
export class SavedContext extends AsyncResource {
  /** It keeps no process alive. Without this method, `jest --detectOpenHandles` would list it as an open handle. */
  hasRef(): boolean {
    return false
  }
}

/**
 * Ties a user's callback to the async context of the current call. Otherwise it would see the `AsyncLocalStorage` of
 * whichever call happened to wake it, with somebody else's tenant, trace or transaction.
 */
export function inCurrentContext<Args extends unknown[], Result>(
  callback: (...args: Args) => Result,
): (...args: Args) => Result {
  const context = new SavedContext('Mandate')
  return (...args) => context.runInAsyncScope(callback, undefined, ...args)
}
