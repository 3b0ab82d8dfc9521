/**
 * One end of a TCP connection as its process sees it. Data for a dead process is answered with a reset. The links are
 * responsible for handshakes and messages.
 */
import { isMandateError } from '../../src/errors.ts'
import type { Connection, ConnectionEvents, Frame } from '../../src/seams/connector.ts'
import { markOfFrame } from './payload.ts'
import { Input, type Incarnation } from '../world/incarnation.ts'
import { Lane, type Route, type Sender } from './route.ts'
import type { Scheduler } from '../time/scheduler.ts'

/**
 * TCP sends this many packets without an acknowledgement (the first window of Linux), so a single direction carries no
 * more.
 */
const WINDOW = 10

/** The part of the network that an end uses. */
export interface Kernels {
  readonly scheduler: Scheduler
  route(from: string, to: string): Route
  /** Whether data that is sent at once arrives in one read on a new connection. */
  coalesces(): boolean
  /** Whether the kernel of this host runs. */
  answers(host: string): boolean
  opened(end: End): void
  closed(end: End): void
}

/** The last event of a connection. */
class Ending {
  readonly reason: string

  constructor(reason: string) {
    this.reason = reason
  }
}

export class End implements Connection, Sender {
  readonly process: Incarnation
  readonly to: string
  readonly #kernels: Kernels
  readonly #out: Route
  readonly #lane: Lane
  #other!: End
  #open = true
  #events: ConnectionEvents | null = null
  /** Set at the accepting end until its first frame arrives. */
  #accept: ((end: Connection) => void) | null = null
  /** It ended before a process accepted it. */
  #endedBefore: string | null = null
  /** Messages between peers may be lost, doubled and reordered beyond the behaviour of TCP. */
  #isPeers = false
  /** Packets that were sent while no acknowledgement could arrive. */
  #unacknowledged = 0

  constructor(kernels: Kernels, process: Incarnation, to: string) {
    this.#kernels = kernels
    this.process = process
    this.to = to
    this.#out = kernels.route(process.process, to)
    this.#lane = new Lane(kernels.coalesces())
    kernels.opened(this)
  }

  join(other: End, accept: (end: Connection) => void): void {
    this.#other = other
    other.#other = this
    other.#accept = accept
  }

  get remote(): string {
    return this.to
  }

  get open(): boolean {
    return this.#open
  }

  /** The data under way, or the end of the connection, waits for a retransmission. */
  get stuck(): boolean {
    return !this.#other.#open || this.#lane.blockedUntil > this.#kernels.scheduler.now
  }

  handOver(events: ConnectionEvents): void {
    this.#events = events
    const reason = this.#endedBefore
    if (reason === null) return
    this.#endedBefore = null
    this.#later(() => this.#events?.closed(reason, false))
  }

  send(frame: Frame): boolean {
    const { process } = this
    if (!this.#open) return false
    if (process.isHalfWay) process.act(() => this.#send(frame))
    else this.#send(frame)
    return true
  }

  hasCapacityFor(): boolean {
    return true
  }

  #send(frame: Frame): void {
    if (!this.#open) return
    if (frame.type === 'peer-hello') this.#isPeers = true
    const back = this.#other.#out
    if (!back.isCut) this.#unacknowledged = 0
    else if (this.#unacknowledged++ >= WINDOW) {
      back.whenMended(() => this.#carry(frame))
      return
    }
    this.#carry(frame)
  }

  #carry(frame: Frame): void {
    if (!this.#open) return
    const strict = !this.#isPeers || frame.type !== 'message'
    this.#out.carry(this.#lane, this.#other.process, markOfFrame(frame), strict, this, frame)
  }

  delivered(message: unknown): void {
    const other = this.#other
    if (message instanceof Ending) return other.broken(message.reason)
    if (!other.#open) return other.#answerWithReset()
    other.#receive(message as Frame)
  }

  #receive(frame: Frame): void {
    const accept = this.#accept
    this.#accept = null
    accept?.(this)
    try {
      this.#events?.frame(frame)
    } catch (error) {
      if (!isMandateError(error, 'PROTOCOL_ERROR')) throw error
      const { reason } = error.details
      if (!this.#open) return
      this.destroy()
      this.#events?.closed(reason, true)
    }
  }

  undelivered(): void {
    if (this.#open) this.#other.#answerWithReset()
  }

  /** Closes after the sent data. No event follows. */
  end(whenGone?: () => void): void {
    const { process } = this
    if (process.isHalfWay) return process.act(() => this.end(whenGone))
    if (this.#shut())
      this.#out.carry(this.#lane, this.#other.process, 5, true, this, new Ending('connection closed'))
    if (whenGone !== undefined) this.#later(whenGone)
  }

  /** Resets at once, perhaps before the sent data. */
  destroy(): void {
    const { process } = this
    if (process.isHalfWay) return process.act(() => this.destroy())
    if (this.#shut()) this.#reset()
  }

  #reset(): void {
    this.#out.carry(new Lane(), this.#other.process, 6, true, this, new Ending('connection reset'))
  }

  /** Ends without a message, because the machine has no power. */
  vanish(): void {
    this.#shut()
  }

  /** The connection ended, and this end notices it. */
  broken(reason: string): void {
    if (!this.#shut()) return
    if (this.#events === null) this.#endedBefore = reason
    else this.#events.closed(reason, false)
  }

  /** A middlebox ends it for both. */
  breakBoth(reason: string): void {
    for (const end of [this, this.#other]) if (end.#open) end.#later(() => end.broken(reason))
  }

  #answerWithReset(): void {
    this.#shut()
    if (this.#kernels.answers(this.process.process)) this.#reset()
  }

  #shut(): boolean {
    if (!this.#open) return false
    this.#open = false
    this.#kernels.closed(this)
    return true
  }

  #later(act: () => void): void {
    const { scheduler } = this.#kernels
    scheduler.put(new Input(this.process, act), scheduler.now)
  }
}
