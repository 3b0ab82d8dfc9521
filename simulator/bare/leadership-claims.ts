/** Claims about leaderships in the bare worlds, checked at each event. */
import type { Leadership } from './candidate.ts'
import { ClaimBroken } from './claim-broken.ts'
import type { CorePlan } from '../core/core-plan.ts'

/** Claims for every world. */
const always = ['nothing-fails', 'vacancy-ends'] as const
/** Claims for every world that is not advisory. */
const ofLeaderships = ['exclusivity', 'token-unique', 'token-monotone'] as const

export class Claims<Own extends string = never> {
  /** By claim, how often it was evaluated. */
  readonly evaluations: Record<Own | (typeof always)[number], number>
  /** Leaderships that were reported and are not lost, of living processes. */
  readonly leading = new Set<Leadership>()
  /** True time. */
  protected readonly now: () => number
  /** Ends the run, unless the caller wants to see the rest. */
  onBroken = (broken: ClaimBroken): void => {
    throw broken
  }

  constructor(own: readonly Own[], now: () => number) {
    this.now = now
    const zeros = [...always, ...own].map((name) => [name, 0])
    this.evaluations = Object.fromEntries(zeros) as Record<Own | (typeof always)[number], number>
  }

  ensure(holds: boolean, claim: Own | (typeof always)[number], facts: () => string): void {
    this.evaluations[claim] += 1
    if (!holds) this.onBroken(new ClaimBroken(claim, facts()))
  }

  elected(leadership: Leadership): void {
    this.leading.add(leadership)
  }

  ended(leadership: Leadership): void {
    this.leading.delete(leadership)
  }

  /** Called at intervals while it leads. */
  stillLeads(_leadership: Leadership): void {}
}

export class LeadershipClaims<Own extends string = never> extends Claims<
  Own | (typeof ofLeaderships)[number]
> {
  readonly #tokens = new Map<string, Set<number>>()
  /** By election, the highest token that was reported. */
  protected readonly newest = new Map<string, number>()

  constructor(own: readonly Own[], now: () => number) {
    super([...ofLeaderships, ...own], now)
  }

  /** The token of a new leadership must be above this one. Null: any token will do. */
  protected floorOf({ plan }: Leadership): number | null {
    return plan.exclusivity === 'time' ? (this.newest.get(plan.election) ?? 0) : null
  }

  override elected(leadership: Leadership): void {
    const { plan, token } = leadership
    const tokens = this.#tokens.get(plan.election) ?? new Set<number>()
    this.#tokens.set(plan.election, tokens)
    this.ensure(!tokens.has(token), 'token-unique', () => `${about(leadership)}, and somebody had it before`)
    const floor = this.floorOf(leadership)
    if (floor !== null)
      this.ensure(token > floor, 'token-monotone', () => `${about(leadership)}, after ${floor}`)
    tokens.add(token)
    this.newest.set(plan.election, Math.max(token, this.newest.get(plan.election) ?? 0))
    super.elected(leadership)
    this.stillLeads(leadership)
  }

  /** Time mode: if it is valid, no other one is. */
  override stillLeads(leadership: Leadership): void {
    const { election, exclusivity } = leadership.plan
    if (exclusivity !== 'time' || !leadership.isValid()) return
    for (const other of this.leading) {
      const isRival = other !== leadership && other.plan.election === election && other.isValid()
      this.ensure(!isRival, 'exclusivity', () => {
        return `${about(leadership)} and ${about(other)} are both valid at ${this.now()}`
      })
    }
  }
}

export function about({ plan, token, session }: Leadership): string {
  return `${plan.candidate} (session ${session}) with token ${token} of '${plan.election}'`
}

/** The lease of a session, in ms. Its key begins with its candidate id. */
export function leasesOf({ candidates }: CorePlan): (session: string) => number {
  const leases = new Map(candidates.map(({ candidate, leaseMs }) => [candidate, leaseMs]))
  return (session) => leases.get(session.slice(0, session.indexOf('~'))) ?? Infinity
}
