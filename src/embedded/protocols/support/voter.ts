/**
 * The voter's side of support. By acknowledging a keepalive, the voter promises not to withdraw until the session has
 * been silent for a full lease, counted from the keepalive's arrival. A withdrawal is durable before it is reported,
 * and the voter never acknowledges that epoch again.
 *
 * A voter forgets sessions that have ended. This is safe because a session's first epoch is the log index that opened
 * it, so epochs increase across all sessions. For an unknown session, the epoch alone decides:
 * - If it is at or below an epoch that was opened here, the session has ended, and is refused.
 * - If it is above all of them, the session's log entry has yet to be applied. The keepalive is acknowledged, and
 *   silence counts from that entry. While the log is being replayed after a restart, such a session may in fact have
 *   ended. If it expired, a majority has the withdrawal on disk and refuses it. If it closed, it had already given up
 *   its leaderships.
 *
 * A withdrawal must stay on disk until a snapshot covers the end of its session (`openedThrough`).
 */
import { grantorSilenceMs } from '../../../lease/deadline.ts'
import type { LoggedConfiguration, PeerId } from '../quorum/types.ts'
import type {
  Keepalive,
  KeepaliveAck,
  KeepaliveRefusal,
  LeaseBounds,
  SessionKey,
  VoterEffect,
  VoterInput,
  Withdrawal,
  WithdrawRequest,
} from './types.ts'

export interface VoterOptions {
  readonly self: PeerId
  readonly incarnation: number
  readonly bounds: LeaseBounds
  /** When this process started, by `clock.monotonicMs()`. */
  readonly startedAt: number
  /** The withdrawals recovered from disk, in any order. */
  readonly withdrawals: readonly Withdrawal[]
}

interface OpenSession {
  epoch: number
  leaseMs: number
  /** When the epoch was opened here. */
  openedAt: number
  /** When the last keepalive arrived, in any epoch. */
  heardAt: number | null
  superseded: boolean
}

/** `after` is the write that makes the withdrawal durable, or null if it was recovered from disk. */
interface Withdrawn {
  readonly epoch: number
  readonly after: number | null
}

export interface Voter {
  readonly self: PeerId
  readonly incarnation: number
  readonly bounds: LeaseBounds
  readonly startedAt: number
  readonly sessions: Map<SessionKey, OpenSession>
  /** The highest withdrawn epoch of each session that has not ended. */
  readonly withdrawn: Map<SessionKey, Withdrawn>
  /** Withdrawal requests that this voter may not grant yet. Holds the requested epoch by session and by peer. */
  readonly parked: Map<SessionKey, Map<PeerId, number>>
  /** The log index up to which every opening is known, from a snapshot or from the log. */
  openedThrough: number
  persisted: number
  wakeAt: number | null
}

/** Requests for further sessions are dropped, which is harmless because the arbiter asks again. */
const PARKED_MAX = 20_000

export function createVoter(options: VoterOptions): Voter {
  const withdrawn = new Map<SessionKey, Withdrawn>()
  for (const { session, epoch } of options.withdrawals) {
    if (epoch > (withdrawn.get(session)?.epoch ?? -1)) withdrawn.set(session, { epoch, after: null })
  }
  return {
    self: options.self,
    incarnation: options.incarnation,
    bounds: options.bounds,
    startedAt: options.startedAt,
    sessions: new Map(),
    withdrawn,
    parked: new Map(),
    openedThrough: 0,
    persisted: 0,
    wakeAt: null,
  }
}

/** `now` is `clock.monotonicMs()`, read after the input arrived. */
export function stepVoter(voter: Voter, input: VoterInput, now: number): VoterEffect[] {
  const effects: VoterEffect[] = []
  switch (input.type) {
    case 'keepalive':
      heard(voter, input, now, effects)
      break
    case 'withdraw-request':
      asked(voter, input.from, input.request, effects)
      break
    case 'opened':
      opened(voter, input, now, effects)
      break
    case 'superseded': {
      const session = voter.sessions.get(input.session)
      if (session !== undefined) session.superseded = true
      break
    }
    case 'closed':
      ended(voter, input.session)
      break
    case 'wake':
      wake(voter, now, effects)
      break
    default:
      input satisfies never
  }
  if (voter.parked.size === 0 && voter.wakeAt !== null) {
    voter.wakeAt = null
    effects.push({ type: 'wake-at', at: null })
  }
  return effects
}

