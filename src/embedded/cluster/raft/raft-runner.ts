/** Runs the Raft core of a peer. It passes one input at a time to the core, and executes the effects in order. */
import { isMandateError } from '../../../errors.ts'
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { entriesBetween, lastIndex } from '../../protocols/raft/log.ts'
import type { LogBase } from '../../protocols/raft/types.ts'
import { createRaft, leaderOf, type Raft, type Recovered } from '../../protocols/raft/state.ts'
import { step } from '../../protocols/raft/step.ts'
import type { Entry, RaftEffect, RaftInput, RaftMessage, RaftTimer } from '../../protocols/raft/types.ts'
import type { RegistrySnapshot } from '../../protocols/registry/registry.ts'
import type { Command } from '../../protocols/registry/types.ts'
import { between } from '../../../seams/random.ts'
import type { Lane } from '../../../seams/transport.ts'
import { unreadable } from '../wire/codec.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { EngineHost } from '../peer/peer-engine.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import { LEADER_INTERVAL_FACTOR } from './heartbeat-schedule.ts'
import type { StateMachine } from './state-machine.ts'
import type { Tuning } from './tuning.ts'

/** The shortest time between the campaigns of two possible successors of a leader. */
const RANK_STEP_MS = 10
/** Each batch fits into a client's frame, so twelve entries fit into a frame of the bulk lane. */
const ENTRIES_PER_APPEND = 12

export interface RaftCallbacks {
  send(to: PeerId, message: RaftMessage<Command>, lane: Lane): void
  /** Called on the leader just before it sends a heartbeat. */
  heartbeatLeaves(): void
  /** The snapshot to write and to restore. */
  receivedSnapshot(): RegistrySnapshot
  restore(base: LogBase): void
  sendSnapshot(to: PeerId): void
  appended(entries: readonly Entry<Command>[]): void
  /** An entry in the log has changed the members. */
  membersChanged(): void
  became(leads: boolean, leader: PeerId | null): void
  readAnswered(id: number, index: number | null): void
  /** A peer has sent a message that no correct peer sends. It was dropped, and changed nothing. */
  refused(from: PeerId, error: unknown): void
}

interface RaftDeps {
  readonly machine: StateMachine
  readonly host: Pick<
    EngineHost<never, never>,
    'contacts' | 'disk' | 'timers' | 'enqueue' | 'founder' | 'replacedBy'
  >
  readonly voters: readonly PeerId[]
  /** Null if the configured timeouts apply. */
  readonly tuning: Tuning | null
}

export class RaftRunner {
  readonly raft: Raft<Command>
  readonly #inputs: RaftInput<Command>[] = []
  readonly #options: PeerOptions
  readonly #deps: RaftDeps
  readonly #on: RaftCallbacks

  constructor(options: PeerOptions, recovered: Recovered<Command>, deps: RaftDeps, on: RaftCallbacks) {
    const { heartbeatMs, electionTimeoutMs } = options.timing
    const { host, voters, tuning } = deps
    const raftOptions = {
      self: options.self,
      // A peer that replaces a member's lost data directory starts without voters, and learns them from the log.
      configuration: { voters: host.replacedBy === undefined ? voters : [] },
      disk: host.replacedBy,
      heartbeatMs: heartbeatMs * LEADER_INTERVAL_FACTOR,
      electionTimeoutMs,
      leastSilenceMs: tuning?.leastSilenceMs,
      mayHaveLeader: host.founder === null,
      rankStepMs: RANK_STEP_MS,
      maxEntriesPerAppend: ENTRIES_PER_APPEND,
      maxInflightAppends: 16,
    }
    this.raft = createRaft(raftOptions, recovered)
    this.#options = options
    this.#deps = deps
    this.#on = on
  }

  /** `disk` is the sender's storage id. */
  received(from: PeerId, message: RaftMessage<Command>, disk: string | undefined): void {
    this.#measure(from, message)
    this.feed({ type: 'message', from, disk, message })
  }

  /** Queues an input for the next `drain`, so that an input caused by an effect waits for all earlier effects. */
  feed(input: RaftInput<Command>): void {
    this.#inputs.push(input)
  }

  /** The first leader of a cluster does not wait for an election timeout, because no other leader can exist. */
  campaignAsFounder(): void {
    const { self } = this.#options
    const { host, machine, voters } = this.#deps
    if (host.founder !== self || leaderOf(this.raft) !== null || machine.appliedIndex > 0) return
    // The votes may take longer than a heartbeat, and a new term would discard them.
    if (this.raft.role.name === 'candidate') return
    const reached = voters.filter((id) => id === self || host.contacts.isUp(id))
    if (reached.length >= majoritySize(voters.length)) this.feed({ type: 'timer', timer: 'election' })
  }

