import { onTestFinished } from 'vitest'
import { crash, restarts, testMaintenance } from '../../support/maintenance/play.ts'
import { ConsulServers } from '../consul.ts'

testMaintenance('Consul', async () => {
  const servers = await ConsulServers.start({ members: 3, agent: true, config: { performance: {} } })
  onTestFinished(() => servers.close())
  const agent = servers.members[3]!
  const backend = `consul://${agent.address}/leaders`
  return {
    backend,
    run: { backend: `${backend}?ttl=30s&check=3s` },
    // Two thirds of the TTL. A check counts only while the session has a whole check left.
    toleratedMs: { backend: 6600, run: 17_000 },
    steps: [...restarts(servers.members.slice(0, 3)), crash(() => servers.leader())],
    write: () => agent.put('/v1/kv/probe'),
  }
})
