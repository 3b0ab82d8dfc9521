/** The backends that store something, and how a test starts each of them. */
import { join } from 'node:path'
import { freePorts } from '../../src/system/free-ports.ts'
import { peerIds, type PeerId } from '../cli/cluster.ts'
import { ConsulServers } from '../servers/consul.ts'
import { EtcdEnsemble } from '../servers/etcd.ts'
import { KubernetesServer } from '../servers/kubernetes.ts'
import { MongoServers } from '../servers/mongodb.ts'
import { MysqlServer, urlOf } from '../servers/mysql.ts'
import { PostgresServer } from '../servers/postgres.ts'
import { RedisServer } from '../servers/redis.ts'
import { ZooKeeperServers } from '../servers/zookeeper.ts'
import { firstPromised, has, isCheckout, previousVersion } from './releases.ts'

export interface RunningStore {
  /** For the CLI. */
  readonly url: string
  /** For the CLI and the replicas. */
  readonly env?: Readonly<Record<string, string>>
  readonly server?: { close(): Promise<void> }
  /** For the backend's function in a replica. */
  options(peer: PeerId): object
}

/** `folder` is removed after the test. */
type Start = (leaseMs: number, folder: string) => Promise<RunningStore>

function database(server: NonNullable<RunningStore['server']>, url: string, leaseMs: number): RunningStore {
  return { server, url, options: () => ({ database: url, leaseMs }) }
}

/** A replica is one of the peers, and has the data directory of its predecessor. */
const embedded =
  (engine: string): Start =>
  async (leaseMs, folder) => {
    const ports = await freePorts(peerIds.length)
    const entries = peerIds.map((id, index) => [id, `127.0.0.1:${ports[index]}`] as const)
    const peers = Object.fromEntries(entries)
    return {
      url: `${engine}://${entries.map((entry) => entry.join('@')).join(',')}`,
      options: (self) => ({ self, peers, dataDir: join(folder, self), timing: { leaseMs } }),
    }
  }

/** By the names of their entry points. */
export const STORES = {
  postgres: (leaseMs) => PostgresServer.start().then((server) => database(server, server.url, leaseMs)),
  redis: (leaseMs) => RedisServer.start().then((server) => database(server, server.url, leaseMs)),
  mysql: (leaseMs) => MysqlServer.start().then((server) => database(server, urlOf(server.address), leaseMs)),
  mongodb: (leaseMs) => MongoServers.replicaSet(1).then((server) => database(server, server.url, leaseMs)),
  raft: embedded('raft'),
  paxos: embedded('paxos'),
  bully: embedded('bully'),
  async local(leaseMs, parent) {
    const folder = join(parent, 'local')
    return { url: `local://${folder}`, options: () => ({ folder, leaseMs }) }
  },
  async etcd(leaseMs) {
    const server = await EtcdEnsemble.start({ folder: 'memory' })
    const options = { endpoints: server.addresses, prefix: 'app', ttlMs: leaseMs }
    return { server, url: `etcd://${server.first.address}/app`, options: () => options }
  },
  async consul(leaseMs) {
    const server = await ConsulServers.start({ config: { session_ttl_min: '1s' } })
    const options = { address: server.first.address, prefix: 'app', ttlMs: leaseMs }
    return { server, url: `consul://${server.first.address}/app`, options: () => options }
  },
  async zookeeper(leaseMs) {
    const server = await ZooKeeperServers.start()
    const options = { servers: server.addresses, chroot: '/app', sessionMs: leaseMs }
    return { server, url: `zk://${server.first.address}/app`, options: () => options }
  },
  async kubernetes(leaseMs) {
    const server = await KubernetesServer.start()
    const env = { KUBECONFIG: server.kubeconfig('admin') }
    return { server, env, url: 'k8s://default', options: () => ({ namespace: 'default', leaseMs }) }
  },
} satisfies Record<string, Start>

export type Store = keyof typeof STORES

/** On a busy machine, these stores cannot keep a shorter lease alive. */
const LONGER_LEASE_MS: Partial<Record<Store, number>> = {
  kubernetes: 10_000,
  mongodb: 10_000,
  zookeeper: 8000,
}

export const leaseMsOf = (store: Store): number => LONGER_LEASE_MS[store] ?? 3000

export const isEmbedded = (store: Store): boolean => ['raft', 'paxos', 'bully'].includes(store)

function storeNamed(name: string): Store {
  if (Object.hasOwn(STORES, name)) return name as Store
  throw new Error(`MANDATE_STORES has '${name}', which is none of ${Object.keys(STORES).join(', ')}`)
}

const listed = process.env['MANDATE_STORES']?.split(',').map(storeNamed)

/** Those in a list such as `MANDATE_STORES=etcd,consul`, or else those of a push. */
const testedStores = listed ?? (['postgres', 'redis', 'raft', 'paxos', 'local'] as const)

/** The stores of a list run one at a time, because some of their servers need much of the machine. */
export const TEST_OPTIONS = {
  concurrent: listed === undefined,
  timeout: listed === undefined ? 280_000 : 600_000,
}

/**
 * Earlier releases run on three stores at most, except that the first promised one also runs on those of a list. While
 * the checkout stands in for it, one store is enough.
 */
export function storesOf(version: string): readonly Store[] {
  if (version === previousVersion) return testedStores
  if (isCheckout(version)) return testedStores.filter((store) => store === 'postgres')
  if (version === firstPromised && listed !== undefined) return listed
  const stores = has(version, 'databases') ? ['postgres', 'redis', 'raft'] : ['raft']
  return testedStores.filter((store) => stores.includes(store))
}