/** Returns when the last keepalive arrived (`clock.monotonicMs()`), or null if none has since the session opened. */
export function lastHeardMs(voter: Voter, session: SessionKey): number | null {
  return voter.sessions.get(session)?.heardAt ?? null
}

/** The withdrawals that must stay on the disk. */
export function withdrawalsOf(voter: Voter): Withdrawal[] {
  return Array.from(voter.withdrawn, ([session, { epoch }]) => ({ session, epoch }))
}

/** Forgets a session as a restart would, keeping only its withdrawal. */
export function forgetSession(voter: Voter, session: SessionKey): void {
  voter.sessions.delete(session)
  voter.parked.delete(session)
}

/** Returns when the session's silence began (`clock.monotonicMs()`), or null if the session is not open here. */
export function silentSince(voter: Voter, session: SessionKey): number | null {
  const open = voter.sessions.get(session)
  return open === undefined ? null : silentSinceOf(voter, open)
}

function heard(
  voter: Voter,
  { from, keepalive, configuration }: Extract<VoterInput, { type: 'keepalive' }>,
  now: number,
  effects: VoterEffect[],
): void {
  const { session, epoch, sequence } = keepalive
  const open = voter.sessions.get(session)
  const reason = refusalReason(voter, keepalive)
  // The keepalives of a superseded session do not count, so that it expires.
  if (open !== undefined && reason !== 'superseded') {
    open.heardAt = now
    voter.parked.delete(session)
  }
  if (reason === null) {
    effects.push({
      type: 'send',
      to: from,
      message: {
        type: 'keepalive-ack',
        session,
        epoch,
        sequence,
        voter: voter.self,
        voterIncarnation: voter.incarnation,
        ...(configuration === undefined ? {} : { configuration: named(configuration, keepalive) }),
      },
    })
    return
  }
  effects.push({
    type: 'send',
    to: from,
    message: { type: 'keepalive-refusal', session, epoch, voter: voter.self, reason },
    // The refusal is final only once the withdrawal is on disk.
    ...(reason === 'withdrawn' ? onceDurable(voter.withdrawn.get(session)) : {}),
  })
}

function named(
  configuration: LoggedConfiguration,
  { configuration: known }: Keepalive,
): NonNullable<KeepaliveAck['configuration']> {
  const { term, index } = configuration
  return known?.term === term && known.index === index ? { term, index } : configuration
}

function refusalReason(voter: Voter, { session, epoch }: Keepalive): KeepaliveRefusal['reason'] | null {
  const open = voter.sessions.get(session)
  if (open === undefined && epoch <= voter.openedThrough) return 'closed'
  if (open?.superseded === true) return 'superseded'
  if (open !== undefined && epoch < open.epoch) return 'reopened'
  const withdrawn = voter.withdrawn.get(session)
  return withdrawn !== undefined && epoch <= withdrawn.epoch ? 'withdrawn' : null
}

/**
 * Parks a withdrawal request until the next `wake`, even if the silence is already long enough. The driver reads its
 * sockets before that, and they may hold a keepalive.
 */
function asked(voter: Voter, from: PeerId, request: WithdrawRequest, effects: VoterEffect[]): void {
  const { session, epoch } = request
  const withdrawn = voter.withdrawn.get(session)
  if (withdrawn?.epoch === epoch) {
    answer(voter, from, request, withdrawn, effects)
    return
  }
  const open = voter.sessions.get(session)
  // Requests about earlier epochs need no answer.
  const lowest = Math.max(open?.epoch ?? voter.openedThrough + 1, (withdrawn?.epoch ?? -1) + 1)
  if (epoch < lowest) return
  let requests = voter.parked.get(session)
  if (requests === undefined) {
    if (voter.parked.size >= PARKED_MAX) return
    requests = new Map()
    voter.parked.set(session, requests)
  }
  requests.set(from, epoch)
  if (open?.epoch === epoch) wakeBy(voter, entitledAt(voter, open), effects)
}

