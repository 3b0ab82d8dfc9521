import { expect, it } from 'vitest'
import { wrongCluster, wrongEngine, wrongProtocol } from '../../cluster/wire/refusals.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { raftWorld } from '../../../../test/support/raft-world.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { defineBackend } from '../../../runtime/define-backend.ts'
import { RaftDriver } from '../raft/driver.ts'
import type { ClusterView } from './cluster-view.ts'
import { quorumFailure, watchQuorum } from './missing-quorum.ts'
import { kindOfReply } from '../../cluster/wire/error-reply.ts'
import { socketProblem } from '../../cluster/tcp/socket-errors.ts'
import type { FailureKind } from '../../../errors/kinds.ts'

function client() {
  const world = raftWorld({ timing: 'default' })
  const { timing } = world
  const reports: string[] = []
  const options = {
    peers: { a: 'a', b: 'b', c: 'c' },
    cluster: 'memory',
    timing,
    tokenBase: 0n,
    logBytesMax: 1e9,
  }
  const edges = { peer: null, connectClient: world.network.connectClient }
  const backend = defineBackend((env) => new RaftDriver(options, edges, env), {
    timing,
    clock: world.clockOf('client'),
    random: seededRandom(1),
    onBackgroundFailure: ({ during, error }) => void reports.push(`${during}: ${String(error)}`),
  })
  const close = async (): Promise<void> => {
    await Promise.all([backend.close(), world.advance(10_000)])
    await world.close()
  }
  return { world, backend, reports, close }
}

it('a campaign that finds no quorum is reported, with the peers that do not answer', async () => {
  const { world, backend, reports, close } = client()
  const opening = backend.share({ candidateId: 'x' }, {})
  opening.catch(() => undefined)
  await world.advance(10_000)
  expect(reports).toContainEqual(
    expect.stringMatching(
      /looking for a quorum: .*no quorum yet: 0 of 3 peers answer, 2 must.*no answer from a at a/,
    ),
  )
  await close()
})

it('a quorum that is lost later is reported once', async () => {
  const { world, backend, reports, close } = client()
  await world.start()
  let isOpen = false
  const opening = backend.share({ candidateId: 'x' }, {}).then(() => (isOpen = true))
  await world.until(() => isOpen, 'a session')
  await opening
  await world.advance(20_000)
  expect(reports).toEqual([])
  for (const peer of ['b', 'c']) world.crash(peer)
  await world.advance(20_000)
  const reported = reports.filter((report) => report.startsWith('looking for a quorum'))
  expect(reported).toEqual([expect.stringMatching(/1 of 3 peers answer, 2 must.*no answer from b at b/)])
  await close()
})

it('a peer that the others cannot reach reports that once, and later the loss of their quorum', async () => {
  const clock = manualClock()
  const reports: string[] = []
  const other = { peer: 'a', quorum: true, peers: [{ id: 'c', address: 'h:3', reachable: false }] }
  const view = {
    answers: [other, { peer: 'c', quorum: false, peers: [] }],
    silent: [],
  } as unknown as ClusterView
  const watch = watchQuorum(
    {} as never,
    { clock, random: seededRandom(1), report: ({ error }) => void reports.push(String(error)) },
    () => Promise.resolve(view),
  )
  await clock.advanceAsync(60_000)
  other.quorum = false
  await clock.advanceAsync(60_000)
  watch.stop()
  expect(reports).toEqual([
    expect.stringContaining('c has no connection from the other peers, which dial h:3'),
    expect.stringContaining('no quorum'),
  ])
})

const ofSocket = (code: string): FailureKind => socketProblem(Object.assign(new Error(), { code })).kind

it.each<[FailureKind[], boolean]>([
  [[ofSocket('ERR_SSL_BINDER_DOES_NOT_VERIFY'), ofSocket('ECONNREFUSED')], true],
  [[ofSocket('ERR_SSL_BINDER_DOES_NOT_VERIFY')], false],
  [[ofSocket('UNABLE_TO_GET_ISSUER_CERT')], false],
  [['handshake-closed'], true],
  [[kindOfReply(wrongCluster('one', { self: 'a', cluster: 'two', peers: [] })!)], false],
  [[kindOfReply(wrongEngine('a', 'paxos', 'raft')!)], false],
  [[kindOfReply(wrongProtocol(1)!)], false],
])('after %j, the advice to start the peers is given: %s', (kinds, isGiven) => {
  const silent = kinds.map((kind) => ({ peer: 'a', address: 'h:1', kind, reason: '' }))
  expect(String(quorumFailure('no quorum', silent).error).includes('Start the other peers')).toBe(isGiven)
})
