/** Reports the holds that were stuck or forced, and still run without their lock, until they end or the application stops. */
import type { ElectionSettings } from '../election/options.ts'
import { reportAbandoned } from '../election/reports/abandoned-work.ts'
import { ReportBoard } from '../election/reports/report-board.ts'
import { shownName } from '../redaction/shown-name.ts'

export class AbandonedHolds {
  readonly #settings: ElectionSettings
  /** By election. Only work that was stuck or forced adds one, so they are few. */
  readonly #boards = new Map<string, ReportBoard>()
  #isClosed = false

  constructor(settings: ElectionSettings) {
    this.#settings = settings
  }

  /** As `RunOptions.reportAbandoned`, for the lock that is stored as the election `name`. */
  async report(name: string, lock: string, ended: Promise<unknown>): Promise<void> {
    if (this.#isClosed) return
    const board = this.#boards.getOrInsertComputed(name, () => new ReportBoard({ ...this.#settings, name }))
    await reportAbandoned(board, ended, { lock: shownName(lock), application: this.#settings.name })
  }

  /** Idempotent. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all(this.#boards.values().map((board) => board.close()))
  }
}
