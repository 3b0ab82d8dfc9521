/**
 * Remembers since when this process has known the current version of each held record.
 *
 * A candidate may replace a version that it has seen for a whole lease (`lease/observation.ts`). If each campaign began
 * that wait anew, callers that give up sooner, as those of a lock do, would never replace a dead holder. The rule needs
 * only two readings of one version that are a lease apart, so they may belong to different campaigns or observers.
 */
import { isDeepStrictEqual } from 'node:util'
import { observe, type Observation } from '../../lease/observation.ts'
import type { VersionValue } from '../../lease/record.ts'
import type { LeaseSeen } from './lease-store.ts'

/** Well above the number of locks that an application may have on such a store. A forgotten record costs one lease. */
const RECORDS_MAX = 4096

/** It belongs to the backend, because the driver is closed between two calls that are far enough apart. */
export class Sightings<V extends VersionValue> {
  /** By election, with the one that was seen longest ago first. */
  readonly #held = new Map<string, Observation<V>>()

  /** Notes a reading, and returns it with the time at which it was first seen. */
  note(election: string, seen: LeaseSeen<V>, nowMs: number): Observation<V> {
    const known = this.#held.get(election)
    // A deleted record has no version of its own, so the content has to be equal too.
    const isKnown = known?.version === seen.version && isDeepStrictEqual(known.record, seen.record)
    const observation = isKnown ? known : observe(null, seen, nowMs)
    this.#held.delete(election)
    if (seen.record !== null && seen.record.holder !== '') this.#held.set(election, observation)
    if (this.#held.size > RECORDS_MAX) this.#held.delete(this.#held.keys().next().value!)
    return observation
  }
}
