/**
 * One direction between two hosts, and the TCP connections on it. It behaves like TCP: a lane is in order, a lost
 * packet delays later ones, data waits during a cut, and bytes are lost only with their connection. Beyond TCP it has
 * the faults that the Transport seam permits. A single message may be dropped, because its queue was full or a newer
 * one replaced it. A message may arrive twice or late: the seam promises order only within one lane of one connection,
 * so a late message looks as if it came over an earlier connection of the same process.
 */
import { onGrain } from '../time/machine-clock.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import { Task, type Executor } from '../time/task-queue.ts'

/** The behaviour of a route. All probabilities are per message. */
export interface RouteQuality {
  readonly minMs: number
  readonly maxMs: number
  /** The probability that a packet is lost. It arrives after a retransmission, with all later ones of its lane. */
  readonly loss: number
  /** The probability that a single message disappears. */
  readonly drop: number
  /** The probability that a message arrives twice. */
  readonly duplicate: number
  /** The probability that a message leaves its order and arrives later. */
  readonly reorder: number
  /** The probability that a message and all later ones are delayed by up to `spikeMs`. */
  readonly spike: number
  readonly spikeMs: number
  /** False: all of the above except the delay are 0. */
  readonly faulty: boolean
}

export const perfectRoute: RouteQuality = {
  minMs: 0.1,
  maxMs: 0.4,
  loss: 0,
  drop: 0,
  duplicate: 0,
  reorder: 0,
  spike: 0,
  spikeMs: 0,
  faulty: false,
}

/** Counts the faults that really happened. */
export type Tally = (fault: string) => void

const RETRANSMISSION_MS = 200

export class Route {
  readonly #scheduler: Scheduler
  readonly #chance: Stream
  readonly #tally: Tally
  quality: RouteQuality
  #cutSince: number | null = null
  /** Data that waits at the cut, each the first of its lane. It continues after the heal. */
  readonly #held: Arrival[] = []
  /** Sends that wait for acknowledgements in this direction. */
  readonly #waiting: (() => void)[] = []

  constructor(scheduler: Scheduler, quality: RouteQuality, chance: Stream, tally: Tally) {
    this.#scheduler = scheduler
    this.quality = quality
    this.#chance = chance
    this.#tally = tally
  }

  get isCut(): boolean {
    return this.#cutSince !== null
  }

  cut(): void {
    this.#cutSince ??= this.#scheduler.now
  }

