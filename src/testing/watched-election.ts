import type { Cancellable } from '../contract/backend.ts'
import type { Election } from '../election/election.ts'
import type { Leadership } from '../election/leadership/leadership.ts'
import type { ElectionState } from '../election/observe/observe.ts'
import type { Work } from '../election/work/lead.ts'

/** An election that calls `elected` with each leadership that is won through it. */
export class WatchedElection implements Election {
  readonly #election: Election
  readonly #elected: (leadership: Leadership) => void

  constructor(election: Election, elected: (leadership: Leadership) => void) {
    this.#election = election
    this.#elected = elected
  }

  get name(): string {
    return this.#election.name
  }

  get candidateId(): string {
    return this.#election.candidateId
  }

  get isLeader(): boolean {
    return this.#election.isLeader
  }

  get leadership(): Leadership | undefined {
    return this.#election.leadership
  }

  get leader(): Election['leader'] {
    return this.#election.leader
  }

  get state(): Election['state'] {
    return this.#election.state
  }

  readonly lead: Election['lead'] = (work, options) => this.#election.lead(this.#watched(work), options)

  readonly tryLead: Election['tryLead'] = (work, options) =>
    this.#election.tryLead(this.#watched(work), options)

  readonly start: Election['start'] = (options) =>
    this.#election.start({
      ...options,
      onElected: this.#watched((leadership) => options?.onElected?.(leadership)),
    })

  readonly tryCampaign: Election['tryCampaign'] = async (o) => {
    const result = await this.#election.tryCampaign(o)
    if (result.won) this.#elected(result.leadership)
    return result
  }

  #watched<T>(work: Work<T>): Work<T> {
    return (leadership) => {
      this.#elected(leadership)
      return work(leadership)
    }
  }

  readonly campaign = async (o?: Cancellable): Promise<Leadership> => {
    const leadership = await this.#election.campaign(o)
    this.#elected(leadership)
    return leadership
  }

  readonly observe = (o?: Cancellable): AsyncIterable<ElectionState> => this.#election.observe(o)

  readonly current = (o?: Cancellable): Promise<ElectionState> => this.#election.current(o)

  readonly close = (): Promise<void> => this.#election.close();

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }
}
