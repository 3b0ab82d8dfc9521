/** The bare world of Paxos. It inspects its acceptors before and after each step. */
import { paxosEngine } from '../../src/embedded/drivers/paxos/engine.ts'
import type { Core, CoreStart } from '../../src/embedded/cluster/logless/core.ts'
import type { EngineTap } from '../../src/embedded/cluster/logless/peer-options.ts'
import {
  createAcceptor,
  stepAcceptor,
  stopAcceptor,
  type Acceptor,
} from '../../src/embedded/protocols/paxos/acceptor/acceptor.ts'
import { isUnsure } from '../../src/embedded/protocols/paxos/acceptor/state.ts'
import { electionInstance } from '../../src/embedded/protocols/paxos/proposer/state.ts'
import type {
  AcceptorRecord,
  Owner,
  PaxosReply,
  PaxosRequest,
} from '../../src/embedded/protocols/paxos/types.ts'
import { majoritySize } from '../../src/embedded/protocols/quorum/majority.ts'
import type { Leadership } from '../bare/candidate.ts'
import { LoglessWorld, writtenIn, type LoglessWords } from '../bare/logless.ts'
import type { BareLog, Machine } from '../bare/environment.ts'
import type { CorePlan } from '../core/core-plan.ts'
import type { Trace } from '../history/trace.ts'
import { PaxosClaims } from './paxos-claims.ts'

type Peer = Machine<LoglessWords<PaxosRequest, PaxosReply>>

/** One run of an acceptor. */
interface Life {
  readonly acceptor: Acceptor
  readonly startedAt: number
  /** By session, the true time of its last message. */
  readonly heardAt: Map<string, number>
}

export class PaxosWorld extends LoglessWorld<PaxosRequest, PaxosReply, AcceptorRecord> {
  readonly claims: PaxosClaims
  protected readonly messages = paxosEngine.messages
  protected readonly createSession = paxosEngine.createSession
  /** By peer. */
  readonly #lives = new Map<number, Life>()

  constructor(plan: CorePlan, trace: Trace, log?: BareLog) {
    super('paxos', plan, trace, log)
    this.claims = new PaxosClaims(plan, () => this.scheduler.now)
  }

  protected override createCore(
    { place }: Peer,
    { self, incarnation, startedAt, records }: CoreStart<AcceptorRecord>,
  ): Core<PaxosRequest, PaxosReply, AcceptorRecord> {
    const { timing } = this.plan
    const acceptor = createAcceptor({
      self,
      incarnation,
      startedAt,
      bounds: timing,
      heartbeatMs: timing.heartbeatMs,
      leaseMs: timing.leaseMs,
      recovered: records.at(-1) ?? null,
    })
    const life = { acceptor, startedAt: this.scheduler.now, heardAt: new Map<string, number>() }
    this.#lives.set(place, life)
    return {
      step: (input, now) => {
        const before = input.type === 'request' ? [] : timeModeOwners(acceptor)
        const effects = stepAcceptor(acceptor, input, now)
        for (const [instance, owner] of before)
          if (acceptor.entries.get(instance)?.accepted?.session !== owner.session)
            this.#drops(place, life, owner)
        for (const effect of effects) {
          if (effect.type === 'reply') this.claims.decides(place, effect.to.session, effect.reply)
          // A rejected proposal does not count as a message of the session.
          if (effect.type === 'reply' && ['keepalive-ack', 'accepted'].includes(effect.reply.type))
            life.heardAt.set(effect.to.session, this.scheduler.now)
        }
        return effects
      },
      stop: (now) => stopAcceptor(acceptor, now),
      elections: () => [],
    }
  }

  /** Undefined: its process is dead. */
  acceptorAt(place: number): Acceptor | undefined {
    return this.#lives.get(place)?.acceptor
  }

  #drops(place: number, { startedAt, heardAt }: Life, { session, leaseMs }: Owner): void {
    const since = Math.max(startedAt, heardAt.get(session) ?? -Infinity)
    this.claims.drops(place, session, { silentMs: this.scheduler.now - since, leaseMs })
  }

  protected override tapOf(place: number): EngineTap<PaxosRequest, PaxosReply> {
    return {
      asked: () => undefined,
      asks: () => undefined,
      answers: ({ session }, reply) => {
        const last = this.machineAt(place).disk.records.at(-1)
        const disk = last === undefined ? null : writtenIn<AcceptorRecord>(last)
        this.claims.tells(place, session, { reply, disk })
      },
    }
  }

  override starts({ place }: Peer): void {
    this.claims.started(place)
  }

  override crashed(machine: Peer): void {
    super.crashed(machine)
    this.#lives.delete(machine.place)
  }

  protected override looksAt(leadership: Leadership): void {
    super.looksAt(leadership)
    if (leadership.plan.exclusivity !== 'time' || !leadership.isValid()) return
    this.claims.held(leadership, this.#freeOf(leadership), majoritySize(this.machines.length))
  }

  /** The number of acceptors that know their owners, and do not have this one. */
  #freeOf({ plan, session }: Leadership): number {
    const instance = electionInstance(plan.election)
    return [...this.#lives].filter(([place, { acceptor }]) => {
      if (isUnsure(acceptor, this.machineAt(place).clock.monotonicMs())) return false
      return acceptor.entries.get(instance)?.accepted?.session !== session
    }).length
  }
}

function timeModeOwners({ entries }: Acceptor): [instance: string, owner: Owner][] {
  return [...entries].flatMap(([instance, { accepted }]): [string, Owner][] =>
    accepted?.exclusivity === 'time' ? [[instance, accepted]] : [],
  )
}
