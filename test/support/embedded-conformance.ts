/**
 * The embedded backends, set up for the conformance suite in virtual time, without sockets and files. Three peers are
 * the arbiter. Candidates are their clients, or run peers of their own.
 */
import type {
  Backend,
  BackendDriver,
  BackendEnv,
  BackendCapabilities,
  Guarantee,
} from '../../src/contract/backend.ts'
import { classicEngine } from '../../src/embedded/drivers/bully/classic/engine.ts'
import { bullyEngine } from '../../src/embedded/drivers/bully/engine.ts'
import type { BullyReply } from '../../src/embedded/drivers/bully/messages.ts'
import { defineBackend } from '../../src/runtime/define-backend.ts'
import { EngineDriver } from '../../src/embedded/drivers/logless/driver.ts'
import type { Engine, EngineOptions } from '../../src/embedded/drivers/logless/engine.ts'
import { paxosEngine } from '../../src/embedded/drivers/paxos/engine.ts'
import { RaftDriver, raftCapabilities } from '../../src/embedded/drivers/raft/driver.ts'
import { resolveTiming } from '../../src/lease/timing.ts'
import type { ConnectClient } from '../../src/seams/transport.ts'
import type { ConformanceSetup, ConformanceWorld } from '../../src/testing/conformance.ts'
import { advanceUntil } from '../../src/testing/manual-clock.ts'
import { engineWorld, type PeerWorld, type PeerWorldOptions } from './peer-world.ts'
import { raftWorld } from './raft-world.ts'
import { seededRandom } from '../../src/testing/seeded-random.ts'

const MAX_DRIFT = 0.001

interface EmbeddedSetup<ToPeer, FromHolder, ToHolder, G extends Guarantee> extends Pick<
  ConformanceSetup<G>,
  'name' | 'skip'
> {
  readonly capabilities: BackendCapabilities<G>
  /** @default three */
  readonly arbiters?: readonly string[]
  /** Peers that candidates run. Empty: candidates are clients. */
  readonly candidates: readonly string[]
  createWorld(options: PeerWorldOptions): PeerWorld<ToPeer, FromHolder, ToHolder>
  /** Whether a message answers a request. `loseNextReply` does not lose renewals and events. */
  isReply(message: ToHolder): boolean
  createDriver(
    options: EngineOptions,
    edges: {
      readonly peer: ReturnType<PeerWorld<ToPeer, FromHolder, ToHolder>['edgesOf']> | null
      readonly connectClient: ConnectClient<FromHolder, ToHolder>
    },
    env: BackendEnv,
  ): BackendDriver<G>
}

function embeddedConformance<ToPeer, FromHolder, ToHolder, G extends Guarantee>(
  setup: EmbeddedSetup<ToPeer, FromHolder, ToHolder, G>,
): ConformanceSetup<G> {
  const { name, capabilities, skip, candidates } = setup
  return {
    name,
    capabilities,
    absent:
      candidates.length === 0
        ? { evidence: 'a client does not listen, so no peer can see its connections refused' }
        : {
            loseNextReply: 'the gateway of a candidate is in its own process, so no reply is lost',
            delayReplies: 'the gateway of a candidate is in its own process, so no reply is late',
          },
    ...(skip && { skip }),
    leaseMs: 1000,
    create: () => startWorld(setup),
  }
}

async function startWorld<ToPeer, FromHolder, ToHolder, G extends Guarantee>({
  arbiters = ['p1', 'p2', 'p3'],
  candidates,
  createWorld,
  createDriver,
  isReply,
}: EmbeddedSetup<ToPeer, FromHolder, ToHolder, G>): Promise<ConformanceWorld<G>> {
  const world = createWorld({
    peers: [...arbiters, ...candidates],
    timing: 'default',
    // Clocks of the arbiter run as fast, and those of candidates as slowly, as the permitted drift allows.
    rateOf: (process) => (arbiters.includes(process) ? 1 + 0.99 * MAX_DRIFT : 1 - 0.99 * MAX_DRIFT),
  })
  const { network, timing } = world
  await world.start(...arbiters)
  await world.advance(3000)
  const free = [...candidates]
  let clients = 0
  const processes = new Map<Backend<G>, string>()
  const random = seededRandom(7)
  const nameOf = (backend: Backend<G>): string => {
    const process = processes.get(backend)
    if (process === undefined) throw new Error('not a candidate of this world')
    return process
  }
  return {
    candidate: async (id) => {
      const peer = free.shift()
      const process = peer ?? `client ${(clients += 1)}`
      const edges = {
        peer: peer === undefined ? null : world.edgesOf(peer),
        connectClient: network.client(process),
      }
      const options = { peers: world.addresses, cluster: 'memory', timing, tokenBase: 0n }
      const backend = defineBackend<G>((env) => createDriver(options, edges, env), {
        clock: world.clockOf(process),
        random,
        timing,
        defaultCandidateId: id,
        onBackgroundFailure: () => undefined,
      })
      processes.set(backend, process)
      return backend
    },
    settle: (condition, withinMs) => advanceUntil(world.clock, condition, withinMs),
    advance: (ms) => world.advance(ms),
    crash: (backend) => {
      world.crash(nameOf(backend))
      processes.delete(backend)
    },
    restartArbiter: async () => {
      for (const id of arbiters) world.crash(id)
      await world.start(...arbiters)
    },
    disconnect: (backend) => network.isolate(nameOf(backend)),
    reconnect: (backend) => network.heal(nameOf(backend)),
    loseNextReply: (backend) => network.loseNextReply(nameOf(backend), isReply),
    delayReplies: (backend, ms) => network.delayTo(nameOf(backend), ms),
    evidence: (id) => {
      for (const [{ defaultCandidateId }, process] of processes) {
        if (defaultCandidateId !== id) continue
        for (const arbiter of arbiters) world.eventsOf(arbiter)?.peerRefused(process)
      }
    },
    openHandles: () =>
      [...processes.values()].flatMap((process) => {
        const open = {
          timers: world.clockOf(process).pendingTimers(),
          connections: network.connectionsOf(process),
        }
        return Object.entries(open).flatMap(([what, count]) =>
          count === 0 ? [] : `${count} ${what} of ${process}`,
        )
      }),
    close: () => world.close(),
  }
}

