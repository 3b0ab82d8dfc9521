/** One bully peer that a test drives by hand. Its writes are durable at once. */
import { createBully } from '../../../src/embedded/protocols/bully/create.ts'
import type { Bully } from '../../../src/embedded/protocols/bully/state.ts'
import { step } from '../../../src/embedded/protocols/bully/step.ts'
import type {
  Ballot,
  BullyEffect,
  BullyInput,
  BullyMessage,
  BullyRecord,
  Exclusivity,
  SessionFacts,
  SessionNotification,
  Candidate,
  VoterView,
} from '../../../src/embedded/protocols/bully/types.ts'

type Vote = Extract<BullyMessage, { type: 'vote' }>

export const leaseMs = 300
const timing = { heartbeatMs: 50, rankStepMs: 10, bounds: { maxClockDrift: 0.001, tickMs: 1 } }
export const nothing: VoterView = { promised: 0, won: 0, held: [], withdrawn: [], freed: [] }

export function factsOf(peer: string, epoch = 1): SessionFacts {
  return { session: `${peer}.1`, epoch, id: peer, leaseMs, host: { peer, incarnation: 1 } }
}

export function standOf(peer: string, exclusivity: Exclusivity = 'time'): Candidate {
  return { of: factsOf(peer), priority: 0, exclusivity, metadata: {} }
}

export class SinglePeer {
  now = 0
  bully: Bully
  readonly disk: BullyRecord[] = []
  readonly notification: SessionNotification[] = []
  /** The last message of each type that was sent to a peer. */
  readonly sent = new Map<string, BullyMessage>()
  readonly #peers: number
  #incarnation = 1

  constructor(peers: number) {
    this.#peers = peers
    this.bully = this.#born()
  }

  #born(): Bully {
    const voters = Array.from({ length: this.#peers }, (_, at) => `p${at + 1}`)
    const incarnation = this.#incarnation
    return createBully({ self: 'p1', incarnation, voters, startedAt: this.now, ...timing }, this.disk)
  }

  /** Crashes the peer, and starts it with the records on its disk. */
  restart(): void {
    this.#incarnation += 1
    this.bully = this.#born()
  }

  feed(input: BullyInput): readonly BullyEffect[] {
    const effects = step(this.bully, input, this.now)
    for (const effect of effects) this.#execute(effect)
    return effects
  }

  /** Fires its timer if it is due, as after a poll of the sockets. */
  polled(): void {
    if (this.bully.wakeAt !== null && this.bully.wakeAt <= this.now) this.feed({ type: 'wake' })
  }

  hear(from: string, message: BullyMessage): readonly BullyEffect[] {
    return this.feed({ type: 'message', from, message })
  }

  #execute(effect: BullyEffect): void {
    if (effect.type === 'send') {
      this.sent.set(`${effect.message.type} ${effect.to}`, effect.message)
      if (effect.to === 'p1') this.hear('p1', effect.message)
    }
    if (effect.type === 'tell') this.notification.push(effect.notification)
    if (effect.type === 'persist') this.disk.push(effect.record)
  }

  /** Whether it votes for the session of this peer. */
  votes(
    peer: string,
    epoch: number,
    why: Partial<Pick<Vote, 'won' | 'withdrawn' | 'freed'>> = {},
    stand: Candidate = standOf(peer),
  ): boolean {
    const ballot: Ballot = { epoch, stand }
    this.hear(peer, { type: 'vote', election: 'e', ballot, won: 0, withdrawn: [], freed: [], ...why })
    this.polled()
    const reply = this.sent.get(`vote-reply ${peer}`)
    return reply?.type === 'vote-reply' && reply.epoch === epoch && reply.granted
  }
}
