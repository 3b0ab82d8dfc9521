// The servers on which locks are measured. No other benchmark uses MongoDB, so it is started as the tests start it.
import { MongoServers, urlOf } from '../../test/servers/mongodb.ts'
import { stores } from '../servers/stores.mjs'

export interface Server {
  readonly url: string
  readonly port: number
  close(): Promise<unknown>
}

async function mongodb(): Promise<Server> {
  const set = await MongoServers.replicaSet(1)
  const { address } = set.members[0]!
  return { url: urlOf(address), port: Number(address.split(':')[1]), close: () => set.close() }
}

const { postgres, redis, mysql, etcd } = stores
const all = { postgres, redis, mysql, mongodb: { title: 'MongoDB', start: mongodb }, etcd }

export type Store = keyof typeof all
export const servers = all as Record<Store, { readonly title: string; start(): Promise<Server> }>
