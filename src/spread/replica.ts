import type { BackendEnv } from '../contract/backend.ts'
import type { CandidateElection } from '../election/election.ts'
import { safely } from '../election/logger.ts'
import { isGivenUp, publish } from '../observability/channels.ts'
import type { Timer } from '../seams/clock.ts'
import type { Drain } from '../seams/drain.ts'
import { orAborted } from '../waiting/abort.ts'
import { electionOf } from './context.ts'
import type { ReplicaContext } from './context.ts'
import type { KeyLeadership } from './key-leadership.ts'
import { KeyRunner } from './key-runner.ts'
import type { WorkOptions } from './key-runner.ts'
import { KeySet } from './key-set.ts'
import { Membership } from './membership.ts'
import type { SpreadSettings } from './options.ts'
import { decodePlan } from './plan.ts'
import type { Plan } from './plan.ts'
import { SelfCheck } from './self-check.ts'
import { SlotRunner } from './slot-runner.ts'

/** This replica's part in a spread, as far as it knows without a request. */
export interface SpreadState {
  /**
   * Whether the plan includes this replica. False while it is starting, unhealthy, drained or partitioned from the
   * store, and while it has stepped aside because all its keys fail.
   */
  readonly isJoined: boolean
  /** The number of replicas in the last plan. */
  readonly replicas: number
  /** The number of keys given to `setKeys()`. */
  readonly keys: number
  /** How many of them this replica leads, not counting the failing ones. */
  readonly ledKeys: number
  /** How many keys wait here for another attempt, because their work threw, or is endless and returned. */
  readonly failingKeys: number
}

/** One call of `lead()`: joins the spread, follows the plan, and runs the slots that it assigns to this replica. */
export class Replica implements ReplicaContext {
  readonly settings: SpreadSettings
  readonly env: BackendEnv
  readonly drain: Drain | undefined
  keys: KeySet = new KeySet([])
  plan: Plan | undefined
  stoppingSinceMs: number | undefined
  readonly #stopping = new AbortController()
  readonly #keysGiven = Promise.withResolvers<void>()
  readonly #planSeen = Promise.withResolvers<void>()
  readonly #planning: CandidateElection
  readonly #membership: Membership
  readonly #keyRunner: KeyRunner
  readonly #slotRunner: SlotRunner
  readonly #onJoined: () => void
  #hasKeys = false
  #failure: { readonly error: unknown } | undefined
  #loggedSlots: string | undefined
  #publishing: Timer | undefined

  constructor(settings: SpreadSettings, drain: Drain | undefined, work: WorkOptions, onJoined: () => void) {
    this.settings = settings
    this.env = settings.env
    this.drain = drain
    this.#onJoined = onJoined
    this.#planning = electionOf(settings, 'plan')
    this.#keyRunner = new KeyRunner(this, work, () => this.#stateChanged())
    this.#slotRunner = new SlotRunner(this, this.#keyRunner, work.reports)
    const selfCheck = new SelfCheck(this, this.#keyRunner.failures)
    this.#membership = new Membership(this, this.#planning, selfCheck, {
      planSeen: this.#planSeen.promise,
      seatChanged: () => this.#applyPlan(),
      left: (reason) => this.log(isGivenUp(reason) ? 'info' : 'warn', `has left: ${reason}`),
    })
  }

  get state(): SpreadState {
    const { seat } = this.#membership
    const seats = this.plan?.seats ?? []
    return {
      isJoined: seat !== undefined && seats.includes(seat),
      replicas: seats.length,
      keys: this.keys.size,
      ledKeys: this.#keyRunner.leaderships.size,
      failingKeys: this.#keyRunner.failing.size,
    }
  }

  get isStopping(): boolean {
    return this.#stopping.signal.aborted
  }

  get stopping(): AbortSignal {
    return this.#stopping.signal
  }

  get isUnhealthy(): boolean {
    return !this.isStopping && this.#membership.isUnhealthy
  }

  leadershipOf(key: string): KeyLeadership | undefined {
    const leadership = this.#keyRunner.leaderships.get(key)
    return leadership?.isValid() === true ? leadership : undefined
  }

  setKeys(keys: KeySet): void {
    this.keys = keys
    this.#hasKeys = true
    this.#keysGiven.resolve()
    this.#applyPlan()
    this.#slotRunner.keysChanged()
  }

  readonly stop = (): void => {
    this.stoppingSinceMs ??= this.env.clock.monotonicMs()
    this.#stopping.abort()
  }

  readonly fail = (error: unknown): void => {
    if (!this.isStopping) this.#failure = { error }
    this.stop()
  }

  /** Resolves after `stop()`, when all work has ended and everything is released. A closing backend awaits `beforeClose`. */
  async run(beforeClose: () => Promise<void>): Promise<void> {
    const { backend, leaseMs } = this.settings
    const { signal } = this.#stopping
    // An embedded peer must go on voting while this replica has no seat.
    const standBy = await backend.standBy?.(leaseMs, { signal, beforeClose }).catch(this.fail)
    await Promise.all([
      this.#followPlans(signal).then(this.stop, this.fail),
      this.#join(signal).catch(this.fail),
    ])
    await this.#slotRunner.stop()
    this.#keyRunner.log.flush()
    await this.#planning.close()
    await standBy?.leave()
    this.#publishState()
    if (this.#failure !== undefined) throw this.#failure.error
  }

  async #join(signal: AbortSignal): Promise<void> {
    // A replica that joined without knowing the keys would be assigned slots and leave them without a leader.
    // An application loads the keys itself, and reports if that fails or hangs.
    if (!this.#hasKeys && !this.settings.isMember) this.log('info', 'waits for setKeys() before it joins')
    await orAborted(this.#keysGiven.promise, signal)
    await this.#membership.run(signal)
  }

  async #followPlans(signal: AbortSignal): Promise<void> {
    for await (const state of this.#planning.observe({ signal })) {
      const plan = state.type === 'led' ? decodePlan(state.leader.metadata) : undefined
      if (plan === undefined) continue
      this.plan = plan
      this.#planSeen.resolve()
      this.#applyPlan()
    }
  }

  #applyPlan(): void {
    const { seat } = this.#membership
    const slots = this.plan?.owners.flatMap((owner, slot) => (owner === seat ? [slot] : [])) ?? []
    this.#slotRunner.want(slots.filter((slot) => this.keys.inSlot(slot).length > 0))
    this.#stateChanged()
    if (this.state.isJoined) {
      this.#onJoined()
      this.#logShare(slots)
    } else this.#loggedSlots = undefined
  }

  #logShare(slots: readonly number[]): void {
    if (this.#loggedSlots === slots.join()) return
    this.#loggedSlots = slots.join()
    const share = slots.reduce((sum, slot) => sum + this.keys.inSlot(slot).length, 0)
    this.log('info', `is assigned ${share} of ${this.keys.size} keys (replicas: ${this.state.replicas})`)
  }

  log(level: 'info' | 'warn', message: string): void {
    const { logger, name, candidateId } = this.settings
    if (logger !== null)
      safely(logger, name, this.env)(level, `spread '${name}': '${candidateId}' ${message}`)
  }

  /** All changes of one turn of the event loop go into one message. */
  #stateChanged(): void {
    this.#publishing ??= this.env.clock.afterPoll(() => this.#publishState())
  }

  #publishState(): void {
    this.#publishing?.cancel()
    this.#publishing = undefined
    const { name, candidateId } = this.settings
    publish('mandate:spread', () => ({ spread: name, candidateId, ...this.state }))
  }
}
