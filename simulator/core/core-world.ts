/** The bare world of Raft: what only it has, around the world that all engines share. */
import { RaftEngine } from '../../src/embedded/cluster/raft/raft-engine.ts'
import type { EngineHost } from '../../src/embedded/cluster/peer/peer-engine.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { GatewayMessage, HolderMessage, PeerMessage } from '../../src/embedded/cluster/wire/messages.ts'
import type { ProtocolOptions } from '../../src/embedded/drivers/logless/engine.ts'
import { changeBlocker } from '../../src/embedded/protocols/raft/members.ts'
import { createRaft, leaderOf, membersOf, type Raft } from '../../src/embedded/protocols/raft/state.ts'
import { step as raftStep } from '../../src/embedded/protocols/raft/step.ts'
import { SafetyChecks, type CheckedPeer } from './raft-safety-checks.ts'
import type {
  Entry,
  HardState,
  Members,
  RaftEffect,
  RaftInput,
} from '../../src/embedded/protocols/raft/types.ts'
import type { Command } from '../../src/embedded/protocols/registry/types.ts'
import type { BareLife, BareSession } from '../bare/session-life.ts'
import type { BareEngine, BareLog, BarePeerOptions, Machine, OwnAction } from '../bare/environment.ts'
import { BareWorld } from '../bare/world.ts'
import type { Trace } from '../history/trace.ts'
import { CoreClaims } from './core-claims.ts'
import type { CorePlan } from './core-plan.ts'
import { RaftSession } from './raft-session.ts'

interface RaftWords {
  readonly toPeer: PeerMessage
  readonly fromHolder: HolderMessage
  readonly toHolder: GatewayMessage
}
type Peer = Machine<RaftWords>

/** A peer as the checks of Raft see it: the content of its disk, and the core that runs or ran last. */
interface Checked extends CheckedPeer<Command> {
  raft: Raft<Command>
  readonly disk: { hardState: HardState; readonly entries: Entry<Command>[] }
}

export class CoreWorld extends BareWorld<RaftWords> {
  readonly claims: CoreClaims
  readonly #raftChecks = new SafetyChecks<Command>()
  readonly #peers: readonly Checked[]
  /** Entries of the committed log that the claims know. */
  #known = 0
  #raftLeader = ''
  #wantedVoters: readonly string[] | null = null
  /** The term in which the core was led, long after the faults. */
  #settledTerm: number | null = null

