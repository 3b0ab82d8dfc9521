/**
 * The time of this process in one cluster after the other. Each cluster has a `RaftDriver` of its own: as a voter, or as a client
 * where other replicas vote. A client takes over the vote of a replica that is gone.
 */
import {
  plansIn,
  replicasIn,
  type ClusterPlan,
  type VoterReplica,
} from '../../cluster/wire/discovery-messages.ts'
import { isAt, learnVoters, voterReplica } from '../../cluster/discovery/voter-replicas.ts'
import { MandateError } from '../../errors.ts'
import type { BackendEnv, Cancellable, ObserveEvents, Observer } from '../../contract/backend.ts'
import type { ClusterView } from '../embedded/cluster-view.ts'
import type { Observation } from '../../runtime/session/observations.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { deferred } from '../../waiting/deferred.ts'
import type { RaftDriver } from './driver.ts'
import type { ReplicaProcess } from './replica-process.ts'
import type { ReplicaSearch } from './replica-search.ts'
import { viewOfReplicas, withoutFormerVoter } from './view-of-replicas.ts'
import { reasonIn } from './view-without-cluster.ts'

/** A failure that comes back after this time belongs to a new outage. */
const OUTAGE_GAP_MS = 600_000

export interface ClusterLivesOptions {
  readonly cluster: string
  /** Filled with the address of each peer, by id. */
  readonly peers: Record<string, string>
  /** `replica`: this process, if it votes there. */
  createDriver(
    plan: ClusterPlan,
    peers: Readonly<Record<string, string>>,
    replica?: ReplicaProcess,
  ): RaftDriver
}

interface ClusterLivesParts {
  readonly env: BackendEnv
  readonly search: ReplicaSearch
  /** Aborted when this process closes. */
  readonly signal: AbortSignal
  /** Looks for the other replicas. */
  look(): Promise<void>
  /** Votes are being taken over. */
  votesChanged(): void
}

/** The time of this process in one cluster. */
export interface Life {
  readonly plan: ClusterPlan
  readonly isMember: boolean
  readonly driver: RaftDriver
  readonly observer: Observer & { close(): Promise<void> }
  /** The address of each voter. */
  readonly peers: Record<string, string>
  /** The replicas that have the votes, as far as they are known. */
  voters: readonly VoterReplica[]
  /** The id of the replica that each voter is, or is about to be. */
  readonly replicas: Map<string, string>
  /** A client that takes over a vote stays a client beside that, so its sessions go on. */
  voter?: RaftDriver | undefined
}

interface Observed {
  readonly election: string
  readonly on: ObserveEvents
  inLife: Observation | undefined
}

export class ClusterLives {
  /** Undefined: this process is a client, or has not started yet. */
  process: ReplicaProcess | undefined
  current: Life | undefined
  /** The time since which there has been no cluster. */
  aloneSince: number
  readonly #options: ClusterLivesOptions
  readonly #parts: ClusterLivesParts
  readonly #observed = new Set<Observed>()
  #begins = deferred<Life>()
  /** By text: when the failure last happened. */
  readonly #reported = new Map<string, number>()
  #following = Promise.resolve()

  constructor(options: ClusterLivesOptions, parts: ClusterLivesParts) {
    this.#options = options
    this.#parts = parts
    this.aloneSince = parts.env.clock.monotonicMs()
  }