function opened(
  voter: Voter,
  { session, epoch, leaseMs }: Extract<VoterInput, { type: 'opened' }>,
  now: number,
  effects: VoterEffect[],
): void {
  voter.openedThrough = Math.max(voter.openedThrough, epoch)
  let open = voter.sessions.get(session)
  if (open === undefined) {
    open = { epoch, leaseMs, openedAt: now, heardAt: null, superseded: false }
    voter.sessions.set(session, open)
  } else {
    if (epoch <= open.epoch) return
    open.epoch = epoch
    open.leaseMs = leaseMs
    open.openedAt = now
  }
  const requests = voter.parked.get(session)
  if (requests === undefined) return
  for (const [from, asksFor] of requests) if (asksFor < epoch) requests.delete(from)
  if (requests.size === 0) voter.parked.delete(session)
  else wakeBy(voter, entitledAt(voter, open), effects)
}

/**
 * Forgets a session, whose epochs are refused from now on. During log replay, a recovered withdrawal may belong to a
 * later session with the same key (`embedded/protocols/registry/apply.ts`), and is then kept.
 */
function ended(voter: Voter, session: SessionKey): void {
  voter.sessions.delete(session)
  voter.parked.delete(session)
  const withdrawn = voter.withdrawn.get(session)
  if (withdrawn !== undefined && withdrawn.epoch <= voter.openedThrough) voter.withdrawn.delete(session)
}

function wake(voter: Voter, now: number, effects: VoterEffect[]): void {
  voter.wakeAt = null
  let next: number | null = null
  for (const [session, requests] of voter.parked) {
    const open = voter.sessions.get(session)
    if (open === undefined) continue
    const at = entitledAt(voter, open)
    if (now >= at) withdraw(voter, { session, epoch: open.epoch }, requests, effects)
    else if (next === null || at < next) next = at
  }
  // Withdrawing late is safe, so one pass in each tick is enough.
  if (next !== null) wakeBy(voter, Math.max(next, now + voter.bounds.tickMs), effects)
}

function withdraw(
  voter: Voter,
  withdrawal: Withdrawal,
  requests: Map<PeerId, number>,
  effects: VoterEffect[],
): void {
  if (![...requests.values()].includes(withdrawal.epoch)) return
  voter.persisted += 1
  const withdrawn: Withdrawn = { epoch: withdrawal.epoch, after: voter.persisted }
  // Record it before it is durable, so that no later keepalive is acknowledged.
  voter.withdrawn.set(withdrawal.session, withdrawn)
  effects.push({ type: 'persist', sequence: voter.persisted, withdrawal })
  for (const [from, epoch] of requests) {
    if (epoch === withdrawal.epoch) answer(voter, from, withdrawal, withdrawn, effects)
    // Requests for a later epoch go on waiting.
    if (epoch <= withdrawal.epoch) requests.delete(from)
  }
  if (requests.size === 0) voter.parked.delete(withdrawal.session)
}

function answer(
  voter: Voter,
  to: PeerId,
  { session, epoch }: Withdrawal,
  withdrawn: Withdrawn,
  effects: VoterEffect[],
): void {
  effects.push({
    type: 'send',
    to,
    message: { type: 'withdraw-answer', session, epoch, voter: voter.self },
    ...onceDurable(withdrawn),
  })
}

function onceDurable(withdrawn: Withdrawn | undefined): { after?: number } {
  return withdrawn === undefined || withdrawn.after === null ? {} : { after: withdrawn.after }
}

/** Keepalives from before the start of this process are forgotten, so silence counts from the start at the earliest. */
function silentSinceOf(voter: Voter, open: OpenSession): number {
  return Math.max(open.heardAt ?? -Infinity, voter.startedAt, open.openedAt)
}

function entitledAt(voter: Voter, open: OpenSession): number {
  return silentSinceOf(voter, open) + grantorSilenceMs(open.leaseMs, voter.bounds)
}

function wakeBy(voter: Voter, at: number, effects: VoterEffect[]): void {
  if (voter.wakeAt !== null && voter.wakeAt <= at) return
  voter.wakeAt = at
  effects.push({ type: 'wake-at', at })
}
