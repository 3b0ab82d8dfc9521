/**
 * After a release, a session *yields*, so that others get a turn. That serves fairness, not safety. Locks have a line
 * instead (`lock-line.ts`).
 */
import type { Claim } from '../../runtime/session/store-driver.ts'
import { pause } from '../../waiting/pause.ts'
import type { Campaign } from './campaign.ts'
import { POLL_MAX_MS, type DatabaseContext } from './context.ts'
import type { SessionIdentity } from './election-table.ts'
import { lookForStandby } from './standbys.ts'

/** A session learns of its own release first, so without this pause it would keep winning the election back. */
const YIELD_MS = 100

export class Yielding {
  readonly #context: DatabaseContext
  readonly #session: SessionIdentity
  /** By election: when the session released it, and for how long rivals that poll go first. */
  readonly #releases = new Map<string, { readonly atMs: number; readonly forPollsMs: number }>()
  readonly #askedToResign = new WeakSet<Campaign>()

  constructor(context: DatabaseContext, session: SessionIdentity) {
    this.#context = context
    this.#session = session
  }

  askedToResign(campaign: Campaign): void {
    this.#askedToResign.add(campaign)
  }

  released(campaign: Campaign, ledMs: number): void {
    const atMs = this.#context.env.clock.monotonicMs()
    this.#releases.set(campaign.claim.election, { atMs, forPollsMs: this.#headStartMs(campaign, ledMs) })
  }

  /** It does not matter who runs a job, so such a claim competes at once with standbys that hear of the release. */
  appliesTo({ election, takesTurns }: Claim): boolean {
    return this.#releases.has(election) && (takesTurns !== false || !this.#context.notifier.isReceiving)
  }

  forgetOldReleases(): void {
    const nowMs = this.#context.env.clock.monotonicMs()
    for (const [election, { atMs }] of this.#releases)
      if (atMs + YIELD_MS + POLL_MAX_MS <= nowMs) this.#releases.delete(election)
  }

  /**
   * After a release, the session yields in two steps. It first lets `YIELD_MS` pass, in which
   * waiting rivals that get a notification can bid. Rivals that poll need longer (`#headStartMs`), so this resolves with
   * the time until which the campaign leaves a vacancy to them.
   *
   * It does not yield if nobody waits, so that calls in a row follow each other at once. That starves no rival, because
   * one that finds the election taken writes a standby row, and keeps it until it has won.
   */
  async wait(claim: Claim): Promise<number> {
    const { env, notifier } = this.#context
    const { clock, random } = env
    const { atMs = -Infinity, forPollsMs = 0 } = this.#releases.get(claim.election) ?? {}
    const leftMs = (): number => atMs + YIELD_MS - clock.monotonicMs()
    if (leftMs() > 0 && (await lookForStandby(this.#context, claim, this.#session)) === 'none')
      return -Infinity
    if (leftMs() > 0) {
      // If short terms and equal pauses kept in step with a rival's polls, it would always find the election taken.
      const jitterMs = notifier.isReceiving ? 0 : (random.next() * YIELD_MS) / 2
      await pause(clock, leftMs() + jitterMs, claim.signal)
    }
    return atMs + YIELD_MS + forPollsMs
  }

  /**
   * The extra time, after `YIELD_MS`, that polling rivals get to notice a release. They need none while notifications
   * arrive. After a request to resign, they get a whole poll interval. Otherwise they get at most that, and only until
   * we have waited for as long as we led, or nothing if the claim does not take turns, as with a job.
   */
  #headStartMs(campaign: Campaign, ledMs: number): number {
    const { notifier, pollMs } = this.#context
    if (notifier.isReceiving) return 0
    if (this.#askedToResign.has(campaign)) return pollMs
    return campaign.claim.takesTurns === false ? 0 : Math.min(pollMs, ledMs - YIELD_MS)
  }
}