  /** Waits for a cluster if there is none. */
  next({ signal }: Cancellable): Promise<Life> {
    return settledOrAborted(this.#begins.promise, signal)
  }

  observe(election: string, on: ObserveEvents): Observation {
    const observed: Observed = { election, on, inLife: this.current?.observer.observe(election, on) }
    this.#observed.add(observed)
    const tell = (): void => {
      if (observed.inLife === undefined && this.#observed.has(observed))
        on.unknown(noCluster(reasonIn(this.#parts.search.view, this.#options.cluster)))
    }
    // A command asks at once, and its first look finds the cluster.
    void this.#parts.look().then(tell, tell)
    return {
      close: () => {
        this.#observed.delete(observed)
        observed.inLife?.close()
      },
    }
  }

  /** Voters may come back at other addresses, and other replicas take over from them. */
  noteVoters(): void {
    const life = this.current
    if (life === undefined) return
    const { view } = this.#parts.search
    life.voters = learnVoters(life.plan, view, life.voters)
    const taking = replicasIn(view).filter(
      ({ replica }) => replica.plan?.id === life.plan.id && !replica.isMember,
    )
    for (const each of [...taking.map(voterReplica), ...life.voters].toSorted(
      (a, b) => a.voter.turn - b.voter.turn,
    )) {
      const { id } = each.voter
      if (id in life.peers && !isAt(life.peers[id] ?? '', each, view)) life.peers[id] = each.address
      life.replicas.set(id, each.id)
    }
    const shown = Object.entries(life.peers).map(([id, address]) => [life.replicas.get(id) ?? id, address])
    replaceAll(this.#options.peers, Object.fromEntries(shown) as Record<string, string>)
  }

  /** The view of a cluster with the names of replicas. */
  named(view: ClusterView, { replicas, peers, isMember }: Life): ClusterView {
    const own = isMember ? this.process?.replica : undefined
    const voter = own?.voter ?? ''
    const isReplaced = replicas.has(voter) && replicas.get(voter) !== own?.shown.id
    return viewOfReplicas(isReplaced ? withoutFormerVoter(view, voter, peers[voter] ?? '') : view, replicas)
  }

  /** Reports each text once in an outage, whose causes often alternate. */
  report(during: string, error: unknown): void {
    if (this.#parts.signal.aborted) return
    const text = String(error)
    const now = this.#parts.env.clock.monotonicMs()
    for (const [old, at] of this.#reported) if (now - at > OUTAGE_GAP_MS) this.#reported.delete(old)
    if (!this.#reported.has(text)) this.#parts.env.report({ during, error })
    this.#reported.set(text, now)
  }

  /** Takes part in the cluster that was found or founded, in place of the one before. */
  follow(): Promise<void> {
    // One at a time. Otherwise a look during the start would open the folder of the voter a second time.
    const next = (): Promise<void> => this.#follow()
    return (this.#following = this.#following.then(next, next))
  }

  async #follow(): Promise<void> {
    const replica = this.process?.replica
    // Its voter could not be started.
    if (this.current === undefined && replica?.isLeaving === true) replica.leave()
    const plan = replica === undefined ? (this.plans[0] ?? this.current?.plan ?? null) : replica.cluster
    const life = this.current
    if (life === undefined ? plan === null : life.plan.id === plan?.id) {
      if (life === undefined) return
      if (!life.isMember) return this.#followVote(life)
      if (replica?.isMember === true) return
    }
    await this.end()
    if (plan === null || this.#parts.signal.aborted) return
    await this.#begin(plan, replica?.isMember === true)
  }

  async #begin(plan: ClusterPlan, isMember: boolean): Promise<void> {
    const peers = Object.fromEntries(plan.members.map(({ id, address }) => [id, address]))
    const driver = isMember ? await this.#startVoter(plan, peers) : this.#options.createDriver(plan, peers)
    // Its log was lost, and this process goes on as another replica.
    if (driver === undefined) return
    if (!isMember) await driver.start()
    const observer = await driver.openObserver()
    const { voters = [] } = this.process?.replica.shown ?? {}
    const life: Life = { plan, isMember, driver, peers, observer, voters, replicas: new Map() }
    driver.named = (view) => this.named(view, life)
    this.current = life
    this.#reported.clear()
    this.#reportUnusedOptions(plan)
    // The plan has the addresses of the founding.
    this.noteVoters()
    for (const observed of this.#observed)
      observed.inLife = life.observer.observe(observed.election, observed.on)
    this.#begins.resolve(life)
    await this.#followVote(life)
  }

  #reportUnusedOptions({ members: { length }, tokenFloor }: ClusterPlan): void {
    if (this.process === undefined) return
    const { shown, tokenBase } = this.process.replica
    const report = (during: string, option: string, founded: string, given: number): void => {
      const message = `this cluster was founded with ${founded}, and ${option}=${given} counts only for a new one: to change it, stop all replicas, and move their data folders away`
      this.report(during, new MandateError('INVALID_OPTIONS', message, { option }))
    }
    if (shown.expect !== length) report('counting the voters', 'expect', `expect=${length}`, shown.expect)
    if (tokenBase > tokenFloor)
      report('counting the tokens', 'tokenBase', `tokens from ${tokenFloor}`, tokenBase)
  }

  /** Undefined: the data of this voter is lost, so the process goes on as a new replica. */
  async #startVoter(plan: ClusterPlan, peers: Record<string, string>): Promise<RaftDriver | undefined> {
    const process = this.process as ReplicaProcess
    const driver = this.#options.createDriver(plan, peers, process)
    try {
      await driver.start()
    } catch (error) {
      if (process.replica.voter !== null) throw error
      this.report('starting as a voter', error)
      return undefined
    }
    try {
      process.hasBegun()
      return driver
    } catch (error) {
      // The next search for other replicas starts another driver.
      await driver.close()
      if (!this.#parts.signal.aborted) await process.listen()
      throw error
    }
  }

  /** A client takes over the vote of a replica that is gone, or has to give it back. */
  async #followVote(life: Life): Promise<void> {
    const { replica } = this.process ?? {}
    if (replica === undefined || life.isMember) return
    if (life.voter?.wasLetIn === true) replica.wasLetIn()
    if (replica.voter === null) return this.#leave(life)
    if (life.voter !== undefined) return
    life.voter = await this.#startVoter(life.plan, life.peers)
    const { storageId } = replica.shown
    void this.#parts.search.tell({ storageId, isStopping: false }).catch(() => undefined)
    this.#parts.votesChanged()
  }

  /** The clusters with the name of this one, the newest first. */
  get plans(): readonly ClusterPlan[] {
    const { cluster } = this.#options
    return plansIn(replicasIn(this.#parts.search.view).filter(({ replica }) => replica.cluster === cluster))
  }

  async end(): Promise<void> {
    const life = this.current
    if (life === undefined) return
    this.current = undefined
    this.#begins = deferred()
    this.aloneSince = this.#parts.env.clock.monotonicMs()
    const error = noCluster('this process has left it')
    life.driver.endSessions(error)
    for (const observed of this.#observed) {
      observed.inLife?.close()
      observed.inLife = undefined
      observed.on.unknown(error)
    }
    await life.observer.close()
    await this.#leave(life)
    if (!life.isMember) await life.driver.close()
  }

  /** Stops voting. */
  async #leave(life: Life): Promise<void> {
    const voter = life.isMember ? life.driver : life.voter
    const { replica } = this.process ?? {}
    const { highestToken = 0, longestLeaseMs = 0 } = voter?.leaderships ?? {}
    life.voter = undefined
    await voter?.close()
    if (replica?.isLeaving === true)
      replica.leave({ highestToken: life.plan.tokenFloor + highestToken, longestLeaseMs })
    if (voter !== undefined && !this.#parts.signal.aborted) await this.process?.listen()
  }
}

function noCluster(reason: string): MandateError<'BACKEND_UNAVAILABLE'> {
  return new MandateError('BACKEND_UNAVAILABLE', `there is no cluster: ${reason}`, {})
}

export function replaceAll(record: Record<string, string>, by: Readonly<Record<string, string>>): void {
  for (const key of Object.keys(record)) delete record[key]
  Object.assign(record, by)
}
