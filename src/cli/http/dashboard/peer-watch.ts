/** The peers of an embedded cluster. They are asked only while somebody looks at the dashboard. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import type { ClusterView } from '../../../backends/embedded/cluster-view.ts'
import { reportOf } from '../../diagnosis/cluster-report.ts'
import type { StatusReport } from '../../diagnosis/cluster-report.ts'
import { hasStatus, watchQuorum } from '../../diagnosis/quorum-watch.ts'
import type { QuorumWatch } from '../../diagnosis/quorum-watch.ts'

/** The page without JavaScript asks every 5 s. */
const UNWATCHED_AFTER_MS = 15_000
/** An older answer is not shown. */
const ANSWER_KEPT_MS = 10_000

export class PeerWatch {
  readonly #backend: Backend<Guarantee>
  readonly #watch: QuorumWatch
  #report: StatusReport | null = null
  #answeredAtMs = 0
  #end: NodeJS.Timeout | undefined

  /** `answered` is called when the peers have answered a question of this watch. */
  constructor(backend: Backend<Guarantee>, answered: () => void) {
    const silently = (): void => undefined
    this.#backend = backend
    this.#watch = watchQuorum(backend, silently, undefined, (view) => {
      this.update(view)
      answered()
    })
  }

  /** Call it if the peers have answered another question. */
  update(view: ClusterView): void {
    if (!hasStatus(this.#backend)) return
    this.#report = reportOf(this.#backend, view, undefined, Date.now())
    this.#answeredAtMs = performance.now()
  }

  /** Null until the peers have answered. */
  look(): StatusReport | null {
    if (this.#end === undefined) this.#watch.start(0)
    clearTimeout(this.#end)
    this.#end = setTimeout(() => this.stop(), UNWATCHED_AFTER_MS).unref()
    return performance.now() - this.#answeredAtMs < ANSWER_KEPT_MS ? this.#report : null
  }

  stop(): void {
    clearTimeout(this.#end)
    this.#end = undefined
    this.#watch.stop()
  }
}