  /** Adds commands to the log, if this peer leads. */
  propose(commands: readonly Command[]): void {
    this.feed({ type: 'propose', data: commands.filter((command) => this.#isReadable(command)) })
  }

  /** Checks that peers can decode a command, since requests from local sessions have not passed through a codec. */
  #isReadable(command: Command): boolean {
    const error = command.type === 'open' || command.type === 'batch' ? unreadable(command) : undefined
    if (error !== undefined) this.#options.report({ during: 'a request that no peer could read', error })
    return error === undefined
  }

  /** Returns true if there was an input. */
  drain(): boolean {
    let any = false
    for (let input = this.#inputs.shift(); input !== undefined; input = this.#inputs.shift()) {
      any = true
      for (const effect of this.#step(input)) this.#execute(effect)
    }
    return any
  }

  #step(input: RaftInput<Command>): readonly RaftEffect<Command>[] {
    try {
      return (this.#options.tap?.step ?? step)(this.raft, input)
    } catch (error) {
      // Invalid messages are refused before they change anything. After any other error, the state may be half changed.
      if (input.type !== 'message' || !isMandateError(error, 'PROTOCOL_ERROR')) throw error
      this.#on.refused(input.from, error)
      return []
    }
  }

  /** Whether this peer leads and is not handing over. */
  get acceptsProposals(): boolean {
    return this.raft.role.name === 'leader' && this.raft.transfer === null
  }

  /** False if the leader does not hear this peer, which shows in its omission from the order of succession. */
  get reachesLeader(): boolean {
    const { successors, self } = this.raft
    return successors.length === 0 || successors.includes(self)
  }

  /** The entries after `index`, committed or not. */
  entriesBehind(index: number): readonly Entry<Command>[] {
    return entriesBetween(this.raft.log, index + 1, lastIndex(this.raft.log))
  }

  #execute(effect: RaftEffect<Command>): void {
    switch (effect.type) {
      case 'send': {
        const send = (): void => {
          this.#deps.tuning?.sent(effect.to, effect.message, this.#now)
          this.#on.send(effect.to, effect.message, laneOf(effect.message))
        }
        if (effect.after === undefined) send()
        else this.#deps.host.disk.gate('raft', effect.after, send)
        return
      }
      case 'persist': {
        const records: LogRecord[] = []
        if (effect.hardState !== undefined) records.push({ type: 'hard-state', ...effect.hardState })
        if (effect.snapshot !== undefined)
          records.push({ type: 'snapshot', ...effect.snapshot, state: this.#on.receivedSnapshot() })
        if (effect.entries !== undefined) records.push({ type: 'entries', entries: effect.entries })
        const { sequence } = effect
        this.#deps.host.disk.write('raft', sequence, records, () =>
          this.feed({ type: 'persisted', sequence }),
        )
        return
      }
      case 'arm-timer':
        this.#arm(effect.timer, between(this.#options.random, effect.minMs, effect.maxMs))
        return
      case 'cancel-timer':
        this.#deps.host.timers.cancel(effect.timer)
        return
      case 'commit':
        this.#deps.machine.committed(effect.entries)
        return
      case 'restore':
        this.#on.restore(effect.base)
        return
      case 'send-snapshot':
        this.#on.sendSnapshot(effect.to)
        return
      case 'members':
        this.#on.membersChanged()
        return
      case 'removed':
        return
      case 'appended':
        this.#on.appended(effect.entries)
        return
      case 'became':
        this.#on.became(effect.role === 'leader', effect.leader)
        return
      case 'read-ready':
        this.#on.readAnswered(effect.id, effect.index)
        return
      case 'read-failed':
        this.#on.readAnswered(effect.id, null)
        return
      case 'proposal-refused':
        // The gateways repeat their proposals to the next leader.
        return
      case 'transfer-ended':
        return
      default:
        effect satisfies never
    }
  }

  #arm(timer: RaftTimer, delayMs: number): void {
    const fire = (): void =>
      this.#deps.host.enqueue(() => {
        if (timer === 'heartbeat') this.#tune()
        this.feed({ type: 'timer', timer })
        if (timer === 'heartbeat') this.#on.heartbeatLeaves()
      })
    if (timer !== 'election' && timer !== 'succession') {
      this.#deps.host.timers.set(timer, delayMs, fire)
      return
    }
    this.#deps.host.timers.setAccusation(timer, delayMs, (lateMs) => {
      const graceMs = this.#deps.tuning?.graceMs(lateMs) ?? 0
      // Grant the grace period only once, or a process that is always late would never suspect a leader.
      if (graceMs > 0) this.#deps.host.timers.setAccusation(timer, graceMs, fire)
      else fire()
    })
  }

  // ---- measured timeouts ----------------------------------------------------------------------------------------

  get #now(): number {
    return this.#options.clock.monotonicMs()
  }

  /** The leader's measurements may change the next heartbeat. */
  #tune(): void {
    const { role } = this.raft
    if (role.name !== 'leader') return
    const tuning = this.#deps.tuning?.next(role.round + 1, this.#now) ?? null
    if (tuning !== null) this.feed({ type: 'tuning', tuning })
  }

  /** Called before Raft handles the message, because a heartbeat decides how long Raft waits for the next one. */
  #measure(from: PeerId, message: RaftMessage<Command>): void {
    const { tuning } = this.#deps
    if (tuning === null || message.term !== this.raft.term) return
    if (message.type === 'heartbeat-reply') tuning.answered(from, message.round, this.#now)
    if (message.type === 'heartbeat' && from === leaderOf(this.raft))
      this.feed({ type: 'timeout-floor', leastMs: tuning.heard(message, this.#now) })
  }
}

function laneOf(message: RaftMessage<Command>): Lane {
  // A short append is as small as a heartbeat and may carry grants, while a long one is for catching up.
  return message.type === 'append' && message.entries.length > 8 ? 'bulk' : 'urgent'
}
