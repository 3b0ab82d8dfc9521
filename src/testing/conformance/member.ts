import type { Backend, CandidacyRequest, Exclusivity, Session, SessionShare } from '../../contract/backend.ts'
import { RecordedCandidacy } from './recorded-candidacy.ts'
import type { Stage } from './recorded-candidacy.ts'
import { RecordedObservation } from './recorded-observation.ts'

/** The election of every case that needs only one. */
export const ELECTION = 'billing'

/** One process with one session. */
export class Member {
  readonly id: string
  readonly backend: Backend
  readonly session: Session
  readonly candidacies: RecordedCandidacy[] = []
  readonly #stage: Stage & { readonly exclusivity: Exclusivity }
  readonly #share: SessionShare

  constructor(
    stage: Stage & { readonly exclusivity: Exclusivity },
    id: string,
    backend: Backend,
    share: SessionShare,
  ) {
    this.#stage = stage
    this.#share = share
    this.id = id
    this.backend = backend
    this.session = share.session
    this.session.onRenewed?.((renewal) => {
      for (const candidacy of this.candidacies) candidacy.renewWithSession(renewal)
    })
  }

  /** Enters the election of the case, unless `request` says otherwise. */
  enter(request: Partial<CandidacyRequest> = {}): RecordedCandidacy {
    const { election = ELECTION } = request
    const defaults = { election, exclusivity: this.#stage.exclusivity, priority: 0, metadata: {} }
    const label = election === ELECTION ? this.id : `${this.id} in ${election}`
    const candidacy = new RecordedCandidacy(this.#stage, this, { ...defaults, ...request }, label)
    this.candidacies.push(candidacy)
    return candidacy
  }

  observe(election = ELECTION): RecordedObservation {
    return new RecordedObservation(this.#stage, `observer at ${this.id}`, this.session, election)
  }

  /** Gives up this member's share in the session. The last share closes it. */
  close(): Promise<void> {
    for (const candidacy of this.candidacies) candidacy.isClosing = true
    return this.#stage.outcome(`${this.id} closes its session`, this.#share.leave({}))
  }
}
