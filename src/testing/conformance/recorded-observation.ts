import type { LeaderRecord, Session } from '../../contract/backend.ts'
import type { Stage } from './recorded-candidacy.ts'

type Observation =
  | { readonly type: 'led'; readonly leader: LeaderRecord }
  | { readonly type: 'vacant' }
  | { readonly type: 'unknown' }

/** Records all states of one observer, and reports each event that breaks the rules of `ObserveEvents`. */
export class RecordedObservation {
  readonly states: Observation[] = []
  readonly #label: string
  readonly #stage: Pick<Stage, 'breach'>
  readonly #observation: { close(): void }
  #phase: 'opening' | 'open' | 'closed' = 'opening'
  #newestToken = 0n

  constructor(stage: Pick<Stage, 'breach'>, label: string, session: Session, election: string) {
    this.#stage = stage
    this.#label = label
    this.#observation = session.observe(election, {
      led: (leader) => {
        const { token } = leader
        if (token < this.#newestToken) this.#breach(`token ${token} observed after ${this.#newestToken}`)
        if (token === this.#newestToken && this.last?.type === 'vacant')
          this.#breach(`token ${token} observed again after its vacancy`)
        if (token > this.#newestToken) this.#newestToken = token
        this.#add({ type: 'led', leader })
      },
      vacant: () => this.#add({ type: 'vacant' }),
      unknown: () => this.#add({ type: 'unknown' }),
    })
    this.#phase = 'open'
  }

  get last(): Observation | undefined {
    return this.states.at(-1)
  }

  /** The leader in the last state, if it has one. */
  get leader(): LeaderRecord | undefined {
    return this.last?.type === 'led' ? this.last.leader : undefined
  }

  /** The token of that leader. */
  get token(): bigint | undefined {
    return this.leader?.token
  }

  close(): void {
    this.#observation.close()
    this.#phase = 'closed'
  }

  #add(state: Observation): void {
    if (this.#phase === 'opening') this.#breach(`${state.type} from inside observe()`)
    if (this.#phase === 'closed') this.#breach(`${state.type} after close()`)
    this.states.push(state)
  }

  #breach(what: string): void {
    this.#stage.breach(`${this.#label}: ${what}`)
  }
}
