// For each backend: its name in a table, how its server starts, and the least options that reach that server.
import { consul, etcd, zookeeper } from './coordinators.mjs'
import { mysql, postgres, redis } from './databases.mjs'
import { kubernetes } from './kubernetes.mjs'

const database = (url) => ({ database: url })

export const stores = {
  postgres: { title: 'PostgreSQL', start: postgres, options: database },
  mysql: { title: 'MariaDB', start: mysql, options: database },
  redis: { title: 'Redis', start: redis, options: database },
  etcd: { title: 'etcd', start: etcd, options: (url) => ({ endpoints: [url] }) },
  consul: { title: 'Consul', start: consul, options: (url) => ({ address: url }) },
  zookeeper: { title: 'ZooKeeper', start: zookeeper, options: (url) => ({ servers: [url] }) },
  kubernetes: { title: 'Kubernetes', start: kubernetes, options: (url) => ({ kubeconfig: url }) },
  raft: { title: 'Raft', start: async () => ({ close: async () => undefined }) },
}

export async function withServer(store, use, settings) {
  const server = await stores[store].start(settings)
  try {
    return await use(server)
  } finally {
    await server.close()
  }
}