  /**
   * Waiting data arrives when its sender tries again. TCP does so after about the length of the cut, and at most after
   * 10 s.
   */
  mend(): void {
    if (this.#cutSince === null) return
    const longestMs = Math.min(10_000, this.#scheduler.now - this.#cutSince)
    this.#cutSince = null
    const held = this.#held.splice(0)
    if (held.length > 0) this.#tally('late flush')
    for (const arrival of held) {
      const { lane } = arrival
      const at = onGrain(this.#scheduler.now + this.delayMs() + this.#chance.next() * longestMs)
      lane.blockedUntil = Math.max(lane.blockedUntil, at)
      lane.arrivesAt = Math.max(lane.arrivesAt, lane.blockedUntil)
      this.#scheduler.put(arrival, lane.blockedUntil)
    }
    for (const send of this.#waiting.splice(0)) send()
  }

  /** Called when this direction is open again. */
  whenMended(send: () => void): void {
    this.#waiting.push(send)
  }

  /** The delay of one packet. */
  delayMs(): number {
    const { minMs, maxMs } = this.quality
    return minMs + (maxMs - minMs) * this.#chance.next()
  }

  /** For a single packet, such as a connection request or a reset. Null if it is lost. */
  aloneMs(): number | null {
    if (this.isCut) {
      this.#tally('cut')
      return null
    }
    return this.delayMs()
  }

  /** Sends a message on a connection to `process`. `strict`: exactly as TCP. */
  carry(
    lane: Lane,
    process: Executor,
    mark: number,
    strict: boolean,
    sender: Sender,
    message: unknown,
  ): void {
    const { quality } = this
    const now = this.#scheduler.now
    const companion = quality.faulty ? null : lane.companion(now)
    if (companion !== null) return companion.add(message, mark)
    let at = now + this.delayMs()
    if (quality.faulty && !strict) {
      if (this.#chance.chance(quality.drop)) return this.#tally('message dropped')
      if (this.#chance.chance(quality.duplicate)) {
        this.#tally('message duplicated')
        this.#stray(process, mark, sender, message)
      }
      if (this.#chance.chance(quality.reorder)) {
        this.#tally('message reordered')
        return this.#stray(process, mark, sender, message)
      }
    }
    if (quality.faulty) {
      if (this.#chance.chance(quality.loss)) {
        this.#tally('packet lost')
        at += RETRANSMISSION_MS
      }
      if (this.#chance.chance(quality.spike)) {
        this.#tally('long delay')
        at += quality.spikeMs * this.#chance.next()
      }
    }
    if (at < lane.arrivesAt) at = lane.arrivesAt
    else at = onGrain(at)
    lane.arrivesAt = at
    const arrival = new Arrival(this, lane, process, mark, sender, message)
    arrival.sentAt = now
    lane.join(arrival)
    this.#scheduler.put(arrival, at)
  }

  /** Arrives outside of the order of its lane. */
  #stray(process: Executor, mark: number, sender: Sender, message: unknown): void {
    const at = this.#scheduler.now + this.delayMs() + this.#chance.next() * 4 * (this.quality.maxMs + 10)
    const lane = new Lane()
    const arrival = new Arrival(this, lane, process, mark, sender, message)
    lane.join(arrival)
    this.#scheduler.put(arrival, onGrain(at))
  }

  /** Returns true if the direction is open. Otherwise the message waits, and arrives after earlier ones. */
  admits(arrival: Arrival): boolean {
    const { lane } = arrival
    if (lane.first !== arrival) {
      arrival.waits = true
      return false
    }
    if (this.#cutSince !== null) {
      this.#tally('cut')
      this.#held.push(arrival)
      return false
    }
    if (lane.blockedUntil > this.#scheduler.now) {
      this.#scheduler.put(arrival, lane.blockedUntil)
      return false
    }
    const next = lane.leave()
    if (next?.waits === true) this.#scheduler.put(next, this.#scheduler.now)
    return true
  }
}

/** One direction of one connection. Its messages are in order. */
export class Lane {
  /** When the last message arrives. */
  arrivesAt = 0
  /** Nothing passes before this time. */
  blockedUntil = 0
  /**
   * Data that is sent at one instant arrives in one read, as usual with TCP, so the receiver handles it in one event
   * batch.
   */
  readonly #coalesces: boolean
  /** The messages under way, in order. None overtakes the first one, whatever delays it. */
  #first: Arrival | null = null
  #last: Arrival | null = null

  constructor(coalesces = false) {
    this.#coalesces = coalesces
  }

  get first(): Arrival | null {
    return this.#first
  }

  /** The message with which a new one travels; null: it travels alone. */
  companion(now: number): Arrival | null {
    const last = this.#last
    return this.#coalesces && last !== null && last.sentAt === now ? last : null
  }

  join(arrival: Arrival): void {
    if (this.#last === null) this.#first = arrival
    else this.#last.next = arrival
    this.#last = arrival
  }

  /** The first message has arrived. Returns the next one. */
  leave(): Arrival | null {
    const next = this.#first?.next ?? null
    this.#first = next
    if (next === null) this.#last = null
    return next
  }
}

/** The sender, which is notified of the result. */
export interface Sender {
  /** It has arrived. */
  delivered(message: unknown): void
  /** The process is dead. */
  undelivered(): void
}

/** A message at the end of its route. If it waits at a cut, it keeps its place. */
class Arrival extends Task {
  declare readonly lane: Lane
  declare mark: number
  declare sentAt: number
  /** The next one in its lane. */
  declare next: Arrival | null
  /** It is due, but an earlier one of its lane is not. */
  declare waits: boolean
  declare private readonly route: Route
  declare private readonly sender: Sender
  declare private readonly message: unknown
  declare private more: unknown[] | null

  constructor(route: Route, lane: Lane, process: Executor, mark: number, sender: Sender, message: unknown) {
    super(process, 'input')
    this.route = route
    this.lane = lane
    this.mark = mark
    this.sender = sender
    this.message = message
    this.sentAt = -1
    this.next = null
    this.waits = false
    this.more = null
  }

  /** Another message that travels with it. */
  add(message: unknown, mark: number): void {
    this.more ??= []
    this.more.push(message)
    this.mark = (this.mark * 31 + mark) % 2 ** 40
  }

  override arrives(): boolean {
    return this.route.admits(this)
  }

  override refused(): void {
    this.sender.undelivered()
  }

  run(): void {
    this.sender.delivered(this.message)
    if (this.more !== null) for (const message of this.more) this.sender.delivered(message)
  }
}
