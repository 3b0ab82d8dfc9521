import { once } from 'node:events'
import { MongoClient } from 'mongodb'
import { afterAll, beforeAll } from 'vitest'
import { mongodb, type MongodbDatabase } from '../../../src/backends/mongodb.ts'
import { testBusyPools, type BusyClient } from '../busy-pool.ts'
import { MongoServers } from '../mongodb.ts'

let server: MongoServers
beforeAll(async () => {
  server = await MongoServers.replicaSet(1)
})
afterAll(() => server.close())

/** A change stream that waits for an event occupies the only connection. */
function ofClient(pick: (client: MongoClient) => MongodbDatabase): BusyClient {
  const client = new MongoClient(server.url, { maxPoolSize: 1, monitorCommands: true })
  const fill = async () => {
    const stream = client.db().collection('tasks').watch([], { maxAwaitTimeMS: 60_000 })
    const changed = stream.next()
    while ((await once(client, 'commandStarted'))[0].commandName !== 'getMore');
    return async () => {
      await using other = new MongoClient(server.url)
      await other.db().collection('tasks').insertOne({})
      await changed
      await stream.close()
    }
  }
  return {
    backend: mongodb({ database: pick(client), onBackgroundFailure() {} }),
    fill,
    close: () => client.close(),
  }
}

testBusyPools([
  { client: 'MongoClient whose URL it got', open: () => ofClient(() => server.url) },
  { client: 'MongoClient', waits: true, open: () => ofClient((client) => client) },
  { client: 'Db', waits: true, open: () => ofClient((client) => client.db()) },
])
