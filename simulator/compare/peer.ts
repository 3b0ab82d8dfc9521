/**
 * One process of a compared cluster. It is a peer that campaigns again and again, as a service does, on real sockets
 * and a real folder, with a meter at its seams.
 */
import { defineBackend } from '../../src/runtime/define-backend.ts'
import type { BackendDriver, BackendEnv, Guarantee } from '../../src/contract/backend.ts'
import { clusterIdOf } from '../../src/embedded/drivers/embedded/cluster-id.ts'
import { peerEdges } from '../../src/embedded/drivers/embedded/peer-io.ts'
import { contenders, type Engine } from './contenders.ts'
import { Meter } from './meter.ts'
// The public `createElection` would elect nobody on a drained machine.
import { createElection } from '../../src/election/election.ts'
import { isMandateError } from '../../src/errors.ts'
import type { LeadershipOf } from '../../src/index.ts'
import { monotonicMs } from '../../src/cli/peers/commands/demo/leadership-spans.ts'
import { printError } from '../../src/cli/terminal/streams.ts'
import type { ComparedPeerConfig, FromComparedPeer, ToComparedPeer } from './protocol.ts'

process.on('disconnect', () => process.exit(1))
const config = await new Promise<ComparedPeerConfig>((resolve) =>
  process.once('message', (message) => resolve(message as ComparedPeerConfig)),
)
const { id, peers, dataDir, timing, exclusivity } = config
const CLUSTER = 'compared'
/** How old the last reported deadline of a frozen leader may be. */
const POLL_MS = 5

process.title = `mandate compare peer ${id}`
const meter = new Meter()
const leaving = new AbortController()
let losing = 0
let leadership: LeadershipOf<Guarantee> | null = null

function emit(event: FromComparedPeer): void {
  process.send?.(event)
}

function fail(error: unknown): never {
  const code = isMandateError(error) ? error.code : 'INTERNAL'
  emit({ event: 'failed', code, message: error instanceof Error ? error.message : String(error) })
  process.exit(1)
}

function metered<ToPeer, FromHolder, ToHolder>(
  engine: Engine<ToPeer, FromHolder, ToHolder>,
  env: BackendEnv,
): BackendDriver<Guarantee> {
  const options = { self: id, peers, dataDir }
  const clusterId = clusterIdOf(CLUSTER, { engine: [engine.wire.engine], peers, tokenBase: 0n })
  const where = { id: clusterId, heartbeatMs: timing.heartbeatMs, env }
  const { peer, connectClient } = peerEdges(options, engine.wire, where)
  if (peer === null) throw new TypeError('a compared process is a peer')
  const loses = (): boolean => losing > 0 && Math.random() < losing
  return engine.driver(
    { peers, cluster: CLUSTER, timing, tokenBase: 0n },
    {
      connectClient,
      peer: {
        self: id,
        storage: meter.storage(peer.storage),
        transport: (identity) => meter.transport(peer.transport(identity), engine.wire.peers, loses),
      },
    },
    env,
  )
}

function receive(command: ToComparedPeer): void {
  switch (command.type) {
    case 'count':
      emit({ event: 'counted', traffic: meter.read() })
      break
    case 'lose':
      losing = command.probability
      break
    default:
      command satisfies never
  }
}

/** Resolved after the loss. A process that was frozen learns of it late. */
function follow(held: LeadershipOf<Guarantee>): void {
  emit({ event: 'leads', at: monotonicMs() })
  leadership = held
  let until = 0
  const check = (): void => {
    // The clock is read first, because a pause between the two must not extend the leadership.
    const nowMs = monotonicMs()
    const remainingMs = held.remainingMs()
    if (remainingMs > 0) until = nowMs + remainingMs
  }
  check()
  const looking = setInterval(check, POLL_MS)
  held.signal.addEventListener('abort', () => {
    clearInterval(looking)
    emit({ event: 'lost', at: monotonicMs(), until })
  })
}

async function run(): Promise<void> {
  const contender = contenders.find(({ name, quorum }) => name === config.engine && quorum === config.quorum)
  if (contender === undefined) throw new TypeError(`no engine is called ${config.engine}`)
  const backend = contender.play((engine) =>
    defineBackend((env) => metered(engine, env), {
      timing,
      defaultCandidateId: id,
      onBackgroundFailure: ({ during, error }) => printError(`${during}: ${String(error)}`),
    }),
  )
  const { signal } = leaving
  signal.addEventListener('abort', () => {
    const resigned = Promise.resolve(leadership?.resign())
    resigned.then(() => backend.close()).then(() => process.exit(0), fail)
  })
  await backend.start()
  emit({ event: 'ready' })
  const election = createElection({
    name: 'compared',
    backend,
    logger: false,
    ...(exclusivity === 'none' ? {} : { exclusivity }),
  })
  while (!signal.aborted) {
    const held = await election.campaign({ signal })
    follow(held)
    await held.lost
  }
}

process.on('message', (command) => receive(command as ToComparedPeer))
process.once('SIGTERM', () => leaving.abort())
run().catch((error: unknown) => {
  if (!leaving.signal.aborted) fail(error)
})
