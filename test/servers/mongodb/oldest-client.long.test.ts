import type * as Mongodb from 'mongodb'
import { it, onTestFinished } from 'vitest'
import { mongodb } from '../../../src/backends/mongodb.ts'
import { MongoServers } from '../mongodb.ts'
import { oldest, playElectionAndJob } from '../oldest-client.ts'

it('runs an election and a job on the oldest mongodb', async () => {
  const server = await MongoServers.replicaSet(1)
  onTestFinished(() => server.close())
  const database = await new (oldest<typeof Mongodb>('mongodb').MongoClient)(server.url).connect()
  onTestFinished(() => database.close())
  await playElectionAndJob(() => mongodb({ database }))
})
