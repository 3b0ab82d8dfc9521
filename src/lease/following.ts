/** Derives the state of an election from its lease record, and decides when an observer reads the record again. */
import { MandateError } from '../errors.ts'
import { grantorSilenceMs } from './deadline.ts'
import type { ClockBounds } from './deadline.ts'
import type { ReadOutcome } from './machine-types.ts'
import { observe } from './observation.ts'
import type { Observation } from './observation.ts'
import type { LeaseRecord, Metadata, VersionValue } from './record.ts'
import { roundUp } from './requests.ts'

export type Followed =
  | { readonly is: 'led'; readonly id: string; readonly token: bigint; readonly metadata: Metadata }
  | { readonly is: 'vacant' }
  | { readonly is: 'unknown'; readonly cause: unknown }

export interface Follower<Version> {
  readonly observation: Observation<Version> | null
  /** The highest token that was reported. A read that returns a lower one is stale. */
  readonly token: bigint
  /** The last leader's lease, which is needed if its record gets deleted. */
  readonly leaseMs: number
  readonly lastReported: Followed | null
  /** Whether the record has been written once since its leader's lease expired. */
  readonly sawLateWrite?: boolean
}

export interface FollowerSettings extends ClockBounds {
  readonly leaseMs: number
  readonly pollMs: number
}

interface DelayRange {
  readonly minMs: number
  readonly maxMs: number
}

export interface FollowedStep<Version> {
  readonly state: Follower<Version>
  /** The new state to report, or null if nothing has changed. */
  readonly report: Followed | null
  /** The range from which the driver picks a random delay for the next read. */
  readonly nextRead: DelayRange
}

export function newFollower<V>(settings: FollowerSettings): Follower<V> {
  return { observation: null, token: 0n, leaseMs: settings.leaseMs, lastReported: null }
}

export function follow<V extends VersionValue>(
  state: Follower<V>,
  outcome: ReadOutcome<V>,
  settings: FollowerSettings,
  nowMs: number,
): FollowedStep<V> {
  const poll = around(settings.pollMs)
  if (outcome.is === 'failed')
    return report(state, { is: 'unknown', cause: outcome.error }, retryDelay(settings))
  // A lower token comes from a replica that lags, or from a store that was restored from a backup. Assume the latter
  // once the known leader has been silent for its lease.
  if (outcome.record !== null && outcome.token < state.token) {
    const { observation: known } = state
    const leftMs = known === null ? 0 : known.sinceMs + grantorSilenceMs(state.leaseMs, settings) - nowMs
    if (leftMs > 0) return { state, report: null, nextRead: cappedAt(poll, leftMs) }
    const cause = new MandateError('BACKEND_UNAVAILABLE', 'the store went back to an older state', {})
    return report({ ...state, observation: null, token: 0n }, { is: 'unknown', cause }, retryDelay(settings))
  }
  const observation = observe(state.observation, outcome, nowMs)
  const { observation: before } = state
  if (before !== null && isLateWrite(state, before, observation) && outcome.token === state.token) {
    const expired = { ...observation, sinceMs: before.sinceMs }
    return { state: { ...state, observation: expired, sawLateWrite: true }, report: null, nextRead: poll }
  }
  const next = { ...state, observation }
  const { record } = observation
  const silenceMs = silenceNeededMs(record, next, settings)
  const leftMs = Math.max(0, observation.sinceMs + silenceMs - nowMs)
  if (leftMs === 0) return report(next, { is: 'vacant' }, poll)
  const nextRead = cappedAt(poll, roundUp(leftMs))
  // Either the record was deleted while held, or the read is stale. The election is vacant once the lease expires.
  if (record === null) return { state: next, report: null, nextRead }
  const led: Followed = { is: 'led', id: record.holder, token: outcome.token, metadata: record.metadata }
  return report(
    { ...next, token: outcome.token, leaseMs: leaseOf(record, settings), sawLateWrite: false },
    led,
    nextRead,
  )
}

/**
 * Whether this is the first renewal after an expiry. A slow store may apply one after its leader has given up, so only
 * a second renewal shows that the leader is still there.
 */
function isLateWrite<V>(state: Follower<V>, before: Observation<V>, now: Observation<V>): boolean {
  if (state.lastReported?.is !== 'vacant' || state.sawLateWrite === true || now.sinceMs === before.sinceMs)
    return false
  return now.record !== null && now.record.holder === before.record?.holder
}

/**
 * Returns the delay after a failed read. With a watch `pollMs` may be long, but no watch reports a store's recovery.
 */
function retryDelay({ pollMs, leaseMs }: FollowerSettings): DelayRange {
  return around(Math.min(pollMs, leaseMs / 3))
}

function around(ms: number): DelayRange {
  return { minMs: ms * 0.8, maxMs: ms * 1.2 }
}

function cappedAt({ minMs, maxMs }: DelayRange, limitMs: number): DelayRange {
  return { minMs: Math.min(minMs, limitMs), maxMs: Math.min(maxMs, limitMs) }
}

/** Returns how long this version must stay unchanged before its leader counts as stopped, or 0 if it has none. */
function silenceNeededMs<V>(
  record: LeaseRecord | null,
  state: Follower<V>,
  settings: FollowerSettings,
): number {
  if (record === null) return state.token === 0n ? 0 : grantorSilenceMs(state.leaseMs, settings)
  return record.holder === '' ? 0 : grantorSilenceMs(leaseOf(record, settings), settings)
}

function leaseOf(record: LeaseRecord, settings: FollowerSettings): number {
  return record.leaseMs > 0 && Number.isFinite(record.leaseMs) ? record.leaseMs : settings.leaseMs
}

function report<V>(state: Follower<V>, followed: Followed, nextRead: DelayRange): FollowedStep<V> {
  if (state.lastReported !== null && same(state.lastReported, followed))
    return { state, report: null, nextRead }
  return { state: { ...state, lastReported: followed }, report: followed, nextRead }
}

function same(a: Followed, b: Followed): boolean {
  if (a.is !== 'led' || b.is !== 'led') return a.is === b.is
  if (a.id !== b.id || a.token !== b.token) return false
  const keys = Object.keys(a.metadata)
  return (
    keys.length === Object.keys(b.metadata).length && keys.every((key) => a.metadata[key] === b.metadata[key])
  )
}