  constructor(plan: CorePlan, trace: Trace, log?: BareLog) {
    super('core', plan, trace, log)
    this.claims = new CoreClaims(plan, () => this.scheduler.now)
    const voters = plan.peers.map(({ name }) => name)
    this.#peers = voters.map((id) => {
      const disk = { hardState: { term: 0, votedFor: null }, entries: [] }
      const pace = { ...plan.timing, rankStepMs: 0, maxEntriesPerAppend: 1, maxInflightAppends: 1 }
      return { id, disk, raft: createRaft({ ...pace, self: id, configuration: { voters } }, disk) }
    })
  }

  /** The core of a peer, as it is or was last. */
  raftAt(place: number): Raft<Command> {
    return (this.#peers[place] as Checked).raft
  }

  get checked(): Readonly<Record<string, number>> {
    return this.#raftChecks.evaluations
  }

  get raftElections(): number {
    return this.#raftChecks.leaders
  }

  override get clusterLeader(): string {
    return this.#raftLeader
  }

  override createEngine(
    machine: Peer,
    options: BarePeerOptions<RaftWords>,
    host: EngineHost<PeerMessage, GatewayMessage>,
  ): BareEngine<RaftWords> {
    const { timing, tokenBase, wantedVoters: count } = this.plan
    const wantedVoters = count === undefined ? undefined : { count }
    const tap = {
      committed: () => undefined,
      steppedDown: () => undefined,
      led: (term: number) => {
        this.#raftLeader = machine.id
        this.log?.(machine.id, `leads term ${term}`)
      },
      applied: this.claims.applied.bind(this.claims, machine.place),
      step: (raft: Raft<Command>, input: RaftInput<Command>) => this.#step(machine, raft, input),
    }
    return new RaftEngine({ ...options, timing, tokenBase, wantedVoters, logBytesMax: Infinity, tap }, host)
  }

  override openSession(
    { process, id, place }: Peer,
    { options, life }: { readonly options: ProtocolOptions; readonly life: BareLife },
  ): BareSession {
    const link = (process as NonNullable<typeof process>).connect({
      up: () => protocol.up(),
      beat: () => protocol.beat(),
      message: (message) => {
        // From the voter of the same process. Messages of other processes are checked when they are sent.
        const output = message.type === 'support' ? message.message : null
        if (output?.type === 'keepalive-ack' && output.voter === id) this.claims.tells(place, output)
        protocol.received(message)
      },
    })
    const protocol = new RaftSession(options, life, { link, tokenBase: this.plan.tokenBase })
    return { protocol, link }
  }

  // ---- what is seen ----------------------------------------------------------------------------------------------------

  #step(machine: Peer, raft: Raft<Command>, input: RaftInput<Command>): RaftEffect<Command>[] {
    const effects = this.#judgedStep(machine, raft, input)
    const members = this.#nextMembers(raft)
    if (members !== undefined)
      effects.push(...this.#judgedStep(machine, raft, { type: 'change-members', members }))
    return effects
  }

  #judgedStep({ place, id }: Peer, raft: Raft<Command>, input: RaftInput<Command>): RaftEffect<Command>[] {
    const peer = this.#peers[place] as Checked
    peer.raft = raft
    // Each process numbers its reads by itself.
    const numberOf = (read: number): number => 8 * read + place
    if (input.type === 'read') this.#raftChecks.onRead(numberOf(input.id))
    const effects = raftStep(raft, input)
    const seen = effects.map((one) => (one.type === 'read-ready' ? { ...one, id: numberOf(one.id) } : one))
    this.#raftChecks.afterStep(peer, seen, this.#peers)
    const { committed } = this.#raftChecks
    for (; this.#known < committed.length; this.#known++)
      this.claims.learned(committed[this.#known] as Entry<Command>)
    for (const effect of effects)
      if (effect.type === 'appended')
        for (const { data } of effect.entries)
          if (data !== null) this.claims.proposed(id, data, membersOf(raft))
    return effects
  }

  /** The leader takes the wanted voters as soon as nothing stands in the way. */
  #nextMembers(raft: Raft<Command>): Members | undefined {
    if (this.#wantedVoters === null || raft.role.name !== 'leader') return undefined
    const wanted = new Set([...this.#wantedVoters, raft.self])
    const ids = this.#peers.map(({ id }) => id)
    const members = {
      voters: ids.filter((id) => wanted.has(id)),
      learners: ids.filter((id) => !wanted.has(id)),
    }
    if (changeBlocker(raft, members) !== null) return undefined
    this.#wantedVoters = null
    this.tally('changed voters')
    return members
  }

  override starts({ place }: Peer): void {
    this.claims.started(place)
  }

  override crashed(machine: Peer): void {
    super.crashed(machine)
    this.#raftChecks.onCrash(this.#peers[machine.place] as Checked)
  }

  override sends({ place }: Peer, to: string, message: PeerMessage): void {
    if (message.kind === 'raft') this.#raftChecks.onSend(this.#peers[place] as Checked, to, message.message)
    if (message.kind !== 'support') return
    const { type } = message.message
    // It goes to every voter, this one included.
    if (type === 'keepalive') this.claims.heard(place, message.message.session)
    else if (type !== 'withdraw-request') this.claims.tells(place, message.message)
  }

  override hears(machine: Peer, from: string, message: PeerMessage): void {
    super.hears(machine, from, message)
    if (message.kind === 'support' && message.message.type === 'keepalive')
      this.claims.heard(machine.place, message.message.session)
  }

  override persists({ place }: Peer, record: LogRecord): void {
    if (record.type === 'withdrawal') this.claims.withdraws(place, record)
  }

  override isDurable({ place }: Peer, record: LogRecord): void {
    const { disk } = this.#peers[place] as Checked
    if (record.type === 'hard-state') disk.hardState = { term: record.term, votedFor: record.votedFor }
    if (record.type === 'withdrawal') this.claims.withdrew(place, record)
    const first = record.type === 'entries' ? record.entries[0] : undefined
    if (record.type !== 'entries' || first === undefined) return
    disk.entries.length = first.index - 1
    for (const entry of record.entries) disk.entries.push(entry)
  }

  override ownAction({ process }: Peer, action: OwnAction): boolean {
    const { type } = action
    if (type === 'change-voters') this.#wantedVoters = action.voters
    else if (type === 'read') process?.ask({ type: 'status', id: 0, election: null })
    else void process?.engine.handOver?.()
    return true
  }

  // ---- the end ---------------------------------------------------------------------------------------------------------

  /** The term in which one peer leads all of the core; null: there is none. */
  #ledTerm(): number | null {
    const running = this.#peers.filter((_, place) => this.machineAt(place).process !== null)
    for (const { id, raft } of running) {
      if (raft.role.name !== 'leader') continue
      const follows = this.plan.core.every((name) => {
        const one = running.find((peer) => peer.id === name)
        return one?.raft.term === raft.term && leaderOf(one.raft) === id
      })
      if (follows) return raft.term
    }
    return null
  }

  protected override settled(): void {
    super.settled()
    this.#settledTerm = this.#ledTerm()
  }

  override end(): void {
    super.end()
    if (!this.plan.isJudgedWhole) return
    const terms = [this.#settledTerm, this.#ledTerm()]
    this.claims.ensure(terms[0] !== null && terms[0] === terms[1], 'core-is-led', () => {
      const [then, now] = terms.map((term) => (term === null ? 'by nobody' : `in term ${term}`))
      const peers = this.#peers.map(({ id, raft }) => `${id} is ${raft.role.name} in ${raft.term}`)
      return `long after it was healed the core was led ${then}, and at the end ${now}: ${peers.join(', ')}`
    })
  }
}
