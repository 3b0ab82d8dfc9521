/** A cluster of embedded peers, on one manual clock, with a network and disks in memory. */
import type { BackgroundFailure } from '../../src/contract/backend.ts'
import type { Engine } from '../../src/embedded/drivers/logless/engine.ts'
import type { EmbeddedPeer } from '../../src/embedded/cluster/peer/embedded-peer.ts'
import type {
  AnswerMessage,
  RequestMessage,
  CarriedMessage,
} from '../../src/embedded/cluster/logless/core.ts'
import { startEnginePeer } from '../../src/embedded/cluster/logless/logless-engine.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { PeerIdentity } from '../../src/embedded/cluster/peer/peer-options.ts'
import { resolveTiming, type Timing, type TimingInput } from '../../src/lease/timing.ts'
import type { Clock } from '../../src/seams/clock.ts'
import type { Random } from '../../src/seams/random.ts'
import type { Storage } from '../../src/seams/storage.ts'
import type { Transport, TransportEvents } from '../../src/seams/transport.ts'
import { advanceUntil, manualClock, type ManualClock } from '../../src/testing/manual-clock.ts'
import { memoryDisk, type MemoryDisk } from '../../src/testing/memory-storage.ts'
import { memoryNetwork, type MemoryNetwork } from '../../src/testing/memory-network.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'

export interface PeerWorldOptions {
  /** @default a, b and c */
  readonly peers?: readonly string[]
  /** @default 'fast' */
  readonly timing?: TimingInput
  readonly seed?: number
  /** The delay of each message in one direction, in ms. @default 0.1 to 0.5 */
  readonly delayMs?: readonly [min: number, max: number]
  /** The duration of each write to a disk, in ms. @default 0.2 */
  readonly writeMs?: number
  /** The rate of a process's clock. @default 1 */
  readonly rateOf?: (process: string) => number
}

/** The environment of a peer. */
interface Edges<ToPeer, FromHolder, ToHolder> {
  readonly self: string
  readonly storage: Storage<LogRecord>
  transport(identity: PeerIdentity): Transport<ToPeer, FromHolder, ToHolder>
}

interface PeerStart<ToPeer, FromHolder, ToHolder> extends Edges<ToPeer, FromHolder, ToHolder> {
  readonly peers: Readonly<Record<string, string>>
  readonly cluster: string
  readonly version: string
  readonly timing: Timing
  readonly clock: Clock
  readonly random: Random
  report(failure: BackgroundFailure): void
}

export class PeerWorld<ToPeer, FromHolder, ToHolder> {
  /** Counts true time. Each process has a clock of its own. */
  readonly clock = manualClock()
  readonly random: Random
  readonly timing: Timing
  readonly network: MemoryNetwork<ToPeer, FromHolder, ToHolder>
  readonly addresses: Readonly<Record<string, string>>
  readonly disks: ReadonlyMap<string, MemoryDisk<LogRecord>>
  readonly peers = new Map<string, EmbeddedPeer<ToPeer, FromHolder, ToHolder>>()
  readonly failures: BackgroundFailure[] = []
  readonly report = (failure: BackgroundFailure): void => void this.failures.push(failure)
  readonly #clocks = new Map<string, ManualClock>()
  readonly #events = new Map<string, TransportEvents<ToPeer, FromHolder>>()
  readonly #rateOf: (process: string) => number
  readonly #startPeer: (
    options: PeerStart<ToPeer, FromHolder, ToHolder>,
  ) => Promise<EmbeddedPeer<ToPeer, FromHolder, ToHolder>>

  constructor(
    {
      peers = ['a', 'b', 'c'],
      timing = 'fast',
      seed = 1,
      delayMs = [0.1, 0.5],
      writeMs = 0.2,
      rateOf = () => 1,
    }: PeerWorldOptions,
    startPeer: (
      options: PeerStart<ToPeer, FromHolder, ToHolder>,
    ) => Promise<EmbeddedPeer<ToPeer, FromHolder, ToHolder>>,
  ) {
    const { clock } = this
    this.random = seededRandom(seed)
    this.timing = resolveTiming(timing)
    this.network = memoryNetwork({ clock, random: this.random, peers, delayMs })
    this.addresses = Object.fromEntries(peers.map((id) => [id, id]))
    this.disks = new Map(peers.map((id) => [id, memoryDisk({ storageId: `disk-${id}`, clock, writeMs })]))
    this.#rateOf = rateOf
    this.#startPeer = startPeer
  }

  clockOf(process: string): ManualClock {
    const clock = this.#clocks.get(process) ?? this.clock.sibling({ rate: this.#rateOf(process) })
    this.#clocks.set(process, clock)
    return clock
  }

  /** For a backend that runs this peer itself. */
  edgesOf(id: string): Edges<ToPeer, FromHolder, ToHolder> {
    return {
      self: id,
      storage: (this.disks.get(id) as MemoryDisk<LogRecord>).storage(),
      transport: ({ incarnation }) => {
        const transport = this.network.transport(id, incarnation)
        const start = (events: TransportEvents<ToPeer, FromHolder>): Promise<void> => {
          this.#events.set(id, events)
          return transport.start(events)
        }
        return { ...transport, start }
      },
    }
  }

  /** The handlers that a peer gave the network, for a test that calls them itself. */
  eventsOf(peer: string): TransportEvents<ToPeer, FromHolder> | undefined {
    return this.#events.get(peer)
  }

  /** Starts these peers. @default all */
  async start(...ids: readonly string[]): Promise<void> {
    const { addresses: peers, timing, random, report } = this
    for (const id of ids.length === 0 ? Object.keys(peers) : ids) {
      const clock = this.clockOf(id)
      const common = {
        peers: { ...peers },
        cluster: 'memory',
        version: 'test',
        timing,
        clock,
        random,
        report,
      }
      this.peers.set(id, await this.#startPeer({ ...common, ...this.edgesOf(id) }))
    }
  }

  /** Ends a process as `kill -9` does. `keep`: how many records of unacknowledged writes stay on the disk. */
  crash(process: string, o?: { readonly keep?: number }): void {
    this.peers.get(process)?.halt()
    this.peers.delete(process)
    this.disks.get(process)?.crash(o)
    this.network.crash(process)
  }

  advance(ms: number): Promise<void> {
    return this.clock.advanceAsync(ms)
  }

  /** Advances until `condition` holds. Throws with `what` if it does not hold within `ms`. */
  async until(condition: () => boolean, what: string, ms = 10_000): Promise<void> {
    if (!(await advanceUntil(this.clock, condition, ms, 1))) throw new Error(`not within ${ms} ms: ${what}`)
  }

  async close(): Promise<void> {
    for (const peer of this.peers.values()) peer.halt()
    await this.clock.advanceAsync(1)
  }
}

/** A cluster of an engine without a log. */
export function engineWorld<Request, Reply, Written extends object>(
  engine: Pick<Engine<Request, Reply, Written>, 'messages' | 'createCore'>,
  options: PeerWorldOptions = {},
): PeerWorld<CarriedMessage<Request, Reply>, RequestMessage<Request>, AnswerMessage<Reply>> {
  return new PeerWorld(options, (peer) =>
    startEnginePeer({
      ...engine.messages,
      ...peer,
      createCore: (first) => engine.createCore({ timing: peer.timing, tokenBase: 0n }, first),
    }),
  )
}
