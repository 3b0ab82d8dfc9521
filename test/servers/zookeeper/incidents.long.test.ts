import { testIncidents } from '../../support/incidents/table.ts'
import { ZooKeeperServers } from '../zookeeper.ts'

testIncidents('ZooKeeper', async () => {
  const servers = await ZooKeeperServers.start()
  const server = servers.first
  const env = { MANDATE_BACKEND: `zk://${server.address}/app`, MANDATE_ZOOKEEPER_AUTH: 'app:secret' }
  return {
    app: env,
    reader: env,
    canList: false,
    outage: { begin: () => server.kill(), end: () => server.restart() },
    close: () => servers.close(),
  }
})
