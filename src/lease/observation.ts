import { grantorSilenceMs } from './deadline.ts'
import type { ClockBounds } from './deadline.ts'
import { isOwn } from './record.ts'
import type { Identity, LeaseRecord, VersionValue } from './record.ts'

/** A version of the record, and when it was first seen here. */
export interface Observation<Version> {
  readonly record: LeaseRecord | null
  readonly version: Version
  /** `monotonicMs()` at the answer of the read that first showed this version. */
  readonly sinceMs: number
  /** Set if the record changed without a renewal, for example by a new label. */
  readonly edits?: {
    /** When the last renewal was first seen. */
    readonly renewedMs: number
    /** The number of edits that were seen more than a lease after that renewal. */
    readonly late: number
  }
  /** The record that a restore has overwritten with an older copy. Its holder may still lead. */
  readonly undone?: Undone
}

interface Undone {
  readonly record: LeaseRecord
  /** When the restored copy was first seen. */
  readonly sinceMs: number
}

/** The reports that arrived during a read: none, an unknown change, or a change to this version. */
export type Hinted<Version> = 'no' | 'somehow' | { readonly to: Version }

/** Whether a read's answer includes the reported change. Versions are unordered, so only an equal one proves that. */
export function showsHint<Version extends VersionValue>(hint: Hinted<Version>, version: Version): boolean {
  return hint === 'no' || (hint !== 'somehow' && hint.to === version)
}

/**
 * Records a reading. Timestamps in the record come from other clocks, so all that matters is how long a version has
 * stayed the same (as in client-go, which compares a timestamp instead of a version).
 */
export function observe<Version extends VersionValue>(
  previous: Observation<Version> | null,
  seen: { readonly record: LeaseRecord | null; readonly version: Version },
  nowMs: number,
): Observation<Version> {
  if (previous !== null && previous.version === seen.version) return previous
  const { record, version } = seen
  const undone = undoneBy(record, previous, nowMs)
  const next = { record, version, sinceMs: nowMs, ...(undone && { undone }) }
  if (record?.renewTime === undefined || record.renewTime !== previous?.record?.renewTime) return next
  const { renewedMs = previous.sinceMs, late = 0 } = previous.edits ?? {}
  const isLate = record.holder !== '' && nowMs - renewedMs > record.leaseMs
  return { ...next, edits: { renewedMs, late: isLate ? late + 1 : 0 } }
}

function undoneBy(
  record: LeaseRecord | null,
  previous: Observation<VersionValue> | null,
  nowMs: number,
): Undone | undefined {
  if (record === null || previous === null) return undefined
  const { record: last, undone } = previous
  if (last !== null && last.holder !== '' && record.transitions < last.transitions)
    return { record: last, sinceMs: nowMs }
  return undone !== undefined && record.transitions < undone.record.transitions ? undone : undefined
}

export interface Claimant extends Identity, ClockBounds {
  /** The lease to assume for a record without a usable one, which some tools write. */
  readonly leaseMs: number
  /** How long a released record is reserved for the candidate that its last holder named. */
  readonly preferenceMs: number
}

/** Returns how long to wait before exactly this version may be replaced, or 0 if it may be replaced now. */
export function waitBeforeTakeoverMs(seen: Observation<VersionValue>, self: Claimant, nowMs: number): number {
  return Math.max(leftMs(seen, self, nowMs), seen.undone === undefined ? 0 : leftMs(seen.undone, self, nowMs))
}

function leftMs(
  { record, sinceMs }: Pick<Observation<VersionValue>, 'record' | 'sinceMs'>,
  self: Claimant,
  nowMs: number,
): number {
  if (record === null || isOwn(record, self)) return 0
  if (record.holder === '') {
    if (record.preferred === undefined || record.preferred === self.id) return 0
    return Math.max(0, sinceMs + self.preferenceMs - nowMs)
  }
  const leaseMs = record.leaseMs > 0 && Number.isFinite(record.leaseMs) ? record.leaseMs : self.leaseMs
  return Math.max(0, sinceMs + grantorSilenceMs(leaseMs, self) - nowMs)
}
