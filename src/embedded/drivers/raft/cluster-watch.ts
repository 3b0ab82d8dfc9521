/**
 * Searches for the other replicas periodically, and more often while this process has no cluster or no quorum. Reports
 * failed searches and lasting problems.
 */
import type { ClusterMemory } from '../../cluster/discovery/cluster-memory.ts'
import { isAt, recoveryAdvice } from '../../cluster/discovery/known-cluster.ts'
import { membersIn, peerIdOf } from '../../cluster/wire/discovery-messages.ts'
import type { BackendEnv, BackgroundFailure } from '../../../contract/backend.ts'
import { pauseAtMost } from '../../../waiting/pause.ts'
import { quorumFailure, SILENT_MS } from '../embedded/missing-quorum.ts'
import type { ClusterLives } from './cluster-lives.ts'
import type { ReplicaProcess } from './replica-process.ts'
import type { Look, ReplicaSearch } from './replica-search.ts'
import { reasonIn } from './view-without-cluster.ts'

/** The pause between two searches of a process that has no cluster. */
const TICK_MS = 250
/** The search interval during an outage. It is longer than a change of Raft leader or an admission takes. */
const OUTAGE_LOOK_MS = 750
/** The search interval for a replica that waits for room among the members. */
const SPARE_LOOK_MS = 2000
/** The search interval in a healthy cluster, where clients track the voters and voters check for a second cluster. */
const IDLE_LOOK_MS = 10_000
/** A failure that comes back after this time belongs to a new outage. */
const OUTAGE_GAP_MS = 600_000

interface WatchParts {
  readonly cluster: string
  readonly env: BackendEnv
  readonly signal: AbortSignal
  readonly search: ReplicaSearch
  readonly lives: ClusterLives
  memory(): ClusterMemory
  process(): ReplicaProcess | undefined
}

export class ClusterWatch {
  readonly #parts: WatchParts
  /** When each failure last happened, by its text. */
  readonly #reported = new Map<string, number>()
  #looking: Promise<void> | undefined
  #lookedAt = -Infinity
  /** When the peer of this process last had a leader. */
  #ledAt = -Infinity
  /** Since when `problem` has been set. */
  #troubledSince: number | undefined

  constructor(parts: WatchParts) {
    this.#parts = parts
  }

