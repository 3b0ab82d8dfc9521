/** An ordinary candidate, except that it uses the session which all locks of its host share. */
import type { SessionShare } from '../contract/backend.ts'
import { Candidate } from '../election/candidate.ts'
import { statesOf } from '../election/observe/observe.ts'
import { lockMetadata } from '../lock-contract/stored-names.ts'
import { shownName } from '../redaction/shown-name.ts'
import type { Identity } from './lock-host.ts'
import type { LockSession } from './lock-session.ts'

/** It ignores `mandate drain`. A drained machine still answers requests, and those need their locks. */
export class SharedCandidate extends Candidate {
  /** Called whenever the store has queued or elected this candidate. */
  onAccepted: (() => void) | undefined
  readonly #session: LockSession

  constructor({ settings, session }: Identity, election: string, lock: string) {
    const metadata = lockMetadata(election, { application: settings.name, lock: shownName(lock) })
    // Leaving must not release the candidate id, because the host goes on using it.
    super({ ...settings, name: election, metadata, logger: null, releaseId: keepId })
    this.#session = session
  }

  override session(signal: AbortSignal): Promise<SessionShare> {
    return this.#session.open(signal)
  }

  override accepted(): void {
    super.accepted()
    this.onAccepted?.()
  }

  /** Closes any observer that this candidate has opened. The shared session stays open. */
  override leave(): Promise<void> {
    return super.leave()
  }

  /** The states of the election, as the shared session observes them. @throws CANCELLED, and the errors of the store */
  async observe(signal: AbortSignal): Promise<ReturnType<typeof statesOf>> {
    const { session } = await this.session(signal)
    return statesOf({ ...this.source, observer: async () => session }, signal)
  }
}

function keepId(): void {}
