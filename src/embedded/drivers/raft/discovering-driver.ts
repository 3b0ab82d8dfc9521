/**
 * Raft without a fixed list of peers. `ClusterWatch` finds the cluster, `ClusterDrivers` runs a `RaftDriver` for it, and
 * this driver passes each call on to that one.
 */
import { ClusterMemory } from '../../cluster/discovery/cluster-memory.ts'
import { recoveryAdvice } from '../../cluster/discovery/known-cluster.ts'
import type { Replica } from '../../cluster/discovery/replica.ts'
import { replaceAll } from '../../cluster/roster/address-book.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import { peerIdOf, plansIn, replicasIn } from '../../cluster/wire/discovery-messages.ts'
import type {
  BackendCapabilities,
  BackendDriver,
  BackendEnv,
  Cancellable,
  Memo,
  ObserveEvents,
  Observer,
  OperatorRequest,
  SessionRequest,
  SessionTicket,
} from '../../../contract/backend.ts'
import { isMandateError, MandateError } from '../../../errors.ts'
import { commonKind } from '../../../errors/kinds.ts'
import { clientLeaseRefusal } from '../../../lease/timing-rules.ts'
import type { Timing } from '../../../lease/timing.ts'
import type { ManagedSession } from '../../../runtime/session/managed-session.ts'
import { plainObserver, type Observation } from '../../../runtime/session/observations.ts'
import type { Connector } from '../../../seams/connector.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'
import { pause } from '../../../waiting/pause.ts'
import type { ClusterView, StatusRequest } from '../embedded/cluster-view.ts'
import { ClusterDrivers, noCluster, type ClusterDriversOptions } from './cluster-drivers.ts'
import { ClusterWatch } from './cluster-watch.ts'
import { raftCapabilities } from './driver.ts'
import type { ReplicaProcess } from './replica-process.ts'
import { ReplicaSearch } from './replica-search.ts'
import { viewWithoutCluster } from './view-without-cluster.ts'
import { watchByReleases } from './watch-memo.ts'

/** How long a stopping replica waits for its vote to move. Docker kills a process after 10 s. */
const HANDOVER_MS = 8000
const HANDOVER_POLL_MS = 20
/** How often a replica asks again for a lease that is not in force yet. */
const LEASE_RETRY_MS = 500

export interface DiscoveringOptions extends ClusterDriversOptions {
  readonly cluster: string
  readonly timing: Timing
  /** The longest lease that this replica asks its cluster to grant. */
  readonly leaseMaxMs: number
  readonly lookUp: LookUp
  /** The connector for querying other replicas. */
  readonly connector: Connector
  /** Null if this process is a client, which never votes. */
  readonly startReplica: ((othersChanged: () => void) => Promise<ReplicaProcess>) | null
}

