/**
 * The claims about the registry. Raft's own promises are checked by `simulator/core/raft-safety-checks.ts`. The
 * names are those of `../invariants/`, which checks the whole stack.
 */
import { voteResult } from '../../src/embedded/protocols/quorum/majority.ts'
import type { Configuration } from '../../src/embedded/protocols/quorum/types.ts'
import type { Entry } from '../../src/embedded/protocols/raft/types.ts'
import type { SessionKey, Withdrawal } from '../../src/embedded/protocols/support/types.ts'
import {
  apply,
  createRegistry,
  electionState,
  type Registry,
} from '../../src/embedded/protocols/registry/registry.ts'
import type { Command, RegistryEvent } from '../../src/embedded/protocols/registry/types.ts'
import type { Leadership } from '../bare/candidate.ts'
import { about } from '../bare/leadership-claims.ts'
import { SupportClaims } from '../bare/support-claims.ts'
import type { CorePlan } from './core-plan.ts'

const names = [
  'token-is-the-grant',
  'expire-needs-majority',
  'freed-after-loss',
  'registries-agree',
  'core-is-led',
] as const

export class CoreClaims extends SupportClaims<(typeof names)[number]> {
  /** The registry after the whole committed log. */
  readonly #registry: Registry
  /** By index - 1, what each entry of the committed log changed. */
  readonly #effects: string[] = []
  /** Sessions that were ever replaced: a peer that lags may still have to learn that they ended. */
  readonly #superseded = new Set<SessionKey>()

  readonly #names: readonly string[]
  readonly #votersChange: boolean

  constructor(plan: CorePlan, now: () => number) {
    super(names, plan, now)
    this.#names = plan.peers.map(({ name }) => name)
    this.#votersChange =
      plan.wantedVoters !== undefined || plan.actions.some(({ type }) => type === 'change-voters')
    this.#registry = createRegistry({ tokenBase: plan.tokenBase })
  }

  protected override hasMovedOn({ session, epoch }: Withdrawal): boolean {
    return this.#registry.sessions.get(session)?.epoch !== epoch
  }

  protected override isSuperseded(session: SessionKey): boolean {
    return this.#superseded.has(session)
  }

  /** The candidates that wait according to the committed log, in the order in which they would win. */
  lineOf(election: string): readonly string[] {
    return electionState(this.#registry, election)?.waiting.map(({ id }) => id) ?? []
  }

  /** An entry is known to be committed for the first time. */
  learned(entry: Entry<Command>): void {
    const events = entry.data === null ? [] : apply(this.#registry, entry.index, entry.data)
    this.#effects[entry.index - 1] = shown(events)
    for (const event of events) {
      if (event.type === 'freed') this.#freed(event)
      if (event.type === 'session-superseded') this.#superseded.add(event.session)
    }
  }

  applied(voter: number, index: number, events: readonly RegistryEvent[]): void {
    const here = shown(events)
    const there = this.#effects[index - 1]
    this.ensure(here === there, 'registries-agree', () => {
      return `entry ${index} changes ${there ?? 'nothing yet'}, and at peer ${voter + 1} ${here}`
    })
  }

  /** While the voters change, the deadline may rest on earlier ones. Then `freed-after-loss` judges. */
  protected override isWithdrawn(withdrawal: Withdrawal): boolean {
    return !this.#votersChange && super.isWithdrawn(withdrawal)
  }

  /** The leader proposes it. `configuration`: of its log. */
  proposed(process: string, command: Command, configuration: Configuration): void {
    if (command.type !== 'expire') return
    const by = [...this.withdrawnBy(command)].map((place) => this.#names[place] ?? '')
    const votes = new Map(by.map((name) => [name, true]))
    this.ensure(voteResult(configuration, votes) === 'won', 'expire-needs-majority', () => {
      return `${process} proposes the expiry of ${command.session} in epoch ${command.epoch}; ${by.join(', ')} withdrew`
    })
  }

  /** In time mode only its own release or the silence of a lease ends a grant: either way the holder has stopped. */
  #freed({ election, session, token, reason }: Extract<RegistryEvent, { type: 'freed' }>): void {
    const index = this.#indexOf(token)
    for (const leadership of this.leading) {
      const { plan } = leadership
      if (leadership.session !== session || plan.election !== election) continue
      if (plan.exclusivity === 'token' && reason === 'suspected') continue
      this.ensure(leadership.token !== index || !leadership.isValid(), 'freed-after-loss', () => {
        return `'${election}' is freed (${reason}) while ${about(leadership)} is valid at ${this.now()}`
      })
    }
  }

  /** A token is the index of its grant in the log, above the base of the cluster. */
  override elected(leadership: Leadership): void {
    const { plan, session, token } = leadership
    const grant = `"type":"granted","election":"${plan.election}","session":"${session}"`
    this.ensure(this.#effects[token - 1]?.includes(grant) === true, 'token-is-the-grant', () => {
      return `${about(leadership)}, but that entry is ${this.#effects[token - 1] ?? 'not known to be committed'}`
    })
    super.elected(leadership)
  }

  #indexOf(token: bigint): number {
    return Number(token - this.#registry.tokenBase)
  }
}

function shown(events: readonly RegistryEvent[]): string {
  return JSON.stringify(events, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value))
}
