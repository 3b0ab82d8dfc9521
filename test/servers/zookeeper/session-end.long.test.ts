import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { zookeeper } from '../../../src/backends/zookeeper.ts'
import { createElection } from '../../../src/index.ts'
import { expectReleaseOnExit } from '../../integration/exiting-leader.ts'
import { ZooKeeperServers } from '../zookeeper.ts'
import { bareClient } from './bare-client.ts'

let ensemble: ZooKeeperServers

beforeAll(async () => {
  ensemble = await ZooKeeperServers.start({ tickMs: 2000 })
}, 60_000)
afterAll(() => ensemble.close())

it('a candidate leads again under a new scope after the old one was removed', async () => {
  const election = createElection({
    name: 'billing',
    backend: zookeeper({ servers: ensemble.addresses, chroot: '/reset' }),
  })
  onTestFinished(() => election.close())
  const first = await election.campaign()
  const operator = await bareClient(ensemble.addresses)
  onTestFinished(() => operator.close())
  await operator.delete('/reset/.mandate')
  await expect.poll(() => first.signal.aborted).toBe(true)
  expect(await first.lost).toBe('revoked')
  expect((await election.campaign()).tokenScope).not.toBe(first.tokenScope)
})

it('a leader that throws closes its session on the way out', async () => {
  const options = { servers: ensemble.addresses, sessionMs: 40_000 }
  await expectReleaseOnExit({ kind: 'zookeeper', options, leaseMs: 40_000 }, 'throw', zookeeper(options))
})