export class DiscoveringDriver implements BackendDriver {
  readonly capabilities: BackendCapabilities
  readonly memo: Memo = {
    read: async (election, o) => (await this.#drivers.next(o)).memo.read(election, o),
    write: async (election, change, o) => (await this.#drivers.next(o)).memo.write(election, change, o),
    retire: async (election, o) => (await this.#drivers.next(o)).memo.retire(election, o),
    watch: watchByReleases((election, on) => this.#observe(election, on)),
  }
  readonly #options: DiscoveringOptions
  readonly #env: BackendEnv
  readonly #closed = new AbortController()
  readonly #search: ReplicaSearch
  readonly #drivers: ClusterDrivers
  readonly #watch: ClusterWatch
  #memory: ClusterMemory
  /** Undefined if this process is a client, or has not started yet. */
  #process: ReplicaProcess | undefined
  #watching: Promise<void> | undefined

  constructor(options: DiscoveringOptions, env: BackendEnv) {
    const { cluster, timing, lookUp, connector } = options
    const { clock } = env
    const { signal } = this.#closed
    const deps = { env, signal, memory: () => this.#memory, process: () => this.#process }
    this.capabilities = raftCapabilities(timing)
    this.#options = options
    this.#env = env
    this.#memory = new ClusterMemory({ cluster, clock }, null)
    this.#search = new ReplicaSearch({ cluster, lookUp, connector, clock, signal })
    this.#drivers = new ClusterDrivers(options, {
      ...deps,
      report: (during, error) => this.#watch.report({ during, error }),
    })
    this.#watch = new ClusterWatch({ ...deps, cluster, search: this.#search, drivers: this.#drivers })
  }

  async start(): Promise<void> {
    this.#process = await this.#options.startReplica?.(() => this.pollSoon())
    this.#memory = this.#process?.replica.memory ?? this.#memory
    try {
      // A member votes as soon as it is back, whether or not the others can be found.
      await this.#drivers.follow()
    } catch (error) {
      await this.#process?.close()
      throw error
    }
    this.#watching = this.#watch.run()
  }

  async close(): Promise<void> {
    const replica = this.#process?.replica
    const toNotify = replica && (await this.#handOver(replica))
    this.#closed.abort()
    await this.#watching
    try {
      await this.#drivers.close()
      if (replica && toNotify) await this.#search.sayGoodbye(toNotify, replica.advertised.storageId)
    } finally {
      await this.#process?.close()
    }
  }

  /**
   * Announces the stop, and waits until the vote of this replica has moved. If the vote ends with this process instead,
   * it returns the addresses to say goodbye to, because the others would keep waiting for a silent member.
   */
  async #handOver(replica: Replica): Promise<readonly string[] | undefined> {
    const { clock } = this.#env
    const { memory } = replica
    replica.isStopping = true
    memory.memberStatus?.announce()
    const limit = clock.monotonicMs() + HANDOVER_MS
    while (memory.memberStatus?.mayExit === false && clock.monotonicMs() < limit)
      await pause(clock, HANDOVER_POLL_MS)
    const { advertised } = replica
    if (memory.memberStatus?.isReleased === true) replica.wasRemoved()
    if (!replica.isMember || advertised.hasDisk) return undefined
    const { [peerIdOf(advertised)]: _, ...others } =
      this.#drivers.member?.book.addresses(memory.known?.members ?? []) ?? {}
    return Object.values(others)
  }

  /** Searches again soon, because a voter may have left. */
  pollSoon(): void {
    this.#watch.pollSoon()
  }

  /** Does nothing, because a bootstrap already waits for the longest lease that the replicas grant. */
  expectSession(): void {}

  async open(request: SessionRequest, o: Cancellable): Promise<ManagedSession> {
    const { leaseMaxMs, timing } = this.#options
    const { leaseMs = timing.leaseMs } = request
    const isReplica = this.#process !== undefined
    if (isReplica && leaseMs > leaseMaxMs) {
      const { code, message, details } = clientLeaseRefusal(leaseMs, leaseMaxMs)
      throw new MandateError(code, message, details)
    }
    for (;;) {
      const driver = await this.#drivers.next(o)
      try {
        return await driver.open(request, o)
      } catch (error) {
        // The lease of a replica comes into force when it is admitted.
        if (isReplica && isMandateError(error, 'LIMIT_EXCEEDED') && error.details.limit === 'leaseMs')
          await pause(this.#env.clock, LEASE_RETRY_MS, o.signal)
        else if (this.#drivers.driver === driver || o.signal?.aborted === true) throw error
      }
    }
  }

  openObserver(): Promise<Observer & { close(): Promise<void> }> {
    return Promise.resolve(
      plainObserver(this.#options.cluster, (election, on) => this.#observe(election, on)),
    )
  }

  #observe(election: string, on: ObserveEvents): Observation {
    const observation = this.#drivers.observe(election, on)
    if (this.#drivers.driver !== undefined) return observation
    let isOpen = true
    const emit = (): void => {
      if (!isOpen || this.#drivers.driver !== undefined) return
      const {
        answers,
        silent,
        noCluster: reason = '',
      } = viewWithoutCluster(this.#search.view, this.#options.cluster)
      on.unknown(noCluster(reason, answers.length === 0 ? commonKind(silent) : undefined))
    }
    // A CLI command asks right after it starts, so wait for the first search to find the cluster.
    void this.#watch.poll().then(emit, emit)
    return {
      close: () => {
        isOpen = false
        observation.close()
      },
    }
  }

  async requestHandover(request: OperatorRequest, o: Cancellable): Promise<'told' | 'no-such-candidate'> {
    return (await this.#drivers.next(o)).requestHandover(request, o)
  }

  async releaseSession(ticket: SessionTicket, o: Cancellable): Promise<'released' | 'gone'> {
    return (await this.#drivers.next(o)).releaseSession(ticket, o)
  }

  async status(request: StatusRequest): Promise<ClusterView> {
    // A client's usual search covers only its cluster's voters, and would miss a second cluster.
    const scope = this.#process === undefined ? 'all' : undefined
    if (this.#memory.memberStatus === undefined)
      await settledOrAborted(this.#watch.poll(scope), request.signal)
    const { driver } = this.#drivers
    if (driver === undefined || this.#memory.condition.is === 'lost') return this.#statusWithoutCluster()
    const view = await driver.status(request)
    const { condition } = this.#memory
    const { notAdmitted } = this.#watch
    const plans = plansIn(replicasIn(this.#search.view)).filter(
      ({ cluster }) => cluster === this.#options.cluster,
    )
    return {
      ...view,
      isDiscovered: true,
      ...(plans.length > 1 && { rivals: plans.map(({ members }) => members.map(({ id }) => id)) }),
      ...(condition.is === 'uncertain' && { lostMajority: recoveryAdvice(condition.missing) }),
      ...(notAdmitted !== undefined && { notAdmitted }),
    }
  }

  #statusWithoutCluster(): ClusterView {
    const view = viewWithoutCluster(
      this.#search.view,
      this.#options.cluster,
      this.#process?.replica.advertised.waits,
    )
    const peers = [
      ...(view.answers[0]?.peers ?? []),
      ...view.silent.map(({ address }) => ({ id: address, address })),
    ]
    replaceAll(this.#options.peers, Object.fromEntries(peers.map(({ id, address }) => [id, address])))
    return view
  }
}
