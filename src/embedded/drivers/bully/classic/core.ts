/** The core of one peer of the bully without a quorum. */
import type { CoreStart, SessionAddress } from '../../../cluster/logless/core.ts'
import type { ElectionStatus } from '../../../cluster/wire/messages.ts'
import type { Timing } from '../../../../lease/timing.ts'
import { isDead, linkedUntil } from '../../../protocols/bully/classic/links.ts'
import { knows } from '../../../protocols/bully/classic/sessions.ts'
import { createClassic, waitingHere, type Classic } from '../../../protocols/bully/classic/state.ts'
import { step } from '../../../protocols/bully/classic/step.ts'
import type {
  ClassicInput,
  ClassicMessage,
  ClassicNotification,
  ClassicRecord,
  Leadership,
} from '../../../protocols/bully/classic/types.ts'
import type { SessionKey } from '../../../protocols/support/types.ts'
import { orderOf } from '../../../../contract/advisory-rank.ts'
import type { BullyReply } from '../messages.ts'
import {
  PeerCore,
  RANK_STEP_MS,
  type CommonInput,
  type OwnRequest,
  type ProtocolEffect,
  type Waiting,
} from '../peer-core.ts'
import type { ClassicWrite } from './messages.ts'

type Effects = readonly ProtocolEffect<ClassicMessage, ClassicRecord>[]

export class ClassicCore extends PeerCore<ClassicMessage, ClassicRecord> {
  readonly #classic: Classic
  readonly #step: typeof step

  /** `stepOf` replaces the protocol's own step function in the simulator. */
  constructor(timing: Timing, start: CoreStart<ClassicWrite>, stepOf = step) {
    const { self, voters: peers, incarnation, records } = start
    const { heartbeatMs, leaseMs } = timing
    super(self, heartbeatMs)
    this.#step = stepOf
    this.#classic = createClassic(
      { self, peers, incarnation, heartbeatMs, rankStepMs: RANK_STEP_MS, leaseMs, bounds: timing },
      records.flatMap((write) => write.records),
    )
  }

  protected run(input: ClassicInput | CommonInput<ClassicMessage>, now: number): Effects {
    return this.#step(this.#classic, input, now).flatMap((effect): Effects => {
      if (effect.type === 'persist') return [effect, { type: 'report-persisted', sequence: effect.sequence }]
      return [
        effect.type === 'tell' ? { ...effect, notification: this.#replyOf(effect.notification) } : effect,
      ]
    })
  }

  protected runOwn({ session }: SessionAddress, request: OwnRequest, now: number): Effects {
    if (request.type !== 'keepalive') return this.run({ ...request, session }, now)
    const effects = this.run({ type: 'keepalive', session }, now)
    const { sessions, options } = this.#classic
    if (!sessions.has(session)) return effects
    const { epoch, sequence } = request
    const ack = { epoch, sequence, voter: options.self, voterIncarnation: options.incarnation }
    // Acknowledge only after the heartbeat has been sent, so that the deadline never relies on an unsent one.
    return [...effects, { type: 'tell', session, notification: { type: 'ack', ack } }]
  }

  #replyOf(notification: ClassicNotification): BullyReply {
    if (notification.type === 'opened') return { type: 'opened', epoch: 1 }
    if (
      notification.type !== 'granted' &&
      notification.type !== 'risen' &&
      notification.type !== 'superseded'
    )
      return notification
    return { ...notification, epoch: rankNumber({ epoch: notification.epoch, slot: this.#classic.slot }) }
  }

  protected knows(session: SessionKey): boolean {
    return knows(this.#classic, session)
  }

  protected leaderOf(election: string) {
    const leadership = this.#classic.elections.get(election)?.followed?.reign
    if (leadership === undefined) return null
    const { stand, version } = leadership
    const leader = { id: stand.id, metadata: stand.metadata }
    return { epoch: rankNumber(leadership), version, leader, isOver: false }
  }

  protected waiting(election: string): readonly Waiting[] {
    const { elections, contacts } = this.#classic
    const known = elections.get(election)
    if (known === undefined) return []
    const elsewhere = [...known.candidates].flatMap(([peer, candidates]) => {
      const contact = contacts.get(peer)
      return contact === undefined || isDead(contact) ? [] : [...candidates.values()]
    })
    return [...waitingHere(known).map(({ stand }) => stand), ...elsewhere]
  }

  /** A peer without a connection to others leads alone. */
  quorumSize(): number {
    return 1
  }

  protected names(): Iterable<string> {
    return this.#classic.elections.keys()
  }

  protected statusOf(name: string, now: number): ElectionStatus | null {
    const leader = this.leaderOf(name)
    const waiting = this.waiting(name)
    if (leader === null && waiting.length === 0) return null
    const contact = this.#classic.contacts.get(this.#classic.elections.get(name)?.followed?.peer ?? '')
    return {
      name,
      exclusivity: 'time',
      leader: leader && { ...leader.leader, token: BigInt(leader.epoch) },
      heldMs: null,
      expiresInMs: contact === undefined ? null : Math.max(0, linkedUntil(this.#classic, contact) - now),
      waiting: waiting.map(({ id, priority }) => ({ id, priority })),
      lastReason: null,
    }
  }
}

/** Encodes a rank as a single number with the same order. */
function rankNumber(rank: Pick<Leadership, 'epoch' | 'slot'>): number {
  return Number(orderOf(rank))
}
