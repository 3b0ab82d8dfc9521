import { channel, subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Channel } from 'node:diagnostics_channel'

/**
 * The fields that every election message has. Tokens are decimal strings, so that a subscriber can write them as
 * JSON.
 */
interface About {
  readonly election: string
  readonly candidateId: string
}

interface AboutJob {
  /** As given to `createJobs`. */
  readonly name: string
  readonly job: string
}

/**
 * How a call for a lock has ended. With the first four its work has run: `interrupted` work has read `signal` and was told
 * to stop, and `lost` means that the lock was not held until the end of the work. `skipped` and `timeout` have met a holder.
 * `cancelled` includes the calls that `close()` has ended, and `refused` stands for any other error.
 */
export type LockOutcome =
  | 'succeeded'
  | 'failed'
  | 'interrupted'
  | 'lost'
  | 'skipped'
  | 'timeout'
  | 'unavailable'
  | 'cancelled'
  | 'refused'

/**
 * The messages of each `node:diagnostics_channel` channel. Subscribers are called synchronously from the election's
 * code.
 */
export interface ChannelMessages {
  /** A candidate begins to campaign. */
  'mandate:campaign': About
  'mandate:elected': About & { readonly token: string; readonly tokenScope: string }
  'mandate:renewed': About & { readonly token: string; readonly remainingMs: number }
  /**
   * It is unknown whether a renewal was written, so the record is read before the next one. Only for stores with one
   * record per election.
   */
  'mandate:slow-renewal': About
  /** `reason` is a `LossReason`. */
  'mandate:lost': About & { readonly token: string; readonly reason: string }
  /** This replica's part in a spread has changed. The other fields are those of `spread.state`. */
  'mandate:spread': {
    readonly spread: string
    readonly candidateId: string
    readonly isJoined: boolean
    readonly replicas: number
    readonly keys: number
    readonly ledKeys: number
    readonly failingKeys: number
  }
  /** This replica has ended a run of a job, found one interrupted, or counted missed ticks. `outcome` is a `JobOutcome`. */
  'mandate:job-outcome': AboutJob & {
    readonly outcome: string
    readonly count: number
    readonly durationMs: number | null
    /**
     * When a failed run will start again, in ms since 1970, or null if no retry is planned. A later tick, a pause or a
     * cancellation can still withdraw that retry.
     */
    readonly retryAt: number | null
  }
  /** This replica has seen the record of a job. The time is in ms since 1970. */
  'mandate:job-record': AboutJob & { readonly lastSuccessAt: number | null }
  /** A call for a lock has ended. `name` is that of the application, and `holdMs` is null if the work never began. */
  'mandate:lock': {
    readonly name: string
    readonly outcome: LockOutcome
    readonly waitMs: number
    readonly holdMs: number | null
  }
  /** A peer of an embedded cluster has written to its log, and the write is durable. */
  'mandate:disk-write': { readonly peerId: string; readonly durationMs: number }
}

const channels: { readonly [Name in keyof ChannelMessages]: Channel } = {
  'mandate:campaign': channel('mandate:campaign'),
  'mandate:elected': channel('mandate:elected'),
  'mandate:renewed': channel('mandate:renewed'),
  'mandate:slow-renewal': channel('mandate:slow-renewal'),
  'mandate:lost': channel('mandate:lost'),
  'mandate:spread': channel('mandate:spread'),
  'mandate:job-outcome': channel('mandate:job-outcome'),
  'mandate:job-record': channel('mandate:job-record'),
  'mandate:lock': channel('mandate:lock'),
  'mandate:disk-write': channel('mandate:disk-write'),
}

/**
 * True if a leadership that ended for this reason was given up voluntarily rather than lost. `lead()` and
 * `mandate serve` have their own checks.
 */
export function isGivenUp(reason: string): boolean {
  return reason === 'resigned' || reason === 'transferred'
}

/** Calls `message` only if there is a subscriber. */
export function publish<Name extends keyof ChannelMessages>(
  name: Name,
  message: () => ChannelMessages[Name],
): void {
  const target = channels[name]
  if (target.hasSubscribers) target.publish(message())
}

/** Subscribes to a channel, and returns a function that unsubscribes. */
export function listen<Name extends keyof ChannelMessages>(
  name: Name,
  receive: (message: ChannelMessages[Name]) => void,
): () => void {
  const listener = (message: unknown): void => receive(message as ChannelMessages[Name])
  subscribe(name, listener)
  return () => void unsubscribe(name, listener)
}

/** Lets a caller skip the work of preparing a message that nobody would receive. */
export function hasSubscribers(name: keyof ChannelMessages): boolean {
  return channels[name].hasSubscribers
}
