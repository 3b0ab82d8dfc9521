/** Results that only describe work. Whoever returns one from a leader's work has done nothing under that leadership. */

/** Names such a result, and says what to do instead. */
export function lazyWorkIn(result: unknown): string | undefined {
  if (typeof result !== 'object' || result === null) return undefined
  const tag: unknown = memberOf(result, Symbol.toStringTag)
  if (tag === 'Generator' || tag === 'AsyncGenerator')
    return 'a generator, which does nothing until it is read. Read it with `for await` inside the work'
  if (isObservable(result))
    return 'an Observable, which does nothing without a subscriber. Await `lastValueFrom(observable)` instead'
  return undefined
}

/** Many clients have a `subscribe()` too, so this goes by the key with which libraries of Observables know each other. */
function isObservable(value: object): boolean {
  const { observable } = Symbol as { observable?: symbol }
  return [observable, '@@observable'].some(
    (key) => key !== undefined && typeof memberOf(value, key) === 'function',
  )
}

/** A Proxy may throw at an unknown key, as a validated configuration does, or answer every key, as a mock does. */
export function memberOf(value: unknown, key: PropertyKey): unknown {
  return typeof value === 'object' && value !== null && key in value ? Reflect.get(value, key) : undefined
}
