/** Packets between peers: each takes its own time, may be lost, doubled or late, and cut ways swallow what arrives. */
import type { Scheduler } from '../time/scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import { Task } from '../time/task-queue.ts'
import type { CoreQuality } from './core-plan.ts'

export interface Receiver<Content> {
  /** False: no process runs there now. */
  arrives(packet: Packet<Content>): boolean
  receive(packet: Packet<Content>): void
}

/** One run of a peer. */
interface Sender {
  readonly place: number
  readonly run: number
}

/** A packet as it leaves. `arrivesAt`: true time; null: it is lost. */
export interface Sending<Content> {
  readonly from: number
  readonly to: number
  readonly letters: readonly Content[]
  readonly arrivesAt: number | null
}

export class CoreNetwork<Content> {
  quality: CoreQuality
  /** For a picture of the packets that travel. */
  watch: ((sending: Sending<Content>) => void) | undefined
  readonly #scheduler: Scheduler
  readonly #chance: Stream
  readonly #receivers: readonly Receiver<Content>[]
  readonly #tally: (fault: string) => void
  /** By from x count + to: how many cuts lie on this way. */
  readonly #cuts: number[]

  constructor(
    scheduler: Scheduler,
    chance: Stream,
    quality: CoreQuality,
    receivers: readonly Receiver<Content>[],
    tally: (fault: string) => void,
  ) {
    this.#scheduler = scheduler
    this.#chance = chance
    this.quality = quality
    this.#receivers = receivers
    this.#tally = tally
    this.#cuts = receivers.flatMap(() => receivers.map(() => 0))
  }

  /** Sends everything that one event batch of a peer has for another peer; on a bad day each letter travels alone. */
  send(from: Sender, to: number, letters: readonly Content[]): void {
    const { drop, duplicate, late } = this.quality
    if (drop === 0 && duplicate === 0 && late === 0) {
      this.#post(from, to, letters)
      return
    }
    for (const letter of letters) {
      if (this.#chance.chance(drop)) {
        this.#tally('drop')
        this.watch?.({ from: from.place, to, letters: [letter], arrivesAt: null })
        continue
      }
      this.#post(from, to, [letter])
      if (!this.#chance.chance(duplicate)) continue
      this.#tally('duplicate')
      this.#post(from, to, [letter])
    }
  }

  #post(from: Sender, to: number, letters: readonly Content[]): void {
    const { minMs, maxMs, late, lateMs } = this.quality
    let delayMs = minMs + (maxMs - minMs) * this.#chance.next()
    if (this.#chance.chance(late)) {
      this.#tally('late')
      delayMs += this.#chance.between(0, lateMs)
    }
    const receiver = this.#receivers[to]
    if (receiver === undefined) return
    const arrivesAt = this.#scheduler.now + delayMs
    this.watch?.({ from: from.place, to, letters, arrivesAt })
    this.#scheduler.put(new Packet(this, receiver, from, to, letters), arrivesAt)
  }

  isCut(from: number, to: number): boolean {
    return (this.#cuts[from * this.#receivers.length + to] ?? 0) > 0
  }

  /** A way may be cut several times over; each is mended by itself. */
  cut(from: number, to: number, by: 1 | -1): void {
    const way = from * this.#receivers.length + to
    this.#cuts[way] = (this.#cuts[way] ?? 0) + by
  }

  mendAll(): void {
    this.#cuts.fill(0)
  }
}

/** A message on its way. The process that runs at the receiver when it arrives gets it. */
export class Packet<Content> extends Task {
  declare private readonly network: CoreNetwork<Content>
  declare private readonly receiver: Receiver<Content>
  declare readonly from: Sender
  declare readonly to: number
  declare readonly letters: readonly Content[]

  constructor(
    network: CoreNetwork<Content>,
    receiver: Receiver<Content>,
    from: Sender,
    to: number,
    letters: readonly Content[],
  ) {
    super(null, 'input')
    this.network = network
    this.receiver = receiver
    this.from = from
    this.to = to
    this.letters = letters
  }

  override get mark(): number {
    return 100 + 10 * this.from.place + this.to
  }

  override arrives(): boolean {
    return !this.network.isCut(this.from.place, this.to) && this.receiver.arrives(this)
  }

  run(): void {
    this.receiver.receive(this)
  }
}
