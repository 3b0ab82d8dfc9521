/** A session can have only one candidacy in a side election, so the reports of one replica are published together. */
import type { Metadata } from '../../contract/backend.ts'
import { onAbort } from '../../waiting/abort.ts'
import { outsideWork } from '../../waiting/inside-work.ts'
import { joinReports } from './report-places.ts'
import { publishReport, type Reporter } from './report-publisher.ts'

/** It sends no request while it is empty. */
export class ReportBoard {
  readonly #reporter: Reporter
  readonly #reports = new Set<() => Metadata>()
  #emptied: AbortController | undefined
  #publishing: Promise<void> | undefined
  #isClosed = false

  constructor(reporter: Reporter) {
    this.#reporter = reporter
  }

  /** Shows the latest result of `report` until `over` aborts. */
  post(report: () => Metadata, over: AbortSignal): void {
    if (this.#isClosed || over.aborted) return
    this.#reports.add(report)
    onAbort(over, () => {
      this.#reports.delete(report)
      if (this.#reports.size === 0) this.#emptied?.abort()
    })
    if (this.#reports.size > 1) return
    const { signal } = (this.#emptied = new AbortController())
    const joined = (): Metadata => joinReports([...this.#reports].map((each) => each()))
    const earlier = this.#publishing
    // The store's connections outlive the work that is reported, so they must not inherit its async context.
    this.#publishing = outsideWork(async () => {
      await earlier
      await publishReport(this.#reporter, joined, signal)
    })
  }

  /** Resolves when the store has no report of this board. Idempotent. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#emptied?.abort()
    await this.#publishing
  }
}
