/**
 * If a ZooKeeper leader is cut off from the others, it serves its own clients for up to a tick after the others have
 * elected another one. The new leader counts every session from its election. The answers of the old one must renew
 * nothing.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { CandidateProcess, monotonicMs } from '../../chaos/candidate-process.ts'
import { judge } from '../../chaos/oracle.ts'
import { eventually } from '../../integration/loopback.ts'
import { FaultProxy } from '../proxy.ts'
import { ZooKeeperServers } from '../zookeeper.ts'

const tickMs = 1500
const sessionMs = 2 * tickMs

let ensemble: ZooKeeperServers
const ends: (() => unknown)[] = []

beforeAll(async () => {
  ensemble = await ZooKeeperServers.start({
    members: 3,
    tickMs,
    syncLimit: 2,
    divisible: true,
    // If one of the others notices the loss before the second one, it still follows the old leader for a moment, and
    // gives up after so many ticks.
    config: { initLimit: '4' },
  })
}, 60_000)
afterAll(async () => {
  for (const end of ends.toReversed()) await end()
  await ensemble.close()
})

function candidate(id: string, servers: readonly string[]): CandidateProcess {
  const options = { servers, sessionMs, serverTickMs: tickMs, chroot: '/chaos' }
  const backend = { module: 'mandate/zookeeper', factory: 'zookeeper', options }
  const started = new CandidateProcess({ backend, id, election: 'deposed' })
  ends.push(() => started.kill('SIGKILL'))
  return started
}

it(
  'a leader that is connected to a deposed ZooKeeper leader ends before its session expires at the others',
  { timeout: 200_000 },
  async () => {
    const deposed = await ensemble.leader()
    const others = ensemble.members.filter((member) => member !== deposed)
    const proxy = await FaultProxy.to(deposed.address)
    ends.push(() => proxy.close())
    const a = candidate('a', [proxy.address])
    await a.leadership()
    const b = candidate(
      'b',
      others.map(({ address }) => address),
    )
    await eventually('b to start', () => b.told('ready')[0])
    ensemble.cutOff(deposed)
    // Opens new connections repeatedly. The deposed leader accepts the session each time.
    const resets = setInterval(() => proxy.reset(), 300)
    ends.push(() => clearInterval(resets))
    const electedAt = await eventually(
      'another ZooKeeper leader',
      async () => {
        for (const other of others) if ((await other.mode()) === 'leader') return monotonicMs()
        // The deposed server could be elected again, because its votes pass the cut and its log is the longest.
        if (!(await deposed.leads())) await deposed.kill()
        return undefined
      },
      // Each check uses a connection.
      { withinMs: 90_000, everyMs: 50 },
    )
    await b.leadership(electedAt, 60_000)
    const believed = Math.max(...a.told('valid').map(({ until }) => until))
    console.log(
      `a believed until ${Math.round(believed - electedAt)} ms after another ZooKeeper leader was seen`,
    )
    expect(believed).toBeLessThan(electedAt + sessionMs)
    expect(judge([a, b])).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
  },
)
