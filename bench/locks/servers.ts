// The servers on which locks are measured. No other benchmark uses MongoDB, so it is started as the tests start it.
import { MongoServers, urlOf } from '../../test/servers/mongodb.ts'
import { raftVoters, startWorker } from '../harness/processes.mjs'
import { stores } from '../servers/stores.mjs'

export interface Server {
  readonly url: string
  readonly port: number
  /** Of the other members, which `url` names too. */
  readonly otherPorts?: readonly number[]
  close(): Promise<unknown>
}

async function mongodb(): Promise<Server> {
  const set = await MongoServers.replicaSet(1)
  const { address } = set.members[0]!
  return { url: urlOf(address), port: Number(address.split(':')[1]), close: () => set.close() }
}

/** Three voters in processes of their own, for which the contenders are clients. `url` is their options as JSON. */
async function raft(): Promise<Server> {
  const options = await raftVoters()
  // The default name is made of the addresses, which differ behind a proxy.
  const cluster = 'bench'
  const script = new URL('../cost/process.mjs', import.meta.url)
  const voters = await Promise.all(
    options.map((voter) => startWorker(script, { voter: { ...voter, cluster } })),
  )
  await voters[0]!.ask('raftLeader')
  const peers: Record<string, string> = options[0]!.peers
  const [port, ...otherPorts] = Object.values(peers).map((address) => Number(address.split(':')[1]))
  const close = () => Promise.all(voters.map((voter) => voter.kill()))
  return { url: JSON.stringify({ peers, cluster }), port: port!, otherPorts, close }
}

const { postgres, redis, mysql, etcd, zookeeper } = stores
const all = {
  postgres,
  redis,
  mysql,
  mongodb: { title: 'MongoDB', start: mongodb },
  etcd,
  zookeeper,
  raft: { title: 'Raft', start: raft },
}

export type Store = keyof typeof all
export const servers = all as Record<Store, { readonly title: string; start(): Promise<Server> }>
