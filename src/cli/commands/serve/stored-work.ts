/** The jobs, spreads and other elections in the store of `serve` or `run`, for their dashboard and metrics. */
import type { Backend } from '../../../contract/backend.ts'
import { jobMetrics } from '../../../jobs/metrics.ts'
import { gauge } from '../../../observability/prometheus-text.ts'
import type { MetricFamily } from '../../../observability/prometheus-text.ts'
import type { ElectionReport } from '../../diagnosis/election-reports.ts'
import { allJobsOf, jobNamesIn, jobsOf } from '../../diagnosis/job-reports.ts'
import type { JobReport } from '../../diagnosis/job-reports.ts'
import { listedElections } from '../../diagnosis/listed-elections.ts'
import { spreadMetrics, spreadsNamed, vanishedSpread } from '../../diagnosis/spread-reports.ts'
import type { SpreadReport } from '../../diagnosis/spread-reports.ts'
import type { Overview } from '../../http/dashboard/overview.ts'
import { doubtsAbout, StoreWatch } from '../../http/dashboard/store-watch.ts'

/** Jobs that take over from a schedule lead its election for a moment at each tick, which makes no standing leader. */
const STANDING_MS = 5000

interface Named {
  readonly jobs: readonly JobReport[]
  readonly spreads: readonly SpreadReport[]
}

interface Others {
  readonly elections: readonly ElectionReport[]
  readonly jobs: readonly JobReport[]
}

export interface StoredWorkOptions {
  readonly backend: Backend
  readonly name: string
  /** A spread has no candidates under its own name, so only an observer looks for one. */
  readonly isObserver: boolean
  /** Called after each read of the store. */
  readonly answered: () => void
}

export class StoredWork {
  readonly #options: StoredWorkOptions
  readonly #named: StoreWatch<Named>
  readonly #others: StoreWatch<Others>
  /** What the name has been seen to stand for. An outage, or the end of all replicas, does not change that. */
  readonly #uses = new Set<'election' | 'command' | 'jobs' | 'spread'>()
  #standing: NodeJS.Timeout | undefined

  constructor(options: StoredWorkOptions) {
    const { answered, isObserver } = options
    this.#options = options
    this.#named = new StoreWatch({
      read: () => this.#readNamed(),
      // An observer that has found nothing is usually waiting for the application to start.
      isEmpty: ({ jobs, spreads }) => jobs.length + spreads.length === 0 && this.#uses.has('election'),
      answered,
    })
    this.#others = new StoreWatch({
      read: () => this.#readOthers(),
      isEmpty: ({ elections, jobs }) => elections.length + jobs.length === 0,
      answered,
    })
    if (!isObserver) this.#uses.add('election')
  }

  /** Whether a leader is expected under the name itself, which is not so if it only names jobs or a spread. */
  get expectsLeader(): boolean {
    if (!this.#options.isObserver) return true
    return this.#uses.size === 0 || (this.#uses.has('election') && !this.#uses.has('command'))
  }

  /** Call it after each change of the election. */
  sawState(isLed: boolean): void {
    if (isLed) this.#standing ??= setTimeout(() => this.#uses.add('election'), STANDING_MS).unref()
    else {
      clearTimeout(this.#standing)
      this.#standing = undefined
    }
  }

  /** Reads ahead, so that the first scrape already has the jobs and the spread. */
  prepare(): void {
    this.#named.look()
  }

  overview(): Pick<Overview, 'jobs' | 'spreads' | 'readFailure' | 'isOutdated'> & Pick<Others, 'elections'> {
    const [named, others] = [this.#named.look(), this.#others.look()]
    return {
      elections: others.value?.elections ?? [],
      jobs: [...(named.value?.jobs ?? []), ...(others.value?.jobs ?? [])],
      spreads: named.value?.spreads ?? [],
      ...doubtsAbout(named, others),
    }
  }

  /** For an observer. `isConnected` says whether it knows the state of the election. */
  metrics(isConnected: boolean): readonly MetricFamily[] {
    const { name } = this.#options
    const { value, at } = this.#named.look()
    return [
      observerUp(name, isConnected && value !== undefined),
      ...jobMetrics(name, value?.jobs ?? [], at),
      ...spreadMetrics(value?.spreads ?? []),
    ]
  }

  async #readNamed(): Promise<Named> {
    const { backend, name, isObserver } = this.#options
    const [jobs, spreads] = await Promise.all([
      jobsOf(backend, name),
      isObserver ? spreadsNamed(backend, name) : [],
    ])
    for (const { isCommand } of jobs) this.#uses.add(isCommand ? 'command' : 'jobs')
    if (spreads.length > 0) this.#uses.add('spread')
    const hasVanished = spreads.length === 0 && this.#uses.has('spread')
    return { jobs, spreads: hasVanished ? [vanishedSpread(name)] : spreads }
  }

  async #readOthers(): Promise<Others> {
    const { backend, name } = this.#options
    const { elections, memos } = await listedElections(backend)
    const names = jobNamesIn(memos).filter((other) => other !== name)
    return { elections, jobs: await allJobsOf(backend, names) }
  }
}

export function observerUp(name: string, isUp: boolean): MetricFamily {
  const help = 'Whether the observer can read the jobs and the spread of its name.'
  return gauge('mandate_observer_up', help, [{ labels: { name }, value: isUp ? 1 : 0 }])
}
