/**
 * One peer of an engine with two cores (`core.ts`). It runs the core of the peer, carries the requests and answers of
 * sessions, and writes the core's records. It makes no protocol decisions.
 */
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { SessionKey } from '../../protocols/support/types.ts'
import type { SessionHost } from '../../protocols/registry/types.ts'
import { startEmbeddedPeer, type EmbeddedPeer } from '../peer/embedded-peer.ts'
import type { Link as HolderLink } from '../peer/peer-engine.ts'
import type { EngineHost, PeerEngine } from '../peer/peer-engine.ts'
import type { Leaderships } from '../wire/generation.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { PeerStatus } from '../wire/messages.ts'
import { withOwnProblem } from '../wire/peer-problem.ts'
import { HandoverRouter } from '../wire/handover-router.ts'
import { Compaction } from './compaction.ts'
import type { AnswerMessage, RequestMessage, CarriedMessage, Core, CoreEffect, CoreInput } from './core.ts'
import { coreSession, isCut } from './core.ts'
import type { EnginePeerOptions } from './peer-options.ts'
import { Lanes } from './lanes.ts'
import { MessageBatcher } from './message-batcher.ts'
import { readRecords } from './records.ts'

/** The shortest time between two probes of the links. */
const PROBE_MS = 1000

type LogRecordOfEngine = Extract<LogRecord, { type: 'engine' }>['record']

type Link<Reply> = HolderLink<AnswerMessage<Reply>>

export type EnginePeer<Request, Reply> = EmbeddedPeer<
  CarriedMessage<Request, Reply>,
  RequestMessage<Request>,
  AnswerMessage<Reply>
>

/** Opens the directory, recovers and listens. Resolves when the peer answers. It does not wait for a quorum. */
export function startEnginePeer<Request, Reply, Record extends object>(
  options: EnginePeerOptions<Request, Reply, Record>,
): Promise<EnginePeer<Request, Reply>> {
  return startEmbeddedPeer(options, (host) => new LoglessEngine(options, host))
}

export class LoglessEngine<Request, Reply, Record extends object> implements PeerEngine<
  CarriedMessage<Request, Reply>,
  RequestMessage<Request>,
  AnswerMessage<Reply>
