/** What the dashboard of a peer shows: its whole cluster. */
import type { Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../backends/embedded/cluster-view.ts'
import { memosIn, reportOf } from '../../diagnosis/cluster-report.ts'
import type { StatusReport } from '../../diagnosis/cluster-report.ts'
import { allJobsOf, belongsToJobs, jobNamesIn } from '../../diagnosis/job-reports.ts'
import type { JobReport } from '../../diagnosis/job-reports.ts'
import { markOf } from '../../diagnosis/read-only-backend.ts'
import { LeaderHistory } from './leader-history.ts'
import type { Overview } from './overview.ts'
import { doubtsAbout, StoreWatch } from './store-watch.ts'

export class ClusterOverview {
  readonly #history = new LeaderHistory()
  #report: StatusReport | undefined
  #jobNames: readonly string[] = []
  #jobs: StoreWatch<readonly JobReport[]> | undefined

  /** Call this with each new status of the peers. */
  update(backend: EmbeddedBackend<Guarantee>, view: ClusterView): void {
    const report = reportOf(backend, view, undefined, Date.now())
    this.#report = report
    this.#jobNames = jobNamesIn(memosIn(view))
    if (this.#jobNames.length > 0)
      this.#jobs ??= new StoreWatch({
        read: () => allJobsOf(backend, this.#jobNames),
        isEmpty: (jobs) => jobs.length === 0,
      })
    // Each tick of a job would be an entry in the history.
    const names = new Set(this.#jobNames)
    const elections = report.elections
      .filter(({ name }) => !belongsToJobs(name, names))
      .map(({ leader, ...rest }) => ({
        ...rest,
        leader: leader && { id: leader.id, token: markOf(leader) },
      }))
    this.#history.update(elections, report.at)
  }

  get overview(): Overview {
    const at = Date.now()
    const { cluster = null, elections = [] } = this.#report ?? {}
    const jobs = cluster?.quorum.ok === true ? this.#jobs?.look() : undefined
    return {
      at,
      cluster,
      jobs: jobs?.value ?? [],
      ...(jobs === undefined ? { isOutdated: cluster === null } : doubtsAbout(jobs)),
      elections: elections.map(({ name, state, leader, lastReason, waiting, ...lease }) => ({
        lease,
        name,
        state,
        waiting: waiting.map(({ id }) => id),
        // Without a quorum the peers name the last leader that they know.
        leader: state === 'unknown' ? null : leader,
        reason: state === 'unknown' ? 'the peers have no quorum' : lastReason,
      })),
      leaderships: this.#history.leaderships(at),
    }
  }
}