/** The peers that candidates run, if they do. */
const CANDIDATE_PEERS = { client: [], peer: ['p4', 'p5'] } as const

type Kind = keyof typeof CANDIDATE_PEERS

export function raftConformance(kind: Kind): ConformanceSetup {
  const isTooLong = {
    case: 'a cut much shorter than the lease costs nobody the leadership (token)',
    reason: 'in token mode a silence of 2.5 heartbeats is evidence of death',
  }
  return embeddedConformance({
    name: `raft, candidates as ${kind}s`,
    capabilities: raftCapabilities(resolveTiming('default')),
    skip: kind === 'peer' ? [isTooLong] : [],
    candidates: CANDIDATE_PEERS[kind],
    createWorld: raftWorld,
    isReply: ({ type }) => type === 'results' || type === 'opened',
    createDriver: (options, edges, env) => new RaftDriver({ ...options, logBytesMax: 1e9 }, edges, env),
  })
}

export function paxosConformance(kind: Kind): ConformanceSetup {
  return engineConformance(paxosEngine, {
    name: `paxos, candidates as ${kind}s`,
    candidates: CANDIDATE_PEERS[kind],
    isRenewal: ({ type }) => type === 'keepalive-ack',
  })
}

export function bullyConformance(): ConformanceSetup {
  return engineConformance(bullyEngine, { ...BULLY_PEERS, name: 'bully, candidates as peers' })
}

export function classicBullyConformance(): ConformanceSetup<'advisory'> {
  const skip = (reason: string, ...names: readonly string[]) => names.map((name) => ({ case: name, reason }))
  return engineConformance(classicEngine, {
    ...BULLY_PEERS,
    name: 'classic bully',
    skip: [
      ...skip(
        'its leaderships have a rank and no token',
        'campaign() gives a leadership that is valid, with its token, scope, election and candidate',
        'close() while leading releases; the next leads without waiting for any lease',
        'observe() yields the present state first, then every change, and ends with its signal',
      ),
      ...skip(
        'a disconnected peer is a part of the network, and has a leader',
        'a waiter whose session expired while it waited is never told that it won with that session',
        'an observer that lost contact says so, and catches up with the newest state',
        'a leadership that nothing reaches ends by its own clock',
      ),
    ],
  })
}

/** Only peers campaign. The arbiters are a majority without them, and there are enough candidates for every case. */
const BULLY_PEERS = {
  arbiters: Array.from({ length: 11 }, (_, at) => `p${at}`),
  candidates: Array.from({ length: 10 }, (_, at) => `q${at}`),
  isRenewal: ({ type }: BullyReply): boolean => type === 'ack',
}

function engineConformance<Request, Reply, Written extends object, G extends Guarantee>(
  engine: Engine<Request, Reply, Written, G>,
  {
    isRenewal,
    ...setup
  }: Pick<EmbeddedSetup<never, never, never, G>, 'name' | 'skip' | 'arbiters' | 'candidates'> & {
    isRenewal(reply: Reply): boolean
  },
): ConformanceSetup<G> {
  return embeddedConformance({
    ...setup,
    capabilities: engine.capabilities(resolveTiming('default')),
    createWorld: (options) => engineWorld(engine, options),
    isReply: (message) => message.type === 'answer' && message.replies.some((reply) => !isRenewal(reply)),
    createDriver: (options, edges, env) => new EngineDriver(engine, options, { edges, env }),
  })
}
