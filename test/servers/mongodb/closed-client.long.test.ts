import { it, onTestFinished } from 'vitest'
import { playClosedClients } from '../closed-client.ts'
import { MongoServers } from '../mongodb.ts'

it('leaves a client closed that the application has closed, and lets the process end', async () => {
  const server = await MongoServers.replicaSet(1)
  onTestFinished(() => server.close())
  await playClosedClients(server.url, ['mongodb'])
})
