/** What the dashboard of a peer shows: its whole cluster. */
import type { Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../backends/embedded/cluster-view.ts'
import { reportOf } from '../../diagnosis/cluster-report.ts'
import type { StatusReport } from '../../diagnosis/cluster-report.ts'
import { markOf } from '../../diagnosis/read-only-backend.ts'
import { LeaderHistory } from './leader-history.ts'
import type { Overview } from './overview.ts'

export class ClusterOverview {
  readonly #history = new LeaderHistory()
  #report: StatusReport | undefined

  /** Call it for each answer of the peers. */
  update(backend: EmbeddedBackend<Guarantee>, view: ClusterView): void {
    const report = reportOf(backend, view, undefined, Date.now())
    this.#report = report
    const elections = report.elections.map(({ leader, ...rest }) => ({
      ...rest,
      leader: leader && { id: leader.id, token: markOf(leader) },
    }))
    this.#history.update(elections, report.at)
  }

  get overview(): Overview {
    const at = Date.now()
    const { cluster = null, elections = [] } = this.#report ?? {}
    return {
      at,
      cluster,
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
