/**
 * Raft without a fixed list of peers. Replicas look for each other, and `expect` of them found a cluster, in which they
 * vote (`cluster-lives.ts`).
 */
import { replicasIn, votersIn } from '../../cluster/wire/discovery-messages.ts'
import type { News } from '../../cluster/links/handshake.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import { MandateError } from '../../errors.ts'
import { clientLeaseRefusal } from '../../lease/timing-rules.ts'
import type { Timing } from '../../lease/timing.ts'
import type { Connector } from '../../seams/connector.ts'
import type {
  BackendCapabilities,
  BackendDriver,
  BackendEnv,
  Cancellable,
  Memo,
  Observer,
  OperatorRequest,
  SessionRequest,
  SessionTicket,
} from '../../contract/backend.ts'
import type { ClusterView, StatusRequest } from '../embedded/cluster-view.ts'
import { missingQuorum, quorumFailure } from '../embedded/missing-quorum.ts'
import type { ManagedSession } from '../../runtime/session/managed-session.ts'
import { plainObserver } from '../../runtime/session/observations.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { ClusterLives, replaceAll, type ClusterLivesOptions, type Life } from './cluster-lives.ts'
import { raftCapabilities } from './driver.ts'
import { makeRoom } from './graceful-leave.ts'
import type { ReplicaProcess } from './replica-process.ts'
import { ReplicaSearch } from './replica-search.ts'
import { viewWithoutCluster } from './view-without-cluster.ts'

/** Between two looks of a process that knows no cluster. */
const LOOK_MS = 250
/** For a replica that knows a cluster, because it founds the next one if that one ends. */
const REPLICA_LOOK_MS = 2000
const CLIENT_LOOK_MS = 10_000
/** After news. */
const NEWS_LOOKS = 20
/** After this time without a cluster, the reason is reported. */
const SILENT_MS = 5000

export interface DiscoveringOptions extends ClusterLivesOptions {
  readonly timing: Timing
  /** The longest lease that replicas grant. */
  readonly leaseMaxMs: number
  readonly lookUp: LookUp
  /** To ask other replicas. */
  readonly connector: Connector
  /** Null: this process is a client, which never votes. */
  readonly startReplica: ((othersChanged: (news?: News) => void) => Promise<ReplicaProcess>) | null
}

export class DiscoveringDriver implements BackendDriver {
  readonly capabilities: BackendCapabilities
  readonly memo: Memo = {
    read: async (election, o) => (await this.#lives.next(o)).driver.memo.read(election, o),
    write: async (election, change, o) => (await this.#lives.next(o)).driver.memo.write(election, change, o),
  }
  readonly #options: DiscoveringOptions
  readonly #env: BackendEnv
  readonly #closed = new AbortController()
  readonly #search: ReplicaSearch
  readonly #lives: ClusterLives
  #looking: Promise<void> | undefined
  #watching: Promise<void> = Promise.resolve()
  #followingNews: Promise<void> | undefined

  constructor(options: DiscoveringOptions, env: BackendEnv) {
    const { timing, lookUp, connector } = options
    this.capabilities = raftCapabilities(timing)
    this.#options = options
    this.#env = env
    this.#search = new ReplicaSearch({ lookUp, connector, clock: env.clock, signal: this.#closed.signal })
    this.#lives = new ClusterLives(options, {
      env,
      search: this.#search,
      signal: this.#closed.signal,
      look: () => this.#look(),
      votesChanged: () => this.followNews(),
    })
  }

