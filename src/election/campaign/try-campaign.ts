/**
 * One attempt to lead: campaign, and give up as soon as another leader is seen. Reading first would let several
 * candidates find the election vacant and run in turn. Giving up when the store says "wait" would often elect nobody,
 * because Raft queues every candidate, and a database makes all of them wait after a restart.
 */
import type { Backend, Guarantee, LeaderRecord, Session } from '../../contract/backend.ts'
import { isHeldBack } from '../../lock-contract/stored-names.ts'
import { isMandateError, MandateError, messageOf } from '../../errors.ts'
import type { Timer } from '../../seams/clock.ts'
import { cancelled, linkSignals } from '../../waiting/abort.ts'
import { campaign, type CampaignContext, type CampaignPlan, type SingleAttempt } from './campaign.ts'
import { leaderOf, type LeaderOf } from '../observe/leader.ts'
import type { HeldLeadershipBase } from '../leadership/leadership-base.ts'
import type { ElectionSettings } from '../options.ts'
import { leadOnce, type WorkPlan } from '../work/lead-once.ts'

/** An attempt fails when two checks in a row find a failure, so it survives a connection that is reset once. */
const CHECK_EVERY_MS = 1000

type AnyLeader = LeaderOf<Guarantee>

export interface Skipped {
  readonly won: false
  readonly leader: AnyLeader
}

type Attempted = { readonly won: true; readonly leadership: HeldLeadershipBase } | Skipped

type Outcome = Promise<AnyLeader | undefined>

/** This process's attempts that are pending or at work, by candidate and election. Each resolves with the leader. */
const running = new WeakMap<Backend<Guarantee>, Map<string, Outcome>>()

const keyOf = ({ candidateId, name }: ElectionSettings): string => `${candidateId}\n${name}`

/**
 * The outcome of an attempt that the same candidate is making right now, if there is one. It resolves with undefined if
 * that attempt was cancelled, and rejects if it failed.
 */
export function concurrentAttempt(settings: ElectionSettings): Outcome | undefined {
  return running.get(settings.backend)?.get(keyOf(settings))
}

/** Gives `outcome` to the same candidate's other calls, until the returned function is called. */
function shareOutcome(settings: ElectionSettings, outcome: Outcome): () => void {
  const attempts = running.get(settings.backend) ?? new Map<string, Outcome>()
  const key = keyOf(settings)
  running.set(settings.backend, attempts.set(key, outcome))
  return () => void (attempts.get(key) === outcome && attempts.delete(key))
}

/** @throws CANCELLED, NOT_LEADER, BACKEND_UNAVAILABLE, and the error of a refusal */
export function tryCampaign(
  context: CampaignContext,
  signal: AbortSignal,
  plan: CampaignPlan = {},
): Promise<Attempted> {
  const attempted = new Attempt(context).run(signal, plan).finally(() => unshare())
  const leader = attempted.then(
    (result) => (result.won ? context.entry?.leader : result.leader),
    (error: unknown) => (signal.aborted ? undefined : Promise.reject(error)),
  )
  // Usually no second call waits for it.
  leader.catch(() => undefined)
  const unshare = shareOutcome(context.settings, leader)
  return attempted
}

/**
 * Whether this leader keeps a waiting candidate out, and is at work. A record that names the candidate itself is a win
 * that is about to arrive, unless a transaction has kept it from its previous leadership.
 */
export function isRival(
  { settings, entry }: CampaignContext,
  { id, metadata }: Pick<LeaderRecord, 'id' | 'metadata'>,
): boolean {
  return (id !== settings.candidateId || entry?.isBehindTransaction === true) && !isHeldBack(metadata)
}

/** Runs the work if the attempt wins. An error of the work is returned, to keep it apart from those of the campaign. */
export async function tryWork<T>(
  context: CampaignContext,
  plan: WorkPlan<T>,
): Promise<Skipped | { readonly value: T } | { readonly error: unknown }> {
  try {
    const attempted = await tryCampaign(context, plan.stop)
    return attempted.won ? await workUnder(attempted.leadership, context, plan) : attempted
  } finally {
    // The watch would keep the idle election in memory.
    context.drain?.close()
  }
}

