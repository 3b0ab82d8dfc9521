import { playFaults } from '../../chaos/play-faults.ts'
import { eventually } from '../../integration/loopback.ts'
import { EtcdEnsemble } from '../etcd.ts'

const ttlMs = 2000

playFaults({
  name: 'etcd, three servers',
  // Leases are checked every half second, and a new leader of the servers renews them all.
  expiryMs: ttlMs + 500,
  start: async () => {
    const servers = await EtcdEnsemble.start({ members: 3, folder: 'memory' })
    // On a busy machine the leader may have lost its lease a moment ago.
    const leaderKey = (election: string): Promise<string> =>
      eventually('a leader', async () => {
        const how = ['--prefix', '--sort-by=CREATE', '--limit=1', '--keys-only']
        const [key] = (await servers.etcdctl('get', `${election}/`, ...how)).split('\n')
        return key === '' ? undefined : key
      })
    return {
      addresses: servers.addresses,
      backend: (endpoints) => ({ module: 'mandate/etcd', factory: 'etcd', options: { endpoints, ttlMs } }),
      revokeSession: async (election) => {
        const lease = (await leaderKey(election)).slice(election.length + 1)
        return servers.etcdctl('lease', 'revoke', lease)
      },
      deleteKey: async (election) => servers.etcdctl('del', await leaderKey(election)),
      leader: async () => {
        const member = await servers.leader()
        return {
          kill: () => member.kill(),
          restart: () => member.restart(),
          stop: () => member.stop(),
          cont: () => member.cont(),
        }
      },
      close: () => servers.close(),
    }
  },
})
