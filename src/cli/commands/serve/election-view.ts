/** The state of the election for `serve`: its own leadership, which is certain, or else the observed one. */
import type { Exclusivity, Metadata } from '../../../contract/backend.ts'
import type { ElectionState } from '../../../election/observe.ts'
import { readable } from '../../terminal/error-text.ts'
import { leaderJson } from '../../diagnosis/read-only-backend.ts'
import type { LeaderJson } from '../../diagnosis/read-only-backend.ts'
import type { Permit } from './candidate.ts'

export interface ElectionJson {
  readonly at: number
  readonly election: string
  readonly exclusivity: Exclusivity
  readonly state: 'led' | 'vacant' | 'unknown'
  readonly leader: LeaderJson | null
  readonly reason: string | null
  /** Null: this process only observes. */
  readonly candidate: {
    readonly id: string
    readonly leads: boolean
    readonly token: string | null
    /** How long a program may act upon `leads`, from when it sent the question; null if it may not. */
    readonly validForMs: number | null
  } | null
}

/** This process as a candidate. */
export interface ViewedCandidate {
  readonly id: string
  /** The token with which it leads at this instant. */
  leads(): bigint | undefined
  /** The scope of the latest leadership. */
  readonly tokenScope: string
  /** 0 if it does not lead. */
  remainingMs(): number
  /** Absent: no program may act upon an answer, as under `run`, where the command does the leader's work. */
  permit?(): Permit | undefined
}

export interface ViewOptions {
  readonly election: string
  readonly exclusivity: Exclusivity
  readonly metadata: Metadata
  readonly candidate: ViewedCandidate | null
}

export class ElectionView {
  readonly #options: ViewOptions
  #observed: ElectionState | undefined
  #isKnown = false

  constructor(options: ViewOptions) {
    this.#options = options
  }

  get election(): string {
    return this.#options.election
  }

  observe(state: ElectionState): void {
    this.#observed = state
    if (state.type !== 'unknown') this.#isKnown = true
  }

  /** Whether the backend has ever answered. */
  get isKnown(): boolean {
    return this.#isKnown || this.#options.candidate?.leads() !== undefined
  }

  /** Whether the backend names this candidate as the leader. */
  get namesCandidate(): boolean {
    return this.#observed?.type === 'led' && this.#observed.leader.id === this.#options.candidate?.id
  }

  get observedState(): ElectionJson['state'] {
    return this.#observed?.type ?? 'unknown'
  }

  /** With a permit, if this candidate leads. */
  answer(): ElectionJson {
    const { candidate } = this.#options
    if (candidate?.permit === undefined) return this.news()
    const permit = candidate.permit()
    return this.#json(permit?.token, permit?.validForMs ?? null)
  }

  /** Without a permit, because it may be read at any later time. */
  news(): ElectionJson {
    return this.#json(this.#options.candidate?.leads(), null)
  }

  #json(token: bigint | undefined, validForMs: number | null): ElectionJson {
    const { election, exclusivity, candidate } = this.#options
    return {
      at: Date.now(),
      election,
      exclusivity,
      ...this.#leader(token),
      candidate: candidate && {
        id: candidate.id,
        leads: token !== undefined,
        token: token?.toString() ?? null,
        validForMs,
      },
    }
  }

  #leader(ownToken: bigint | undefined): Pick<ElectionJson, 'state' | 'leader' | 'reason'> {
    const { candidate, metadata } = this.#options
    const observed = this.#observed
    if (candidate !== null && ownToken !== undefined) {
      const { id } = candidate
      const leader = { id, token: ownToken.toString(), scope: candidate.tokenScope, rank: null, metadata }
      return { state: 'led', leader, reason: null }
    }
    if (observed === undefined) return { state: 'unknown', leader: null, reason: 'no answer yet' }
    if (observed.type === 'vacant') return { state: 'vacant', leader: null, reason: null }
    if (observed.type === 'unknown') {
      return { state: 'unknown', leader: null, reason: readable(observed.cause) }
    }
    // The leadership has just ended, or it is that of an earlier process with this id.
    if (observed.leader.id === candidate?.id) {
      const reason = 'the backend still names this candidate, which does not lead'
      return { state: 'unknown', leader: null, reason }
    }
    return { state: 'led', leader: leaderJson(observed.leader), reason: null }
  }
}
