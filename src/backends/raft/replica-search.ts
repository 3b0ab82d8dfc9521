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
} from '../../cluster/wire/discovery-messages.ts'
import { isAt } from '../../cluster/discovery/voter-replicas.ts'
import type { News } from '../../cluster/links/handshake.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import { MandateError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Connector } from '../../seams/connector.ts'
import { cancelled, settledOrAborted } from '../../waiting/abort.ts'
import { answerWithin } from '../../waiting/within.ts'

/** A replica that was named for so long without an answer is not just about to start. */
const START_MS = 60_000
/** While all voters answer, a member looks for other replicas as often. */
const OTHERS_LOOK_MS = 10_000
const LOOK_UP_MS = 30_000
/** After this time, a look goes on with the old addresses. A later look uses the answer. */
const SLOW_LOOK_UP_MS = 1000
/** A look waits only so long for an address that was silent before, or a look-up that was slow or failed. */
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
  /** Set while look-ups fail. */
  failure: { readonly error: unknown } | undefined
  /** The look-up whose answer no look has used yet. */
  #unread: Promise<readonly string[]> | undefined
  #lookedUpAt = -Infinity
  readonly #startedAt: number
  /** A look-up has led to the replica in this process. */
  #hasFoundOwn = false
  /** By address. */
  readonly #namedSince = new Map<string, number>()
  /** The addresses that have not answered since they were silent. */
  readonly #silent = new Map<string, Answer>()
  /** The addresses that have an open question. */
  readonly #asked = new Set<string>()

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
        this.#unread = this.failure = undefined
        return
      }
      // To a client a silent voter that `discover` does not name is of no use.
      known = votes
        ? [...addresses, ...(replica.shown.voters ?? []).map(({ address }) => address)]
        : replicas.map(({ address }) => address)
    }
    const found = await this.#names(known, cluster)
    if (found === undefined) return
    const named = new Set(found)
    this.#lookedUpAt = this.#options.clock.monotonicMs()
    this.view = withoutStrangers(await this.#ask([...named, ...known], proposal), cluster, named)
    this.named = named
    for (const address of this.#silent.keys()) if (!this.view.has(address)) this.#silent.delete(address)
    if (replica !== undefined)
      this.#hasFoundOwn ||= [...named].some((at) => isAt(at, replica.shown, this.view))
    for (const address of this.#namedSince.keys()) if (!named.has(address)) this.#namedSince.delete(address)
    for (const address of named) this.remember(address)
  }

  /** Until a look-up does not name this address. */
  remember(address: string): void {
    if (!this.#namedSince.has(address)) this.#namedSince.set(address, this.#options.clock.monotonicMs())
  }

  /** Undefined: the look-up is slow or has failed, and `view` shows the old addresses. */
  async #names(
    known: readonly string[],
    cluster: KnownCluster | null,
  ): Promise<readonly string[] | undefined> {
    const ms = this.#unread === undefined && this.failure === undefined ? SLOW_LOOK_UP_MS : STILL_SILENT_MS
    const lookingUp = (this.#unread ??= this.#lookUp().catch((error: unknown) => {
      this.failure = { error }
      this.#unread = undefined
      throw error
    }))
    if (cluster !== null) {
      const found = await answerWithin(lookingUp, undefined, { clock: this.#options.clock, ms }).catch(
        () => undefined,
      )
      if (found === undefined && (await this.#lookAtOldAddresses(known, cluster))) return undefined
    }
    const names = await lookingUp
    this.#unread = this.failure = undefined
    return names
  }

  /** False if no voter answers there, because a cluster is never founded from old addresses. */
  async #lookAtOldAddresses(known: readonly string[], cluster: KnownCluster): Promise<boolean> {
    if (this.#options.signal.aborted) return false
    const view = await this.#ask([...this.#namedSince.keys(), ...known], null)
    if (votersIn(replicasIn(view), cluster.plan).length === 0) return false
    this.view = withoutStrangers(view, cluster)
    // Otherwise a silent voter would count as deleted.
    this.named = new Set(view.keys())
    return true
  }

  /** The function of a user may never settle. */
  async #lookUp(): Promise<readonly string[]> {
    const { lookUp, clock, signal } = this.#options
    const found = await answerWithin(lookUp(), undefined, { clock, ms: LOOK_UP_MS, signal })
    if (signal.aborted) throw cancelled(signal)
    if (found !== undefined) return found
    const message = `\`discover\` gave no answer within ${LOOK_UP_MS / 1000} s, and is called again`
    throw new MandateError('BACKEND_UNAVAILABLE', message, {})
  }

  /** True while the last answer of a look-up is older than `sinceMs`. False while look-ups fail. */
  awaitsNames(sinceMs: number): boolean {
    return this.failure === undefined && this.#lookedUpAt < sinceMs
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
    const addresses = [...this.view.keys()]
    await this.#ask(addresses, null, { ...news, address: addresses.find((at) => isAt(at, news, this.view)) })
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
    // Node.js accepts one connection in each turn, so further questions would only queue up.
    if (silence !== undefined && this.#asked.has(address) && asking.question.news === undefined)
      return silence
    this.#asked.add(address)
    const asked = askReplica(address, asking).then((answer) => {
      this.#asked.delete(address)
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
