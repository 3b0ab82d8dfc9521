/** The records of a name's jobs. They are read only while somebody looks at the dashboard or scrapes the metrics. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import type { JobRecord } from '../../../jobs/record.ts'
import { jobsOf } from '../../diagnosis/job-reports.ts'

const REFRESH_MS = 2000
/** Most elections have no jobs. */
const WITHOUT_JOBS_MS = 15_000

export class JobWatch {
  readonly #read: () => Promise<readonly JobRecord[]>
  #records: readonly JobRecord[] = []
  #nextReadMs = 0

  constructor(backend: Backend<Guarantee>, name: string) {
    // The election's own state shows an outage, and outdated records would hide it.
    this.#read = () => jobsOf(backend, name).catch(() => [])
  }

  /** Returns the latest answer, and asks for a newer one if it is time. */
  look(): readonly JobRecord[] {
    if (performance.now() >= this.#nextReadMs) void this.#refresh()
    return this.#records
  }

  async #refresh(): Promise<void> {
    this.#nextReadMs = Infinity
    this.#records = await this.#read()
    this.#nextReadMs = performance.now() + (this.#records.length > 0 ? REFRESH_MS : WITHOUT_JOBS_MS)
  }
}