  async start(): Promise<void> {
    this.#lives.process = await this.#options.startReplica?.((news) => {
      if (news?.address !== undefined) this.#search.remember(news.address)
      this.followNews()
    })
    try {
      // A member votes as soon as it is back, whether or not the others can be found.
      await this.#lives.follow()
    } catch (error) {
      await this.#lives.process?.close()
      throw error
    }
    this.#watching = this.#watch()
  }

  async close(): Promise<void> {
    const { replica } = this.#lives.process ?? {}
    if (replica !== undefined) {
      const leaving = {
        replica,
        search: this.#search,
        clock: this.#env.clock,
        look: () => this.#lookAtLife(),
      }
      const { heartbeatMs } = this.#options.timing
      await makeRoom({ ...leaving, heartbeatMs }).catch((error: unknown) =>
        this.#lives.report('leaving the cluster', error),
      )
    }
    this.#closed.abort()
    await this.#watching
    await this.#followingNews
    await this.#looking?.catch(() => undefined)
    await this.#lives.end()
    await this.#lives.process?.close()
  }

  /** Replicas grant no longer lease than they wait for, so they need not know it. */
  expectSession(): void {}

  async open(request: SessionRequest, o: Cancellable): Promise<ManagedSession> {
    const { leaseMaxMs, timing } = this.#options
    const { leaseMs = timing.leaseMs } = request
    if (this.#lives.process !== undefined && leaseMs > leaseMaxMs) {
      const { code, message, details } = clientLeaseRefusal(leaseMs, leaseMaxMs)
      throw new MandateError(code, message, details)
    }
    for (;;) {
      const life = await this.#lives.next(o)
      try {
        return await life.driver.open(request, o)
      } catch (error) {
        // Otherwise the cluster ended meanwhile, and the next one is asked.
        if (this.#lives.current === life || o.signal?.aborted === true) throw error
      }
    }
  }

  openObserver(): Promise<Observer & { close(): Promise<void> }> {
    return Promise.resolve(
      plainObserver(this.#options.cluster, (election, on) => this.#lives.observe(election, on)),
    )
  }

  async requestHandover(request: OperatorRequest, o: Cancellable): Promise<'told' | 'no-such-candidate'> {
    return (await this.#lives.next(o)).driver.requestHandover(request, o)
  }

  async releaseSession(ticket: SessionTicket, o: Cancellable): Promise<'released' | 'gone'> {
    return (await this.#lives.next(o)).driver.releaseSession(ticket, o)
  }

  async status(request: StatusRequest): Promise<ClusterView> {
    // A client looks only for the voters of its cluster, and there may be another one.
    if (this.#lives.current === undefined || this.#lives.process === undefined)
      await settledOrAborted(this.#look(null), request.signal)
    const life = this.#lives.current
    // A replica that sees no voter any more knows why the next cluster is not there yet.
    if (life !== undefined && (life.isMember || this.#lives.process?.replica.shown.waits == null)) {
      const view = this.#lives.named(await life.driver.status(request), life)
      const rivals = this.#lives.plans.map(({ members }) => members.map(({ id }) => id))
      const isUnnamed = this.#lives.process !== undefined && !life.isMember && this.#search.awaitsOwnName
      const stopping = votersIn(replicasIn(this.#search.view), life.plan).find(
        ({ replica }) => replica.isStopping === true && !replica.hasDisk,
      )
      return {
        ...view,
        ...(rivals.length > 1 && { rivals }),
        ...(isUnnamed && { isUnnamed }),
        ...(stopping && { stoppingVoter: stopping.replica.id }),
      }
    }
    const view = this.#viewWithoutCluster
    const peers = [
      ...(view.answers[0]?.peers ?? []),
      ...view.silent.map(({ address }) => ({ id: address, address })),
    ]
    replaceAll(this.#options.peers, Object.fromEntries(peers.map(({ id, address }) => [id, address])))
    return view
  }

  get #viewWithoutCluster(): ClusterView {
    return viewWithoutCluster(
      this.#search.view,
      this.#options.cluster,
      this.#lives.process?.replica.shown.waits,
    )
  }

  // ---- looking for others -----------------------------------------------------------------------------------------

  async #watch(): Promise<void> {
    const { signal } = this.#closed
    while (!signal.aborted) {
      const failure = await this.#look().then(
        () => this.#search.failure,
        (error: unknown) => ({ error }),
      )
      if (failure !== undefined) this.#lives.report('looking for other replicas', failure.error)
      else if (this.#lives.current === undefined) this.#reportSilence()
      else this.#reportIfUnnamed()
      await pauseAtMost(this.#env.clock, this.#pauseMs, signal)
    }
  }

  get #pauseMs(): number {
    if (this.#lives.current === undefined) return LOOK_MS
    return this.#lives.process === undefined ? CLIENT_LOOK_MS : REPLICA_LOOK_MS
  }

  /** While votes are taken over, one look follows the other. */
  followNews(): void {
    const { signal } = this.#closed
    const lookOften = async (): Promise<void> => {
      for (let looks = 0; looks < NEWS_LOOKS && !signal.aborted; looks++) {
        await this.#look().catch(() => undefined)
        await pauseAtMost(this.#env.clock, LOOK_MS, signal)
      }
    }
    this.#followingNews ??= lookOften().finally(() => (this.#followingNews = undefined))
  }

  async #lookAtLife(): Promise<Life | undefined> {
    await this.#look()
    return this.#lives.current
  }

  /** `life` null: at all replicas. */
  #look(life: Life | null = this.#lives.current ?? null): Promise<void> {
    this.#looking ??= this.#lookOnce(life).finally(() => (this.#looking = undefined))
    return this.#looking
  }

  async #lookOnce(life: Life | null): Promise<void> {
    const replica = this.#lives.process?.replica
    await this.#search.look(life, replica)
    if (this.#closed.signal.aborted) return
    const { view, named } = this.#search
    replica?.saw(view, named)
    this.#lives.noteVoters()
    await this.#lives.follow()
  }

  #reportIfUnnamed(): void {
    const { process, current } = this.#lives
    if (process === undefined || current?.isMember !== false || !this.#search.lacksOwnName) return
    const message =
      '`discover` has not named this replica in its first minute, so it could take over no vote: let it name every replica, also one that is not ready'
    this.#lives.report('looking for this replica', new Error(message))
  }

  #reportSilence(): void {
    if (this.#env.clock.monotonicMs() - this.#lives.aloneSince < SILENT_MS) return
    const failure = quorumFailure(missingQuorum(this.#viewWithoutCluster) ?? '')
    this.#lives.report(failure.during, failure.error)
  }
}
