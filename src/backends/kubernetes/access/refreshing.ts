export interface Refreshed<T> {
  readonly value: T
  /** After this time, by the wall clock, a new value is loaded. */
  readonly staleAtMs: number
  /** The value is used until this time, by the wall clock, unless it is refused. */
  readonly expiresAtMs: number
}

/**
 * Caches a value that goes stale and is slow to load. One load runs at a time, in the background, and the previous
 * value is used until it expires.
 */
export function refreshing<T>(
  load: () => Promise<Refreshed<T>>,
  wallMs: () => number,
): (o: { readonly renew: boolean }) => Promise<T> {
  let known: Refreshed<T> | undefined
  let loading: Promise<T> | undefined
  const refresh = async (): Promise<T> => (known = await load()).value
  return async ({ renew }) => {
    const nowMs = wallMs()
    if (!renew && known !== undefined && nowMs < known.staleAtMs) return known.value
    loading ??= refresh().finally(() => (loading = undefined))
    if (renew || known === undefined || nowMs >= known.expiresAtMs) return loading
    // If this load fails, the next request tries again. The error surfaces only once the old value has expired.
    loading.catch(() => undefined)
    return known.value
  }
}
