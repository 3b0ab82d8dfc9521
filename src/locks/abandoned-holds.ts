/** Reports the holds that still run after an operator has forced their release, until they end or the application stops. */
import type { HeldLeadership } from '../election/leadership/leadership.ts'
import type { ElectionSettings } from '../election/options.ts'
import { reportIfAbandoned } from '../election/reports/abandoned-work.ts'
import { ReportBoard } from '../election/reports/report-board.ts'

export class AbandonedHolds {
  readonly #settings: ElectionSettings
  /** By election. Only an operator's act adds one, so they are few. */
  readonly #boards = new Map<string, ReportBoard>()
  #isClosed = false

  constructor(settings: ElectionSettings) {
    this.#settings = settings
  }

  /** Call it when a turn has been released. `lock` is the name that may be shown. */
  released({ electionName: name, runs }: HeldLeadership, lock: string): void {
    if (this.#isClosed || runs.stop.kind !== 'forced') return
    const board = this.#boards.getOrInsertComputed(name, () => new ReportBoard({ ...this.#settings, name }))
    reportIfAbandoned(board, runs, { lock, application: this.#settings.name })
  }

  /** Idempotent. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all(this.#boards.values().map((board) => board.close()))
  }
}