> {
  readonly beats = false
  /** The engine is its own gateway, because serving sessions is all that it does. */
  readonly gateway = this
  readonly #options: EnginePeerOptions<Request, Reply, Record>
  readonly #host: EngineHost<CarriedMessage<Request, Reply>, AnswerMessage<Reply>>
  readonly #core: Core<Request, Reply, Record>
  readonly #answers: MessageBatcher<Reply>
  /** The requests of the core itself to other peers. */
  readonly #asks: MessageBatcher<Request>
  readonly #handovers: HandoverRouter
  readonly #compaction: Compaction<Record>
  /** The link of each session that is attached to this peer. */
  readonly #links = new Map<SessionKey, Link<Reply>>()
  readonly #lanes = new Lanes()
  #probedAtMs = -Infinity

  constructor(
    options: EnginePeerOptions<Request, Reply, Record>,
    host: EngineHost<CarriedMessage<Request, Reply>, AnswerMessage<Reply>>,
  ) {
    const { self, clock } = options
    const { incarnation, tokenFloor } = host
    const records = readRecords(host.records, options.engine, options.record)
    this.#options = options
    this.#host = host
    this.#answers = new MessageBatcher((via, session, replies) => this.#answer(via, session, replies))
    this.#asks = new MessageBatcher((to, session, requests) => {
      this.#say(to, { kind: 'ask', session, host: { peer: self, incarnation }, requests })
    })
    const voters = Object.keys(options.peers).toSorted()
    // Some cores do not know which session leads an election. So every attached session gets the request, and compares
    // the token.
    this.#handovers = new HandoverRouter(
      self,
      () => voters,
      host,
      () => new Set(this.#links.values()),
    )
    this.#compaction = new Compaction(
      {
        storage: options.storage,
        logBytesMin: options.logBytesMin,
        compacted: options.compacted,
        place: voters.indexOf(self),
        logOf: (kept) => [...host.memberRecords(), ...kept.map((record) => this.#recordOf(record))],
        failed: (error) => options.report({ during: 'compacting the log', error }),
      },
      records,
    )
    this.#core = options.createCore({
      self,
      voters,
      incarnation,
      tokenFloor,
      startedAt: clock.monotonicMs(),
      records,
    })
  }

  peerUp(peer: PeerId, gone: number | null): void {
    if (gone !== null) this.#step({ type: 'evidence', peer, incarnation: gone })
  }

  peerRefused(peer: PeerId, gone: number): void {
    this.#step({ type: 'evidence', peer, incarnation: gone })
  }

  detached(link: Link<Reply>): void {
    for (const [session, its] of this.#links) if (its === link) this.#links.delete(session)
    this.#handovers.detached(link)
  }

  settle(): boolean {
    this.#answers.empty()
    this.#asks.empty()
    this.#lanes.settle()
    return false
  }

  settled(): void {
    this.#compaction.compactIfLong()
  }

  leaderships(): Leaderships {
    return this.#core.leaderships?.() ?? { highestToken: 0, longestLeaseMs: 0 }
  }

  /** Returns the record of a clean stop. Nothing is answered after it, not even requests that wait for the disk. */
  lastRecord(): LogRecord | null {
    const record = this.#core.stop?.(this.#options.clock.monotonicMs()) ?? null
    return record === null ? null : this.#recordOf(record)
  }

  // ---- messages -------------------------------------------------------------------------------------------------

  fromPeer(from: PeerId, message: CarriedMessage<Request, Reply>): void {
    switch (message.kind) {
      case 'ask':
        this.#ask({ ...message, via: from })
        return
      case 'answer':
        this.#relay(message.session, from, message.replies)
        return
      default:
        this.#handovers.fromPeer(from, message)
    }
  }

  fromHolder(link: Link<Reply>, message: RequestMessage<Request>): void {
    if (message.type === 'status') {
      this.#host.memos.answer(link, message, this.#status(message.election))
      this.#probeLinks()
      return
    }
    if (message.type !== 'ask') {
      this.#handovers.fromLink(link, message)
      return
    }
    const { session, to, requests } = message
    const { host } = link
    this.#links.set(session, link)
    const { self, peers } = this.#options
    for (const peer of to === null ? Object.keys(peers) : [to]) {
      if (peer === self) this.#ask({ session, host, requests, via: self })
      else this.#say(peer, { kind: 'ask', session, host, requests })
    }
  }

  #say(to: PeerId, message: CarriedMessage<Request, Reply>): void {
    this.#host.transport.send(to, message, this.#lanes.next(to))
  }

  #ask({
    session,
    host,
    requests,
    via,
  }: {
    readonly session: SessionKey
    readonly host: SessionHost | null
    readonly requests: readonly Request[]
    readonly via: PeerId
  }): void {
    const from = { session, via, host }
    for (const request of requests) {
      this.#options.tap?.asked(from, request)
      this.#step({ type: 'request', from, request })
    }
  }

  #step(input: CoreInput<Request>): void {
    if (this.#host.stopped) return
    for (const effect of this.#core.step(input, this.#options.clock.monotonicMs())) this.#execute(effect)
  }

  #execute(effect: CoreEffect<Reply, Record, Request>): void {
    switch (effect.type) {
      case 'reply': {
        const { to, reply, after } = effect
        const put = (): void => {
          this.#options.tap?.answers(to, reply)
          this.#answers.put(to.via, to.session, reply)
        }
        if (after === undefined) put()
        else this.#host.disk.gate('engine', after, put)
        return
      }
      case 'ask': {
        const { to, request, after } = effect
        const put = (): void => this.#askOf(to, request)
        if (after === undefined) put()
        else this.#host.disk.gate('engine', after, put)
        return
      }
      case 'persist':
        this.#compaction.add(effect.record)
        this.#host.disk.write('engine', effect.sequence, [this.#recordOf(effect.record)])
        return
      case 'wake-at':
        if (effect.at === null) this.#host.timers.cancel('core')
        else this.#wakeAt(effect.at)
        return
      default:
        effect satisfies never
    }
  }

  #recordOf(record: Record): LogRecord {
    return { type: 'engine', engine: this.#options.engine, record: { ...record } as LogRecordOfEngine }
  }

  #askOf(to: PeerId, request: Request): void {
    const { self, tap } = this.#options
    tap?.asks(to, request)
    const session = coreSession(self)
    if (to !== self) this.#asks.put(to, session, request)
    else {
      const host = { peer: self, incarnation: this.#host.incarnation }
      this.#host.enqueue(() => this.#ask({ session, host, requests: [request], via: self }))
    }
  }

  /** The core may drop a silent session when it wakes, so the timer first reads the messages waiting in sockets. */
  #wakeAt(at: number): void {
    this.#host.timers.setAccusation('core', Math.max(0, at - this.#options.clock.monotonicMs()), () =>
      this.#host.enqueue(() => this.#step({ type: 'wake' })),
    )
  }

  #answer(via: PeerId, session: SessionKey, replies: readonly Reply[]): void {
    if (via === this.#options.self) this.#relay(session, via, replies)
    else this.#say(via, { kind: 'answer', session, replies })
  }

  #relay(session: SessionKey, from: PeerId, replies: readonly Reply[]): void {
    this.#links.get(session)?.send({ type: 'answer', session, from, replies })
  }

  // ---- the rest -------------------------------------------------------------------------------------------------

  /**
   * Sends each peer an empty answer, which every version accepts. A link notices a frozen peer only when a message goes
   * unacknowledged, and peers without sessions would send none.
   */
  #probeLinks(): void {
    const { self, peers, clock } = this.#options
    if (clock.monotonicMs() - this.#probedAtMs < PROBE_MS) return
    this.#probedAtMs = clock.monotonicMs()
    for (const peer of Object.keys(peers)) if (peer !== self) this.#answer(peer, coreSession(self), [])
  }

  #status(election: string | null): PeerStatus {
    const status = this.#host.status()
    const { length } = status.peers
    const needed = this.#core.quorumSize?.(length) ?? majoritySize(length)
    const healthy = status.peers.filter(({ reachable, problem }) => reachable && problem === null)
    const now = this.#options.clock.monotonicMs()
    const elections = this.#core.elections(election, now)
    const own = this.#core.problem?.(now)
    return {
      ...withOwnProblem(status, own?.reason, own?.kind),
      quorum: healthy.length >= needed && this.#host.disk.problem === undefined,
      elections,
      ...(isCut(elections) && { hasMoreElections: true }),
    }
  }
}
