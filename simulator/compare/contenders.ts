/** The compared engines, each as its backend runs it, on seams of the comparison. */
import type { BackendDriver, BackendEnv, Guarantee } from '../../src/contract/backend.ts'
import { classicEngine } from '../../src/embedded/drivers/bully/classic/engine.ts'
import { bullyEngine } from '../../src/embedded/drivers/bully/engine.ts'
import type { EngineEdges } from '../../src/embedded/drivers/logless/driver.ts'
import { EngineDriver } from '../../src/embedded/drivers/logless/driver.ts'
import type { Engine as LoglessEngine, EngineOptions } from '../../src/embedded/drivers/logless/engine.ts'
import { paxosEngine } from '../../src/embedded/drivers/paxos/engine.ts'
import { RaftDriver } from '../../src/embedded/drivers/raft/driver.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { PeerIdentity } from '../../src/embedded/cluster/peer/peer-options.ts'
import { engineWire } from '../../src/embedded/cluster/logless/logless-wire.ts'
import { raftWire, type Wire } from '../../src/embedded/cluster/wire/wire.ts'
import type { Storage } from '../../src/seams/storage.ts'
import type { ConnectClient, Transport } from '../../src/seams/transport.ts'
import type { ComparedMode } from './row.ts'

/** The seams of one peer. */
export interface EngineSeams<ToPeer, FromHolder, ToHolder> {
  readonly peer: {
    readonly self: string
    readonly storage: Storage<LogRecord>
    readonly transport: (identity: PeerIdentity) => Transport<ToPeer, FromHolder, ToHolder>
  }
  readonly connectClient: ConnectClient<FromHolder, ToHolder>
}

export interface Engine<ToPeer, FromHolder, ToHolder> {
  readonly wire: Wire<ToPeer, FromHolder, ToHolder>
  driver(
    options: EngineOptions,
    seams: EngineSeams<ToPeer, FromHolder, ToHolder>,
    env: BackendEnv,
  ): BackendDriver<Guarantee>
}

/** Runs a function with an engine, whatever the types of its messages. */
export interface Contender {
  readonly name: 'raft' | 'paxos' | 'bully'
  readonly quorum: boolean
  readonly exclusivity: readonly ComparedMode[]
  play<Result>(
    act: <ToPeer, FromHolder, ToHolder>(engine: Engine<ToPeer, FromHolder, ToHolder>) => Result,
  ): Result
}

const modes = ['time', 'token'] as const

export const contenders: readonly Contender[] = [
  {
    name: 'raft',
    quorum: true,
    exclusivity: modes,
    play: (act) =>
      act({
        wire: raftWire,
        driver: (options, seams, env) => new RaftDriver({ ...options, logBytesMax: 1e9 }, seams, env),
      }),
  },
  {
    name: 'paxos',
    quorum: true,
    exclusivity: modes,
    play: (act) => act(logless(paxosEngine)),
  },
  {
    name: 'bully',
    quorum: true,
    exclusivity: modes,
    play: (act) => act(logless(bullyEngine)),
  },
  {
    name: 'bully',
    quorum: false,
    exclusivity: ['none'],
    play: (act) => act(logless(classicEngine)),
  },
]

function logless<Request, Reply, Written extends object, G extends Guarantee>(
  engine: LoglessEngine<Request, Reply, Written, G>,
) {
  return {
    wire: engineWire(engine.messages),
    driver: (options: EngineOptions, edges: EngineEdges<Request, Reply, Written>, env: BackendEnv) =>
      new EngineDriver(engine, options, { edges, env }),
  }
}
