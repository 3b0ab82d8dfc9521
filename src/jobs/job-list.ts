/** The list of jobs that `status`, `/ui` and the metrics read, because stores cannot list memos. No run depends on it. */
import { jsonIn } from '../clients/foreign-data.ts'
import type { Election } from '../election/election.ts'
import { isMandateError, MandateError } from '../errors.ts'
import { answerWithin } from '../waiting/within.ts'
import { CLOSE_MS, coalesced, MEMO_BYTES, type MemoBackend } from './memos.ts'
import { SharedMemo } from './shared-memo.ts'

interface Change {
  readonly job: string
  readonly isListed: boolean
}

export function parseList(text: string | null): readonly string[] {
  const list = jsonIn(text ?? '[]')
  return Array.isArray(list) ? list.filter((job) => typeof job === 'string') : []
}

export class JobList {
  readonly #backend: MemoBackend
  readonly #memo: SharedMemo<Change>
  readonly #added = new Map<string, Promise<void>>()
  readonly #listed = coalesced(async () => new Set(parseList(await this.#memo.read())))

  constructor(backend: MemoBackend, election: Election) {
    this.#backend = backend
    this.#memo = new SharedMemo(backend, election, (text, changes) => this.#apply(text, changes))
  }

  /** Lists a job in the background, once per process. `isNew`: the store had no record, so it may have lost the list. */
  add(job: string, { isNew }: { readonly isNew: boolean }): void {
    if (isNew || !this.#added.has(job)) this.#added.set(job, this.#add(job))
  }

  async remove(job: string): Promise<void> {
    await this.#added.get(job)
    this.#added.delete(job)
    if ((await this.#listed()).has(job)) await this.#memo.update({ job, isListed: false })
  }

  async close(): Promise<void> {
    const { clock } = this.#backend.env
    await answerWithin(Promise.all(this.#added.values()), undefined, { clock, ms: CLOSE_MS })
    await this.#memo.close()
  }

  async #add(job: string): Promise<void> {
    try {
      if (!(await this.#listed()).has(job)) await this.#memo.update({ job, isListed: true })
    } catch (error) {
      // The job's next tick tries again.
      this.#added.delete(job)
      if (!isMandateError(error, 'CLOSED')) this.#report(error)
    }
  }

  #apply(text: string | null, changes: readonly Change[]): string {
    const jobs = new Set(parseList(text))
    for (const { job, isListed } of changes) {
      if (isListed) jobs.add(job)
      else jobs.delete(job)
    }
    let bytes = 1
    const fitting = [...jobs].filter((job) => {
      bytes += Buffer.byteLength(JSON.stringify(job)) + 1
      return bytes <= MEMO_BYTES
    })
    if (bytes > MEMO_BYTES) {
      const message =
        'the list of jobs is full. Further jobs run, but status and metrics omit them: forget() retired jobs, or use several names'
      this.#report(
        new MandateError('LIMIT_EXCEEDED', message, { limit: 'jobListBytes', value: bytes, max: MEMO_BYTES }),
      )
    }
    return JSON.stringify(fitting)
  }

  #report(error: unknown): void {
    this.#backend.env.report({ during: 'updating the list of jobs', error })
  }
}
