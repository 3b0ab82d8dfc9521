import { onTestFinished } from 'vitest'
import { leastRemainingMs } from '../../../src/clients/zookeeper/session-renewal-proof.ts'
import { crash, restarts, testMaintenance } from '../../support/maintenance/play.ts'
import { ZooKeeperServers } from '../zookeeper.ts'
import { bareClient } from './bare-client.ts'

testMaintenance('ZooKeeper', async () => {
  // The timing of zoo_sample.cfg.
  const timing = { tickMs: 2000, syncLimit: 5, maxSessionMs: 40_000, config: { initLimit: '10' } }
  const servers = await ZooKeeperServers.start({ members: 3, ...timing })
  onTestFinished(() => servers.close())
  const client = await bareClient(servers.addresses, { timeoutMs: 40_000 })
  onTestFinished(() => client.abandon())
  const backend = `zk://${servers.addresses.join(',')}/app`
  return {
    backend,
    run: { backend: `${backend}?session=10s` },
    // `run` also needs 1.2 s to stop its command.
    toleratedMs: { backend: leastRemainingMs(4000), run: leastRemainingMs(10_000) - 1200 },
    steps: [...restarts(servers.members), crash(() => servers.leader())],
    write: () => client.multi([{ op: 'check', path: '/', version: -1 }]),
  }
})
