/**
 * One run of a process without promises. It has the product's own peer and engine, whose event batches run at the end
 * of each event. Messages travel in packets that may be lost, doubled and reordered. So there are no connections, and a
 * process counts as connected when a message of it arrives.
 */
import { EmbeddedPeer } from '../../src/embedded/cluster/peer/embedded-peer.ts'
import type { GatewayLinkEvents, GatewayLink } from '../../src/embedded/cluster/wire/gateway-link.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { DiskQueue } from '../../src/embedded/cluster/peer/disk-queue.ts'
import type { TransportEvents } from '../../src/seams/transport.ts'
import type { Incarnation } from '../world/incarnation.ts'
import { ProcessClock } from '../time/process-clock.ts'
import { BareCandidate } from './candidate.ts'
import type { BareEngine, BarePeerOptions, Machine, Running, BareEnv, Words } from './environment.ts'

export class BareProcess<W extends Words> implements Running<W> {
  readonly incarnation: Incarnation
  readonly candidates: readonly BareCandidate[]
  readonly #world: BareEnv<W>
  readonly #machine: Machine<W>
  readonly #peer: EmbeddedPeer<W['toPeer'], W['fromHolder'], W['toHolder']>
  readonly #events: TransportEvents<W['toPeer'], W['fromHolder']>
  /** The messages of the current event batch, by peer. */
  #letters = new Map<number, W['toPeer'][]>()
  /** By peer, the newest run that is connected. */
  readonly #heard = new Map<number, number>()
  #reader: GatewayLink<W['fromHolder']> | null = null
  /** Assigned while the peer is created. */
  engine!: BareEngine<W>

  constructor(world: BareEnv<W>, machine: Machine<W>, incarnation: Incarnation) {
    this.#world = world
    this.#machine = machine
    this.incarnation = incarnation
    const { id, chance, disk } = machine
    const { plan, scheduler } = world
    const clock = new ProcessClock({
      scheduler,
      machine: machine.clock,
      process: incarnation,
      chance,
      onClockStep: 'lose',
      lateMs: 0,
    })
    const options: BarePeerOptions<W> = {
      self: id,
      cluster: world.name,
      version: '',
      clock,
      random: chance,
      peers: Object.fromEntries(plan.peers.map(({ name }) => [name, name])),
      storage: disk.storage(incarnation),
      transport: () => ({
        send: (to, message) => this.#send(to, message),
        sendToClient: () => undefined,
        problem: () => undefined,
        start: async () => undefined,
        close: async () => undefined,
      }),
      report: ({ during, error }) => {
        // A slow disk is an injected fault, so its report is expected.
        if (!during.startsWith('writing the log of peer')) throw error
      },
      soon: (task) => world.soon(task),
    }
    this.#peer = new EmbeddedPeer(options, disk.recovered(incarnation.run), (host) => {
      watchWrites(host.disk, (record) => world.persists(machine, record))
      this.engine = world.createEngine(machine, options, host)
      return this.engine
    })
    this.#events = this.#peer.events
    const own = plan.candidates.filter(({ process }) => process === id)
    const ids = new Set(own.map(({ candidate }) => candidate))
    this.candidates = [...ids].map((candidate) => {
      const plans = own.filter((one) => one.candidate === candidate)
      return new BareCandidate(plans, {
        clock,
        chance,
        timing: plan.timing,
        self: id,
        voters: plan.peers.map(({ name }) => name),
        soon: (task) => world.soon(task),
        open: (session, life) => world.openSession(machine, { options: session, life }),
        elected: (leadership) => world.elected(machine, leadership),
        rose: (leadership) => world.rose(machine, leadership),
        lost: (leadership, reason) => world.lost(machine, leadership, reason),
      })
    })
    this.#peer.begin()
  }

  connect(events: Partial<GatewayLinkEvents<W['toHolder']>>): GatewayLink<W['fromHolder']> {
    const ignored = (): void => undefined
    return this.#peer.connect({ up: ignored, down: ignored, message: ignored, gone: ignored, ...events })
  }

  ask(message: W['fromHolder']): void {
    this.#reader ??= this.connect({})
    this.#reader.send(message)
  }

  halt(): void {
    this.#peer.halt()
  }

  // ---- links -------------------------------------------------------------------------------------------------------

  /** All messages that one event batch sends to a peer share one packet. */
  #send(to: string, message: W['toPeer']): void {
    this.#world.sends(this.#machine, to, message)
    if (this.#letters.size === 0) this.#world.soon(() => this.#post())
    const place = this.#world.placeOf(to)
    const letters = this.#letters.get(place)
    if (letters === undefined) this.#letters.set(place, [message])
    else letters.push(message)
  }

  #post(): void {
    const full = this.#letters
    this.#letters = new Map()
    const from = { place: this.#machine.place, run: this.incarnation.run }
    for (const [to, letters] of full) this.#world.network.send(from, to, letters)
  }

  receive(from: number, run: number, letters: readonly W['toPeer'][]): void {
    this.up(from, run)
    const { id } = this.#world.machineAt(from)
    for (const message of letters) {
      this.#world.hears(this.#machine, id, message)
      this.#events.peerMessage(id, message)
    }
  }

  /** Ignores messages of an earlier run. */
  up(place: number, run: number): void {
    if ((this.#heard.get(place) ?? 0) >= run) return
    this.#heard.set(place, run)
    this.#events.peerUp(this.#world.machineAt(place).id, run)
  }

  refused(place: number): void {
    this.#heard.delete(place)
    this.#events.peerRefused(this.#world.machineAt(place).id)
  }
}

/** Called with each record as soon as the engine passes it on, before the end of the event batch. */
function watchWrites(disk: DiskQueue<LogRecord>, persists: (record: LogRecord) => void): void {
  const write = disk.write.bind(disk)
  disk.write = (core, sequence, records, done) => {
    for (const record of records) persists(record)
    write(core, sequence, records, done)
  }
}
