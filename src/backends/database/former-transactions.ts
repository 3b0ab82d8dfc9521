/**
 * Holds a winner back until no fenced transaction of a former leader can commit, on a table with `marks`. README.md
 * explains why that is enough, under "The MongoDB guard".
 */
import type { BackendEnv } from '../../contract/backend.ts'
import { isMandateError } from '../../errors.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { backOffMs } from '../../waiting/back-off.ts'
import { pause } from '../../waiting/pause.ts'
import { Blockages, endedReport, forbiddenReport } from './blockages.ts'
import type { Mark, Marks, NamedRow } from './election-table.ts'
import { RETRY_MS } from './locked-row.ts'
import type { RequestQueue } from './request-queue.ts'

interface Wait {
  readonly claim: Claim
  readonly win: NamedRow
  /** How long the transactions may stay open after this process has first met them. */
  readonly graceMs: number
  /** Called whenever they are found to be still open. */
  readonly blocked: () => void
}

export class FormerTransactions {
  readonly #marks: Marks
  readonly #env: BackendEnv
  /** These requests have a queue of their own, so that they do not delay other elections. */
  readonly #queue: RequestQueue
  /** By the token of the former leader, so that the grace does not start again with each caller that gives up. */
  readonly #blockages = new Blockages()
  #refusedToken: bigint | undefined

  constructor(marks: Marks, env: BackendEnv, queue: RequestQueue) {
    this.#marks = marks
    this.#env = env
    this.#queue = queue
  }

  /** Resolves when all marks below the win's token have been deleted. */
  async outwait({ claim, win, graceMs, blocked }: Wait): Promise<void> {
    const { clock, random } = this.#env
    const former = { name: win.name, token: win.markedToken ?? win.token }
    const tried = new Set<string>()
    for (let attempt = 1; ; attempt++) {
      if (await this.#queue.run((call) => this.#marks.clear(win, call), claim)) return
      const [{ overMs } = { overMs: 0 }] = this.#blockages.note([former], clock.monotonicMs())
      if (overMs >= graceMs) await this.#abortAll(claim, win, tried)
      // The first conflict may be with a guard that deletes the mark of an aborted transaction.
      if (attempt > 1) blocked()
      await pause(clock, backOffMs(random, attempt, ...RETRY_MS), claim.signal)
    }
  }

  /** Each mark is tried only once, because a further abort could only hit other work of its client. */
  async #abortAll(claim: Claim, win: NamedRow, tried: Set<string>): Promise<void> {
    let count = 0
    for (const mark of await this.#queue.run((call) => this.#marks.list(win, call), claim)) {
      if (tried.has(mark.id) || claim.signal.aborted) continue
      if (await this.#abort(mark)) count++
      tried.add(mark.id)
    }
    if (count === 0) return
    const what = count === 1 ? 'a fenced transaction that was' : `${count} fenced transactions that were`
    const describe = (end: string): string => `Mandate has aborted ${what} still open after ${end}`
    this.#env.report(endedReport(claim.election, claim.metadata, describe))
  }

  /** It waits for the answer even if the candidate gives up, so that an abort is logged. */
  async #abort(mark: Mark): Promise<boolean> {
    try {
      return await this.#queue.run((call) => this.#marks.abort(mark, call))
    } catch (error) {
      if (!isMandateError(error, 'FORBIDDEN')) throw error
      if (this.#refusedToken !== mark.token) this.#env.report(forbiddenReport('client', error.message, error))
      this.#refusedToken = mark.token
      return false
    }
  }
}
