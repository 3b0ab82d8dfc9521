/** The whole suite with real etcd servers. Cases run side by side, each with a prefix of its own. */
import { afterAll } from 'vitest'
import { etcd } from '../../../src/backends/etcd.ts'
import { etcdCapabilities } from '../../../src/backends/etcd/capabilities.ts'
import { Pulse } from '../../integration/pulse.ts'
import { playOnServers, serverWorld } from '../conformance-world.ts'
import { EtcdEnsemble } from '../etcd.ts'

const concurrency = 6
const leaseMs = 2000

/** Each server is used by one case at a time, because some cases restart it. */
const idle: EtcdEnsemble[] = []
const all: EtcdEnsemble[] = []
const pulses: Pulse[] = []
let worlds = 0

afterAll(() => {
  for (const pulse of pulses) pulse.close()
  return Promise.all(all.map((each) => each.close()))
})

async function server(): Promise<EtcdEnsemble> {
  const free = idle.pop()
  if (free !== undefined) return free
  const started = await EtcdEnsemble.start({ folder: 'memory' })
  all.push(started)
  const url = `http://${started.addresses[0]}/v3/kv/put`
  const body = JSON.stringify({ key: btoa('pulse'), value: '' })
  pulses.push(new Pulse(() => fetch(url, { method: 'POST', body }).then((answer) => answer.text())))
  return started
}

playOnServers(
  {
    name: 'etcd',
    watchesMemos: true,
    capabilities: etcdCapabilities,
    absent: { evidence: 'etcd frees an election by the end of a lease, and takes no hint' },
    leaseMs,
    expiryMs: 4 * leaseMs,
    concurrency,
    server: { slowestMs: (since) => Math.max(...pulses.map((pulse) => pulse.slowestMs(since))) },
    create: async () => {
      const servers = await server()
      const prefix = `world-${++worlds}`
      return serverWorld({
        servers: servers.addresses,
        backend: (endpoints, { id, clock }) =>
          etcd({
            endpoints,
            prefix,
            clock,
            candidateId: id,
            ttlMs: leaseMs,
            onBackgroundFailure: () => undefined,
          }),
        restartServers: async () => {
          for (const member of servers.members) await member.restart()
        },
        close: async () => {
          idle.push(servers)
        },
      })
    },
  },
  ['no evidence here: etcd frees an election by the end of a lease, and takes no hint'],
)
