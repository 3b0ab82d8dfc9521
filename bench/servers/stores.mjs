// For each backend: its name in a table, how its server starts, the least options that reach that server, and the
// default lease. A store that `expiresLate` may keep a session well beyond its lease.
import { consul, etcd, zookeeper } from './coordinators.mjs'
import { mongodb, mysql, postgres, redis } from './databases.mjs'
import { kubernetes } from './kubernetes.mjs'

const database = (url) => ({ database: url })

export const stores = {
  postgres: { title: 'PostgreSQL', start: postgres, options: database, leaseMs: 10_000 },
  mysql: { title: 'MariaDB', start: mysql, options: database, leaseMs: 10_000 },
  redis: { title: 'Redis', start: redis, options: database, leaseMs: 10_000 },
  mongodb: { title: 'MongoDB', start: mongodb, options: database, leaseMs: 10_000 },
  etcd: { title: 'etcd', start: etcd, options: (url) => ({ endpoints: [url] }), leaseMs: 5000 },
  consul: {
    title: 'Consul',
    start: consul,
    options: (url) => ({ address: url }),
    leaseMs: 10_000,
    expiresLate: true,
  },
  zookeeper: {
    title: 'ZooKeeper',
    start: zookeeper,
    options: (url) => ({ servers: [url] }),
    leaseMs: 4000,
    expiresLate: true,
  },
  kubernetes: {
    title: 'Kubernetes',
    start: kubernetes,
    options: (url) => ({ kubeconfig: url }),
    leaseMs: 15_000,
  },
  raft: { title: 'Raft', start: async () => ({ close: async () => undefined }), leaseMs: 1000 },
}

export async function withServer(store, use, settings) {
  const server = await stores[store].start(settings)
  try {
    return await use(server)
  } finally {
    await server.close()
  }
}