async function workUnder<T>(
  leadership: HeldLeadershipBase,
  context: CampaignContext,
  plan: WorkPlan<T>,
): Promise<{ readonly value: T } | { readonly error: unknown }> {
  const { name } = context.settings
  // The store could show a vacancy before this work has stopped, so other calls in this process do not ask it.
  const unshare = shareOutcome(context.settings, Promise.resolve(context.entry?.leader))
  const result = await leadOnce(leadership, plan).finally(unshare)
  if (result.is === 'returned') return result
  if ('failure' in result) return { error: result.failure.error }
  if (plan.stop.aborted) throw cancelled(plan.stop, `the work of election '${name}'`)
  return { error: leadership.signal.reason }
}

class Attempt implements SingleAttempt {
  readonly #context: CampaignContext
  readonly #over = new AbortController()
  #verdict: { readonly leader: AnyLeader } | { readonly error: unknown } | undefined
  #session: Session | undefined
  #observation: { close(): void } | undefined
  #unreadable: { readonly error: unknown } | undefined
  #timer: Timer | undefined

  constructor(context: CampaignContext) {
    this.#context = context
  }

  async run(signal: AbortSignal, plan: CampaignPlan): Promise<Attempted> {
    const { health, settings } = this.#context
    if (health !== null) await health.untilChecked(signal)
    if (signal.aborted) throw cancelled(signal, `the campaign for '${settings.name}'`)
    const ineligible = this.#ineligible()
    if (ineligible !== undefined) throw ineligible
    const stop = linkSignals([signal, this.#over.signal])
    this.#checkLater(false)
    try {
      const leadership = await campaign(this.#context, stop.signal, plan, this)
      return { won: true, leadership }
    } catch (error) {
      if (signal.aborted || this.#verdict === undefined) throw error
      if ('error' in this.#verdict) throw this.#verdict.error
      return { won: false, leader: this.#verdict.leader }
    } finally {
      stop.unlink()
      this.#timer?.cancel()
      this.entered(undefined)
    }
  }

  entered(session: Session | undefined): void {
    this.#observation?.close()
    this.#observation = undefined
    this.#session = session
  }

  /**
   * Starts observing only now, so that a vacant election costs no read and the state is no older than the candidacy.
   */
  waiting(): void {
    const { name, backend } = this.#context.settings
    // Such a store keeps listing a dead leader, so only its `rivalIsAlive` event can be trusted.
    if (backend.capabilities.expiry === 'observed' || this.#over.signal.aborted) return
    this.#observation ??= this.#session?.observe(name, {
      led: (record) => {
        this.#unreadable = undefined
        if (isRival(this.#context, record)) this.rivalIsAlive(record)
      },
      vacant: () => (this.#unreadable = undefined),
      unknown: (error) => (this.#unreadable = { error }),
    })
  }

  rivalIsAlive(record: LeaderRecord): void {
    const { settings, entry } = this.#context
    if (this.#session === undefined || entry?.leadership !== undefined) return
    this.#verdict ??= { leader: leaderOf(record, settings, this.#session) }
    this.#over.abort()
  }

  #checkLater(wasFailing: boolean): void {
    const { clock } = this.#context.settings.backend.env
    this.#timer = clock.setTimer(CHECK_EVERY_MS, () => {
      const { state } = this.#context
      const failure = state.type === 'failing' ? state : this.#unreadable
      const error = failure !== undefined && wasFailing ? asMandateError(failure.error) : this.#ineligible()
      if (error === undefined) return this.#checkLater(failure !== undefined)
      this.#verdict ??= { error }
      this.#over.abort()
    })
  }

  #ineligible(): MandateError<'NOT_LEADER'> | undefined {
    const { health, drain, settings } = this.#context
    const isUnhealthy = health?.isHealthy === false
    if (!isUnhealthy && drain?.isDrained() !== true) return undefined
    const reason = isUnhealthy ? 'its health check fails' : 'its machine is drained until `mandate undrain`'
    const message = `this candidate may not lead election '${settings.name}', because ${reason}`
    return new MandateError('NOT_LEADER', message, { election: settings.name }, { cause: health?.cause })
  }
}

function asMandateError(cause: unknown): MandateError {
  return isMandateError(cause)
    ? cause
    : new MandateError('BACKEND_UNAVAILABLE', messageOf(cause), {}, { cause })
}
