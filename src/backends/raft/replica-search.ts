/** Looks up where the replicas are, and asks each who it is. */
import { askReplica, askReplicas, type Asking } from '../../cluster/discovery/ask-replica.ts'
import type { Replica } from '../../cluster/discovery/replica.ts'
import {
  replicasIn,
  voterOf,
  votersIn,
  type Answer,
  type ClusterPlan,
  type View,
} from '../../cluster/discovery/shown-replica.ts'
import { isAt } from '../../cluster/discovery/voter-replicas.ts'
import type { News } from '../../cluster/links/handshake.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import { MandateError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Connector } from '../../seams/connector.ts'
import { answerWithin, cancelled, settledOrAborted } from '../settled.ts'

/** A replica that was named for so long without an answer is not just about to start. */
const START_MS = 60_000
/** While all voters answer, a member looks for other replicas as often. */
const OTHERS_LOOK_MS = 10_000
const LOOK_UP_MS = 30_000
/** A look waits only so long for an address that was silent before, or a look-up after a failed one. */
const STILL_SILENT_MS = 50

export interface SearchOptions {
  readonly lookUp: LookUp
  readonly connector: Connector
  readonly clock: Clock
  readonly signal: AbortSignal
}

interface KnownCluster {
  readonly plan: ClusterPlan
  /** The address of each voter. */
  readonly peers: Readonly<Record<string, string>>
}

export class ReplicaSearch {
  readonly #options: SearchOptions
  /** What was found last. */
  view: View = new Map()
  /** The addresses that were looked up last. */
  named: ReadonlySet<string> = new Set()
  /** Set while look-ups fail and a cluster is known. */
  failure: { readonly error: unknown } | undefined
  #lookingUp: Promise<readonly string[] | undefined> | undefined
  #lookedUpAt = -Infinity
  readonly #startedAt: number
  /** A look-up has led to the replica in this process. */
  #hasFoundOwn = false
  /** By address. */
  readonly #namedSince = new Map<string, number>()
  /** The addresses that have not answered since they were silent. */
  readonly #silent = new Map<string, Answer>()

  constructor(options: SearchOptions) {
    this.#options = options
    this.#startedAt = options.clock.monotonicMs()
  }

  /**
   * True while a name server may still give an answer from before the start of this replica. Until it is named, it can
   * take over no vote.
   */
  get awaitsOwnName(): boolean {
    return !this.#hasFoundOwn && this.#options.clock.monotonicMs() - this.#startedAt < START_MS
  }

  /** No look-up has led to the replica in this process, although a name server has had its time. */
  get lacksOwnName(): boolean {
    return !this.#hasFoundOwn && !this.awaitsOwnName
  }

