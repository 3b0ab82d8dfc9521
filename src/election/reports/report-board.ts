/** A session can have only one candidacy in a side election, so the reports of one replica are published together. */
import type { Metadata } from '../../contract/backend.ts'
import type { Clock } from '../../seams/clock.ts'
import { onAbort } from '../../waiting/abort.ts'
import { outsideWork } from '../../waiting/inside-work.ts'
import { answerWithin } from '../../waiting/within.ts'
import { joinReports } from './report-places.ts'
import { isSameReport, publishReport, type Reporter, type ReportSource } from './report-publisher.ts'

/** The store may refuse a report, or another replica may have its place, and neither should hold up a handover. */
const STORING_MAX_MS = 1000

/** It sends no request while it is empty. */
export class ReportBoard {
  readonly clock: Clock
  readonly #reporter: Reporter
  readonly #reports = new Set<() => Metadata>()
  #added = new AbortController()
  /** Undefined unless a report has been added that the store does not have yet. */
  #storing: PromiseWithResolvers<void> | undefined
  #emptied: AbortController | undefined
  #publishing: Promise<void> | undefined
  #isClosed = false

  readonly #source: ReportSource = {
    read: () => joinReports([...this.#reports].map((each) => each())),
    nextAddition: () => this.#added.signal,
    stored: (metadata) => {
      if (this.#storing !== undefined && isSameReport(metadata, this.#source.read())) this.#endStoring()
    },
  }

  constructor(reporter: Reporter) {
    this.clock = reporter.backend.env.clock
    this.#reporter = reporter
  }

  /** Shows the latest result of `report` until `over` aborts. */
  post(report: () => Metadata, over: AbortSignal): void {
    if (this.#isClosed || over.aborted) return
    this.#reports.add(report)
    this.#storing ??= Promise.withResolvers()
    this.#added.abort()
    this.#added = new AbortController()
    onAbort(over, () => {
      this.#reports.delete(report)
      if (this.#reports.size === 0) this.#withdraw()
    })
    if (this.#reports.size > 1) return
    const { signal } = (this.#emptied = new AbortController())
    const earlier = this.#publishing
    // The store's connections outlive the work that is reported, so they must not inherit its async context.
    this.#publishing = outsideWork(async () => {
      await earlier
      await publishReport(this.#reporter, this.#source, signal)
    })
  }

  /** Resolves when the store has all reports that were posted, or after a second. Never rejects. */
  async untilStored(): Promise<void> {
    if (this.#storing !== undefined)
      await answerWithin(this.#storing.promise, undefined, { clock: this.clock, ms: STORING_MAX_MS })
  }

  /** Resolves when the store has no report of this board. Idempotent. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#withdraw()
    await this.#publishing
  }

  #withdraw(): void {
    this.#emptied?.abort()
    this.#endStoring()
  }

  #endStoring(): void {
    this.#storing?.resolve()
    this.#storing = undefined
  }
}
