import type { Cancellable, HandoverRequest, SessionShare } from '../contract/backend.ts'
import { enter } from './candidacy.ts'
import type { Entry, Outcome } from './candidacy.ts'
import type { DrainedCandidate } from './drained-candidate.ts'
import type { HealthWatch } from './health.ts'
import type { HeldLeadershipBase } from './leadership-base.ts'
import { logLeadership } from './logger.ts'
import type { ElectionSettings } from './options.ts'
import { cancelled, linkSignals, orAborted } from '../waiting/abort.ts'
import { backOffMs, isTransient } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { isError, MandateError } from '../errors.ts'
import { publish } from '../observability/channels.ts'

/** Delay after a candidacy that ended without a win, in ms. It doubles up to the maximum. */
const RETRY_FIRST_MS = 100
const RETRY_MAX_MS = 5000

/** So many sessions in a row that end this soon are reported. */
const SHORT_SESSIONS = 5
const SHORT_SESSION_MS = 10_000
const SESSIONS_END =
  'one session after the other ends before a win: if the network or the store is slow, choose a longer lease, or on Consul a longer check'

export interface CampaignOptions extends Cancellable {
  /**
   * Called at most once, when an operator asks the leader to give up (`mandate resign`, `mandate transfer`). Stop the work,
   * and then call `resign()`, or `transfer(to)` if `to` is not null.
   * @default the leadership ends at once, as by these calls
   */
  readonly onHandoverRequest?: ((request: HandoverRequest) => void) | undefined
  /** @deprecated Use `onHandoverRequest`. */
  readonly onAsked?: ((request: HandoverRequest) => void) | undefined
}

/** The candidate of a campaign. It has one candidacy at a time. */
export interface CampaignContext {
  readonly settings: ElectionSettings
  /** Null: always healthy. */
  readonly health: HealthWatch | null
  /** Null: this machine is never drained. */
  readonly drain: DrainedCandidate | null
  /** Gives the open session, or opens one. */
  session(signal: AbortSignal): Promise<SessionShare>
  /** Ends the campaign and the leadership for good. */
  readonly close: () => Promise<void>
  /** The newest candidacy. */
  entry: Entry | undefined
}

/**
 * Campaigns until it wins, while the candidate is healthy. Starts over if the candidacy ends early, or if the lease had run
 * out by the time the win arrived. Retries while the arbiter cannot be reached, once a first session was open.
 * @throws CANCELLED after the release of anything that was won; the error of a refusal, or of the first session
 */
export async function campaign(
  context: CampaignContext,
  signal: AbortSignal,
  onHandoverRequest?: CampaignOptions['onHandoverRequest'],
): Promise<HeldLeadershipBase> {
  const { settings, health, drain } = context
  const { env } = settings.backend
  let hadSession = false
  let shortSessions = 0
  let standBy: { leave(): Promise<void> } | undefined
  try {
    for (let attempt = 1; ; attempt++) {
      // A session can have only one candidacy in an election.
      await orAborted(context.entry?.release() ?? Promise.resolve(), signal)
      // The peer of this process votes although its candidate waits.
      if (!signal.aborted && (health?.isHealthy === false || drain?.isDrained() === true))
        standBy ??= await settings.backend.standBy?.(settings.leaseMs, { signal, beforeClose: context.close })
      await health?.untilHealthy(signal)
      await drain?.untilUndrained(signal)
      const share = await openSession(context, signal, hadSession)
      if (share !== undefined) {
        hadSession = true
        const startMs = env.clock.monotonicMs()
        const won = await campaignOnce(context, share, { signal, onHandoverRequest })
        if (won !== undefined) return won
        const wasShort = share.hasEnded && env.clock.monotonicMs() - startMs < SHORT_SESSION_MS
        shortSessions = wasShort ? shortSessions + 1 : 0
        if (shortSessions === SHORT_SESSIONS)
          env.report({ during: `campaign for '${settings.name}'`, error: new Error(SESSIONS_END) })
      }
      await pauseAtMost(env.clock, backOffMs(env.random, attempt, RETRY_FIRST_MS, RETRY_MAX_MS), signal)
    }
  } finally {
    // An open session keeps the peer running.
    if (standBy !== undefined) await standBy.leave()
  }
}

/** Gives undefined if the arbiter cannot be reached and `retries` is set. */
async function openSession(
  context: CampaignContext,
  signal: AbortSignal,
  retries: boolean,
): Promise<SessionShare | undefined> {
  const { name, backend } = context.settings
  if (signal.aborted) throw cancelled(signal, `the campaign for '${name}'`)
  try {
    return await context.session(signal)
  } catch (error) {
    if (signal.aborted) throw cancelled(signal, `the campaign for '${name}'`)
    if (!retries || !isTransient(error)) throw error
    backend.env.report({ during: `campaign for '${name}'`, error })
    return undefined
  }
}

/** Gives undefined if the candidacy ended, and another one may win. */
async function campaignOnce(
  context: CampaignContext,
  share: SessionShare,
  { signal, onHandoverRequest }: CampaignOptions & { readonly signal: AbortSignal },
): Promise<HeldLeadershipBase | undefined> {
  const { settings, health, drain } = context
  const { name, candidateId } = settings
  publish('mandate:campaign', () => ({ election: name, candidateId }))
  const entry = enter(settings, share.session, onHandoverRequest)
  context.entry = entry
  drain?.entered(entry)
  const outcome = await outcomeWhileHealthy(entry, signal, health)
  if (outcome?.is === 'won' && !signal.aborted) {
    const { leadership } = outcome
    if (!leadership.isValid()) {
      leadership.expire()
      return undefined
    }
    leadership.elected()
    if (settings.logger !== null) logLeadership(leadership, settings.logger, settings.backend.env)
    drain?.leads(leadership)
    if (health !== null) handOverWhenUnhealthy(health, leadership)
    return leadership
  }
  // Also releases a win that is still on its way.
  await entry.release()
  if (signal.aborted) throw cancelled(signal, `the campaign for '${name}'`)
  if (outcome?.is === 'ended' && outcome.reason === 'refused') throw refusal(name, outcome.cause)
  return undefined
}

/** Gives undefined if the campaign is cancelled or the candidate is unhealthy, even if it has won. */
async function outcomeWhileHealthy(
  entry: Entry,
  signal: AbortSignal,
  health: HealthWatch | null,
): Promise<Outcome | undefined> {
  if (health === null) return orAborted(entry.outcome, signal)
  const unhealthy = new AbortController()
  const unwatch = health.onceUnhealthy(() => unhealthy.abort())
  const stop = linkSignals([signal, unhealthy.signal])
  try {
    const outcome = await orAborted(entry.outcome, stop.signal)
    return unhealthy.signal.aborted ? undefined : outcome
  } finally {
    stop.unlink()
    unwatch()
  }
}

/** Resigns when the candidate is unhealthy. In `lead()` the work drains first. */
function handOverWhenUnhealthy(health: HealthWatch, leadership: HeldLeadershipBase): void {
  const unused = health.use()
  const unwatch = health.onceUnhealthy(() => leadership.end('unhealthy', health.cause))
  void leadership.lost.then(() => {
    unwatch()
    unused()
  })
}

function refusal(name: string, cause: unknown): Error {
  if (isError(cause)) return cause
  const reason = `the backend refused the candidacy in '${name}' without saying why`
  return new MandateError('INTERNAL', reason, { reason }, { cause })
}