  /** `replica` is the one in this process. A client has none. */
  async look(cluster: KnownCluster | null, replica: Replica | undefined): Promise<void> {
    const proposal = replica?.proposal ?? null
    let known: readonly string[] = []
    if (cluster !== null) {
      const addresses = Object.values(cluster.peers)
      const view = await this.#ask(addresses, proposal)
      const replicas = replicasIn(view)
      const voters = new Set(votersIn(replicas, cluster.plan).map((each) => voterOf(each.replica).id))
      const votes = replica !== undefined && replica.voter !== null
      const isRecent = this.#options.clock.monotonicMs() - this.#lookedUpAt < OTHERS_LOOK_MS
      const isComplete = voters.size >= cluster.plan.members.length && replica?.isStopping !== true
      const isSettled = votes ? isRecent : replica === undefined || !this.awaitsOwnName
      if (isComplete && isSettled) {
        this.view = view
        this.named = new Set(addresses)
        return
      }
      // To a client a silent voter that `discover` does not name is of no use.
      known = votes
        ? [...addresses, ...(replica.shown.voters ?? []).map(({ address }) => address)]
        : replicas.map(({ address }) => address)
    }
    const found = cluster === null ? await this.#lookUp() : await this.#tryLookUp()
    if (found === undefined) return this.#lookWithoutNames(known, cluster)
    const named = new Set(found)
    this.#lookedUpAt = this.#options.clock.monotonicMs()
    this.view = withoutStrangers(await this.#ask([...named, ...known], proposal), cluster, named)
    this.named = named
    for (const address of this.#silent.keys()) if (!this.view.has(address)) this.#silent.delete(address)
    if (replica !== undefined)
      this.#hasFoundOwn ||= [...named].some((at) => isAt(at, replica.shown, this.view))
    for (const address of this.#namedSince.keys()) if (!named.has(address)) this.#namedSince.delete(address)
    for (const address of named)
      if (!this.#namedSince.has(address)) this.#namedSince.set(address, this.#lookedUpAt)
  }

  /** Old addresses serve to take over a vote. They are never the reason to found a cluster, or to give up a voter. */
  async #lookWithoutNames(known: readonly string[], cluster: KnownCluster | null): Promise<void> {
    const { failure } = this
    if (this.#options.signal.aborted) throw cancelled(this.#options.signal)
    const view = await this.#ask([...this.#namedSince.keys(), ...known], null)
    if (cluster === null || votersIn(replicasIn(view), cluster.plan).length === 0) throw failure?.error
    this.view = withoutStrangers(view, cluster)
    this.named = new Set(view.keys())
  }

  /** Undefined: it has failed. After a failure, no look waits long for the next attempt. */
  #tryLookUp(): Promise<readonly string[] | undefined> {
    this.#lookingUp ??= this.#lookUp()
      .catch((error: unknown) => void (this.failure = { error }))
      .finally(() => (this.#lookingUp = undefined))
    if (this.failure === undefined) return this.#lookingUp
    return answerWithin(this.#lookingUp, undefined, { clock: this.#options.clock, ms: STILL_SILENT_MS })
  }

  /** The function of a user may never settle. */
  async #lookUp(): Promise<readonly string[]> {
    const { lookUp, clock, signal } = this.#options
    const found = await answerWithin(lookUp(), undefined, { clock, ms: LOOK_UP_MS, signal })
    if (signal.aborted) throw cancelled(signal)
    if (found !== undefined) {
      this.failure = undefined
      return found
    }
    const message = `\`discover\` gave no answer within ${LOOK_UP_MS / 1000} s, and is called again`
    throw new MandateError('BACKEND_UNAVAILABLE', message, {})
  }

  /** True if a replica without a vote runs, or may be about to start. `voters` lists the voters' addresses. */
  hasNewcomer(voters: readonly string[]): boolean {
    const now = this.#options.clock.monotonicMs()
    return [...this.#namedSince].some(([address, since]) => {
      const answer = this.view.get(address)
      if (answer?.is !== 'replica') return now - since < START_MS && !voters.includes(address)
      return !answer.replica.isMember && answer.replica.isStopping !== true
    })
  }

  /** To all that were found. */
  async tell(news: News): Promise<void> {
    await this.#ask([...this.view.keys()], null, news)
  }

  async #ask(addresses: readonly string[], proposal: ClusterPlan | null, news?: News): Promise<View> {
    const { connector, clock, signal } = this.#options
    const question = { proposal, bootstrap: false, ...(news && { news }) }
    const view = askReplicas(addresses, { connector, clock, question }, this.#askOne.bind(this))
    return settledOrAborted(view, signal)
  }

  /**
   * The address of a deleted pod is silent, and the takeover of its vote needs several looks. So only the first one
   * waits for it. After a late answer, the next look waits again.
   */
  async #askOne(address: string, asking: Asking): Promise<Answer> {
    const silence = this.#silent.get(address)
    const asked = askReplica(address, asking).then((answer) => {
      if (answer.is !== 'silent') this.#silent.delete(address)
      else if (silence === undefined || this.#silent.has(address)) this.#silent.set(address, answer)
      return answer
    })
    if (silence === undefined) return asked
    return answerWithin(asked, silence, { clock: asking.clock, ms: STILL_SILENT_MS })
  }
}

/** An old address may belong to another cluster by now. That is a mistake only if `discover` names it. */
function withoutStrangers(view: View, cluster: KnownCluster | null, named?: ReadonlySet<string>): View {
  const isStranger = (address: string, answer: Answer): boolean =>
    answer.is === 'replica' &&
    answer.replica.cluster !== cluster?.plan.cluster &&
    named?.has(address) !== true
  return new Map([...view].map(([at, answer]) => [at, isStranger(at, answer) ? { is: 'refused' } : answer]))
}
