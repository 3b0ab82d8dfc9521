import { MongoClient } from 'mongodb'
import { onTestFinished } from 'vitest'
import { crash, restarts, testMaintenance } from '../../support/maintenance/play.ts'
import { MongoServers } from '../mongodb.ts'

testMaintenance('MongoDB', async () => {
  const servers = await MongoServers.replicaSetWithDefaultTiming()
  onTestFinished(() => servers.close())
  const client = new MongoClient(servers.url, {
    writeConcern: { w: 'majority' },
    serverSelectionTimeoutMS: 2000,
  })
  onTestFinished(() => client.close())
  const members = servers.members.map((member) => {
    const { name, process } = member
    return { name, process, serving: () => member.synced() }
  })
  return {
    backend: servers.url,
    run: { backend: servers.url, lease: '30s' },
    // Two thirds of the lease. `run` also needs 1.2 s to stop its command.
    toleratedMs: { backend: 6600, run: 18_800 },
    steps: [...restarts(members), crash(() => servers.leader())],
    write: () => client.db().collection('probe').insertOne({}),
  }
})
