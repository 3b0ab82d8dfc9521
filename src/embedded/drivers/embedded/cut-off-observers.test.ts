/** Observers in a client whose connections stay open while nothing passes, on virtual time. */
import { afterEach, describe, expect, it } from 'vitest'
import { engineWorld } from '../../../../test/support/peer-world.ts'
import { raftWorld } from '../../../../test/support/raft-world.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import type { Backend, BackendDriver, BackendEnv, Guarantee, Observer } from '../../../contract/backend.ts'
import { classicEngine } from '../bully/classic/engine.ts'
import { bullyEngine } from '../bully/engine.ts'
import { defineBackend } from '../../../runtime/define-backend.ts'
import { EngineDriver } from '../logless/driver.ts'
import type { Engine, EngineOptions } from '../logless/engine.ts'
import { paxosEngine } from '../paxos/engine.ts'
import { RaftDriver } from '../raft/driver.ts'

interface World {
  readonly timing: EngineOptions['timing']
  readonly network: { cut(from: string, to: string): void; heal(): void }
  clockOf(process: string): NonNullable<Parameters<typeof defineBackend>[1]['clock']>
  start(): Promise<void>
  advance(ms: number): Promise<void>
  until(holds: () => boolean, what: string, ms?: number): Promise<void>
  close(): Promise<void>
}

interface Client<G extends Guarantee> {
  readonly world: World
  driver(options: EngineOptions, env: BackendEnv): BackendDriver<G>
}

function raftClient(): Client<'linearizable'> {
  const world = raftWorld({ timing: 'default' })
  const edges = { peer: null, connectClient: world.network.connectClient }
  return { world, driver: (options, env) => new RaftDriver({ ...options, logBytesMax: 1e9 }, edges, env) }
}

function loglessClient<Request, Reply, Written extends object, G extends Guarantee>(
  engine: Engine<Request, Reply, Written, G>,
): Client<G> {
  const world = engineWorld(engine, { timing: 'default' })
  const edges = { peer: null, connectClient: world.network.connectClient }
  return { world, driver: (options, env) => new EngineDriver(engine, options, { edges, env }) }
}

let world: World
afterEach(() => world.close())

async function settled<T>(promise: Promise<T>): Promise<T> {
  let isDone = false
  const done = promise.finally(() => (isDone = true))
  await world.until(() => isDone, 'an answer')
  return done
}

function backendOf<G extends Guarantee>(client: Client<G>, seed = 1): Backend<G> {
  const { timing } = world
  const options = { peers: { a: 'a', b: 'b', c: 'c' }, cluster: 'memory', timing, tokenBase: 0n }
  return defineBackend<G>((env) => client.driver(options, env), {
    timing,
    clock: world.clockOf('client'),
    random: seededRandom(seed),
    defaultCandidateId: 'x',
    onBackgroundFailure: () => undefined,
  })
}

/** The states that an observer gets while its client is partitioned for longer than any lease, and afterwards. */
async function reported<G extends Guarantee>(
  client: Client<G>,
  observerOf: (backend: Backend<G>) => Promise<Observer>,
): Promise<readonly string[]> {
  world = client.world
  await world.start()
  await world.advance(2_000)
  const backend = backendOf(client)
  const observer = await settled(observerOf(backend))
  const states: string[] = []
  observer.observe('job', {
    led: ({ id }) => states.push(`led by ${id}`),
    vacant: () => states.push('vacant'),
    unknown: () => states.push('unknown'),
  })
  await world.advance(2_000)
  for (const peer of ['a', 'b', 'c']) {
    world.network.cut('client', peer)
    world.network.cut(peer, 'client')
  }
  await world.advance(5_000)
  const whileCut = states.length
  world.network.heal()
  await world.until(() => states.length > whileCut, 'known again')
  await world.advance(2_000)
  await settled(backend.close())
  return states
}

const byObserver = async <G extends Guarantee>(backend: Backend<G>): Promise<Observer> =>
  (await backend.shareObserver({})).observer
const bySession = async <G extends Guarantee>(backend: Backend<G>): Promise<Observer> =>
  (await backend.share({ candidateId: 'x' }, {})).session

const cases: Record<string, () => Promise<readonly string[]>> = {
  'raft, without a session': () => reported(raftClient(), byObserver),
  'raft, with a session': () => reported(raftClient(), bySession),
  'paxos, without a session': () => reported(loglessClient(paxosEngine), byObserver),
  'paxos, with a session': () => reported(loglessClient(paxosEngine), bySession),
  'bully, without a session': () => reported(loglessClient(bullyEngine), byObserver),
  'bully without a quorum': () => reported(loglessClient(classicEngine), byObserver),
}

describe.each(Object.entries(cases))('an observer in a client of %s', (_, play) => {
  it('reports that the state is unknown while the client is cut off, and then the current state', async () => {
    expect(await play()).toEqual(['vacant', 'unknown', 'vacant'])
  })
})

const engines = [
  ['raft', raftClient],
  ['paxos', () => loglessClient(paxosEngine)],
  ['bully', () => loglessClient(bullyEngine)],
] as const

function separate(one: string, other: string): void {
  world.network.cut(one, other)
  world.network.cut(other, one)
}

async function observed(backend: Backend): Promise<readonly string[]> {
  const states: string[] = []
  const observer = await settled(byObserver(backend))
  observer.observe('job', {
    led: () => undefined,
    vacant: () => states.push('vacant'),
    unknown: () => states.push('unknown'),
  })
  return states
}

it.each(engines)(
  'an observer of %s stays at unknown while no peer reaches another one',
  async (_, create) => {
    const client = create()
    world = client.world
    await world.start()
    await world.advance(5_000)
    const backend = backendOf(client)
    const states = await observed(backend)
    await world.advance(1_000)
    separate('a', 'b')
    separate('a', 'c')
    separate('b', 'c')
    await world.advance(10_000)
    expect(states).toEqual(['vacant', 'unknown'])
    await settled(backend.close())
  },
)

it.each(engines)('an observer of %s leaves a peer that is cut off from the others', async (_, create) => {
  const client = create()
  world = client.world
  await world.start()
  await world.advance(5_000)
  separate('c', 'a')
  separate('c', 'b')
  await world.advance(2_000)
  const seen = new Set<string>()
  // Each seed gives another order of the peers.
  for (let seed = 1; seed <= 6; seed++) {
    const backend = backendOf(client, seed)
    const states = await observed(backend)
    await world.until(() => states.includes('vacant'), 'a known state')
    seen.add(states.join(' '))
    await settled(backend.close())
  }
  expect(seen).toEqual(new Set(['vacant', 'unknown vacant']))
})
