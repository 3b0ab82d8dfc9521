import type { Exclusivity, LeaderRecord, LossReason, Metadata } from '../../contract/backend.ts'
import type { Link } from './link.ts'

export type HandoverAnswer = 'told' | 'no-such-candidate'

/** An operator's request to a leader. `answer` sends the result back to the arbiter. */
export interface HandoverRequest {
  readonly to: string | null
  answer(is: HandoverAnswer): void
}

/** A state never returns to an earlier one, so an older message changes nothing. */
export type CandidateState =
  | { readonly is: 'waiting' }
  | { readonly is: 'leading'; readonly token: bigint; readonly request?: HandoverRequest }
  | { readonly is: 'lost'; readonly reason: LossReason }

/** The states of a session's candidacies, by their number. Undefined: the session has ended. */
export type SessionUpdate = ReadonlyMap<number, CandidateState> | undefined

/** The part of a session that candidates need. */
export interface CandidateSession {
  readonly id: string
  readonly link: Link
  /** By the number that the session gave to each candidacy. */
  readonly candidates: Map<number, Candidate>
  /** Whether the session can receive a leadership. Also whether its candidate id is taken. */
  isConnected(): boolean
  /** Sends the changes since the last message, or everything. States may be sent twice. */
  tell(update: SessionUpdate): void
}

/** One candidacy, from its campaign until its session releases it. */
export interface Candidate {
  readonly session: CandidateSession
  readonly number: number
  readonly election: ElectionRecord
  readonly priority: number
  metadata: Metadata
  state: CandidateState
}

export type ElectionState = { readonly is: 'led'; readonly leader: LeaderRecord } | { readonly is: 'vacant' }

/** One election at the arbiter: its leader, and the candidates that wait, by priority, then first come. */
export class ElectionRecord {
  readonly name: string
  readonly exclusivity: Exclusivity
  /** Includes a leader that lost the election and has not confirmed that it stopped. Its successor waits for that. */
  leader: Candidate | undefined
  #queue: readonly Candidate[] = []

  constructor(name: string, exclusivity: Exclusivity) {
    this.name = name
    this.exclusivity = exclusivity
  }

  get isEmpty(): boolean {
    return this.leader === undefined && this.#queue.length === 0
  }

  get state(): ElectionState {
    if (this.leader?.state.is !== 'leading') return { is: 'vacant' }
    const { session, state, metadata } = this.leader
    return { is: 'led', leader: { id: session.id, token: state.token, metadata } }
  }

  enqueue(candidate: Candidate): void {
    const behind = this.#queue.findIndex(({ priority }) => priority < candidate.priority)
    this.#queue = this.#queue.toSpliced(behind === -1 ? this.#queue.length : behind, 0, candidate)
  }

  remove(candidate: Candidate): void {
    if (this.leader === candidate) this.leader = undefined
    else this.#queue = this.#queue.filter((each) => each !== candidate)
  }

  /** The first candidate that is connected, or the one with this id. */
  waiting(id?: string): Candidate | undefined {
    return this.#queue.find(({ session }) => session.isConnected() && (id ?? session.id) === session.id)
  }
}