  /** Resolves after the signal has aborted. */
  async run(): Promise<void> {
    const { env, signal, search } = this.#parts
    while (!signal.aborted) {
      const memory = this.#parts.memory()
      if (memory.standing?.hasLeader === true) {
        this.#ledAt = this.#now
        memory.settle()
        // A learner that gets a vote should not start a search in the middle of the deploy.
        if (!this.#isVoter) this.#lookedAt = this.#now
      }
      if (this.#isDue) {
        const failure = await this.look().then(
          () => search.failure,
          (error: unknown) => ({ error }),
        )
        if (failure !== undefined) this.report({ during: 'looking for other replicas', ...failure })
      }
      this.#reportProblem()
      await pauseAtMost(env.clock, TICK_MS, signal)
    }
    await this.#looking?.catch(() => undefined)
  }

  /** Makes the next tick search, because something has changed. */
  lookSoon(): void {
    this.#lookedAt = -Infinity
  }

  /** Searches now, or waits for the search in progress. */
  look(scope = this.#scope): Promise<void> {
    this.#looking ??= this.#lookOnce(scope).finally(() => (this.#looking = undefined))
    return this.#looking
  }

  /** Why this replica is not a member of the cluster that runs, although it should be. */
  get notAdmitted(): string | undefined {
    const process = this.#parts.process()
    const { fate, standing } = this.#parts.memory()
    if (process === undefined || fate.is === 'older-release' || standing?.members !== undefined)
      return undefined
    if (!process.replica.isMember)
      return (
        process.replica.shown.waits ??
        (fate.is === 'led' ? undefined : 'it has not found the Raft leader yet')
      )
    return `the Raft leader has not admitted this replica yet: check that the others can connect to ${process.address}`
  }

  /** Reports each distinct failure once per outage, because its causes often alternate. */
  report(failure: BackgroundFailure): void {
    if (this.#parts.signal.aborted) return
    const text = String(failure.error)
    const now = this.#now
    for (const [old, at] of this.#reported) if (now - at > OUTAGE_GAP_MS) this.#reported.delete(old)
    if (!this.#reported.has(text)) this.#parts.env.report(failure)
    this.#reported.set(text, now)
  }

  get #now(): number {
    return this.#parts.env.clock.monotonicMs()
  }

  get #isVoter(): boolean {
    const { shown } = this.#parts.process()?.replica ?? {}
    return shown?.known?.voters.includes(peerIdOf(shown)) === true
  }

  get #isDue(): boolean {
    const replica = this.#parts.process()?.replica
    const { fate, standing } = this.#parts.memory()
    const idleMs = this.#now - this.#lookedAt
    if (replica?.isLeaving === true) return true
    if (standing?.hasLeader === true) return idleMs >= IDLE_LOOK_MS
    if (replica?.isMember === true || fate.is === 'uncertain')
      return Math.min(idleMs, this.#now - this.#ledAt) >= OUTAGE_LOOK_MS
    if (replica !== undefined) return fate.is !== 'led' || idleMs >= SPARE_LOOK_MS
    return (fate.is !== 'led' && fate.is !== 'older-release') || idleMs >= IDLE_LOOK_MS
  }

  get #scope(): Look['scope'] {
    if (this.#parts.memory().standing?.hasLeader === true) return 'all'
    // Each question costs a handshake. A replica that joins needs all answers only to learn its own address.
    const isStuck = this.#now - (this.#troubledSince ?? this.#now) >= SILENT_MS
    const isBootstrapping = this.#parts.memory().fate.is === 'lost'
    return isStuck || isBootstrapping ? 'leader' : 'voters'
  }

  async #lookOnce(scope: Look['scope']): Promise<void> {
    const { search, lives, signal } = this.#parts
    const process = this.#parts.process()
    const memory = this.#parts.memory()
    const { proposal = null, isMember = false } = process?.replica ?? {}
    this.#lookedAt = this.#now
    await search.look({
      scope,
      proposal,
      known: memory.known,
      needsNames: memory.fate.is === 'lost' && !isMember,
    })
    if (signal.aborted) return
    const { view, named } = search
    try {
      if (process === undefined) return void memory.saw(view)
      const { replica } = process
      const { shown } = replica
      process.address = [process.address, ...named].find((at) => isAt(at, shown, view)) ?? process.address
      replica.saw(view, named)
      if (replica.isLeaving) this.lookSoon()
    } finally {
      await lives.follow()
    }
    this.#noteAddresses()
  }

  /**
   * Updates the peer's addresses from the search, because a leaderless peer may be new or the others may have moved.
   */
  #noteAddresses(): void {
    const { lives, search } = this.#parts
    const { known, standing } = this.#parts.memory()
    const book = lives.member?.book
    if (book === undefined || known === null) return
    const answering = membersIn(search.view, known.plan)
    for (const { id, storageId, address } of known.members) {
      const found = answering.find(({ replica }) => replica.storageId === storageId)
      if (found !== undefined)
        book.met(id, isAt(address, found.replica, search.view) ? address : found.address)
      else if (standing?.members === undefined && known.voters.includes(id)) book.heardOf(id, address)
    }
  }

  get #problem(): string | undefined {
    const { search, cluster } = this.#parts
    const { fate } = this.#parts.memory()
    if (fate.is === 'uncertain') return recoveryAdvice(fate.missing)
    if (fate.is !== 'lost') return this.notAdmitted
    // The failure of the lookup is the better explanation.
    if (search.failure !== undefined) return undefined
    return `no cluster yet: ${this.#parts.process()?.replica.shown.waits ?? reasonIn(search.view, cluster)}`
  }

  #reportProblem(): void {
    const problem = this.#problem
    if (problem === undefined) {
      if (this.#troubledSince !== undefined && this.#parts.search.failure === undefined)
        this.#reported.clear()
      this.#troubledSince = undefined
      return
    }
    this.#troubledSince ??= this.#now
    if (this.#now - this.#troubledSince < SILENT_MS) return
    this.report(quorumFailure(problem))
  }
}
