/**
 * A change of leaders from outside: reads who leads, asks that leader to give up, and watches what follows. The leader stops its
 * work and releases the election itself, so no successor leads beside it.
 */
import type { Backend, OperatorAnswer } from '../../contract/backend.ts'
import type { PeerStatus } from '../../cluster/wire/messages.ts'
import { MandateError, createElection, isMandateError } from '../../index.ts'
import type { Election, ElectionState, Leader } from '../../index.ts'
import { timeLimit } from '../../waiting/within.ts'
import { reportOf } from '../diagnosis/cluster-report.ts'
import { hasStatus } from '../diagnosis/quorum-watch.ts'
import { answerLimitOf, readState, leaderJson, silence } from '../diagnosis/read-only-backend.ts'
import type { LeaderJson } from '../diagnosis/read-only-backend.ts'
import type { OperatorCommand } from './request.ts'

export interface HandOver {
  readonly outcome:
    | 'done'
    /** The wanted candidate leads already. */
    | 'leads-already'
    | 'vacant'
    /** Another leadership than `ifToken` says, or it ended before it was asked. */
    | 'changed'
    | 'no-such-candidate'
    /** The leader gave up, but the wanted candidate does not lead. */
    | 'another'
    /** The leader did not give up in time. */
    | 'late'
  readonly from: LeaderJson | null
  /** The next leader, if it is known in time. */
  readonly to: LeaderJson | null
  /** Whether the leader has received the request. */
  readonly told: boolean
  /** The other candidates before the request; null if the backend does not list them. */
  readonly waiting: readonly string[] | null
}

/** A leader without other candidates rests for so long before it campaigns again. */
const SUCCESSOR_MAX_MS = 3000

type Request = NonNullable<Backend['requestHandover']>

/**
 * `request`: carries the request to the leader. By default the backend does.
 * @throws UNSUPPORTED, BACKEND_UNAVAILABLE, FORBIDDEN, …
 */
export async function handOver(
  command: OperatorCommand,
  backend: Backend,
  note: (text: string) => void,
  request: Request | undefined = backend.requestHandover,
): Promise<HandOver> {
  const { election: name, wanted, ifToken, waitMs } = command
  const election = createElection({ name, backend })
  const limit = timeLimit(waitMs)
  try {
    // Keeps one connection for all that is read here, because each new one may meet a peer that is slow.
    void election
      .observe({ signal: limit })
      [Symbol.asyncIterator]()
      .next()
      .catch(() => undefined)
    const signal = AbortSignal.any([limit, timeLimit(answerLimitOf(backend))])
    const first = await readState(election, backend, signal).catch((error: unknown) => {
      throw unknownLeader(name, silence(error, answerLimitOf(backend)))
    })
    if (first.type === 'unknown') throw unknownLeader(name, first.cause)
    const nothing = { from: null, to: null, told: false, waiting: null }
    if (first.type === 'vacant') return { ...nothing, outcome: 'vacant' }
    const from = leaderJson(first.leader)
    if (ifToken !== null && first.leader.token !== ifToken)
      return { ...nothing, outcome: 'changed', to: from }
    if (wanted === from.id) return { ...nothing, outcome: 'leads-already', from, to: from }

    const waiting = await candidatesOf(backend, name, limit)
    if (waiting?.length === 0 && wanted === null)
      note(`no other candidate waits in '${name}': '${from.id}' stops, and may lead again a moment later`)
    const answer = await ask(command, request, first.leader, limit)
    const common = { from, told: answer === 'told', waiting }
    if (answer === 'no-such-candidate') return { ...common, outcome: answer, to: from }
    const isOver = (state: ElectionState): boolean =>
      state.type === 'vacant' || (state.type === 'led' && state.leader.token > first.leader.token)
    const after = await firstState(election, isOver, limit)
    if (after === undefined || !isOver(after)) {
      if (after?.type === 'unknown') throw unknownLeader(name, after.cause)
      return { ...common, outcome: 'late', to: null }
    }
    const soon = AbortSignal.any([limit, timeLimit(SUCCESSOR_MAX_MS)])
    const next = await firstState(election, (state) => state.type === 'led' && isOver(state), soon)
    const to = next?.type === 'led' ? leaderJson(next.leader) : null
    const isWanted = wanted === null || to?.id === wanted
    return { ...common, outcome: answer === 'over' ? 'changed' : isWanted ? 'done' : 'another', to }
  } finally {
    await election.close()
  }
}

/** Undefined: the leader did not answer in time. */
async function ask(
  { election, wanted: to }: OperatorCommand,
  request: Request | undefined,
  { token }: Leader,
  limit: AbortSignal,
): Promise<OperatorAnswer | undefined> {
  try {
    return await request?.({ election, token, to }, { signal: limit })
  } catch (error) {
    if (limit.aborted && isMandateError(error, 'CANCELLED')) return undefined
    throw error
  }
}

/** The first state that fits, or the latest one when the time is over. */
async function firstState(
  election: Election,
  fits: (state: ElectionState) => boolean,
  signal: AbortSignal,
): Promise<ElectionState | undefined> {
  let latest: ElectionState | undefined
  try {
    for await (const state of election.observe({ signal })) {
      latest = state
      if (fits(state)) break
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
  return latest
}

/** For the messages only. */
async function candidatesOf(
  backend: Backend,
  election: string,
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  if (!hasStatus(backend)) {
    const list = await backend.listElections?.({ election, signal }).catch(() => undefined)
    return list?.elections[0]?.waiting ?? null
  }
  // A peer that is slow or down must not delay the request.
  const request = { election, signal, isEnough: ({ quorum }: PeerStatus) => quorum }
  const view = await backend.status(request).catch(() => undefined)
  if (view === undefined || view.answers.length === 0) return null
  const { elections } = reportOf(backend, view, election, Date.now())
  return elections.find(({ name }) => name === election)?.waiting.map(({ id }) => id) ?? null
}

function unknownLeader(election: string, cause: unknown): MandateError<'BACKEND_UNAVAILABLE'> {
  return new MandateError('BACKEND_UNAVAILABLE', `The leader of '${election}' is unknown.`, {}, { cause })
}
