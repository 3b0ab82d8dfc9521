import { MongoClient } from 'mongodb'
import { testIncidents } from '../../support/incidents/table.ts'
import { MongoServers } from '../mongodb.ts'

testIncidents('MongoDB', async () => {
  const servers = await MongoServers.standalone('--auth')
  const server = servers.first
  await server.run({ createUser: 'root', pwd: 'secret', roles: ['root'] })
  const admin = new MongoClient(`mongodb://root:secret@${server.address}`)
  for (const role of ['read', 'readWrite'])
    await admin.db('shop').command({ createUser: role, pwd: 'secret', roles: [role] })
  await admin.close()
  const as = (role: string) => ({ MANDATE_BACKEND: `mongodb://${role}:secret@${server.address}/shop` })
  return {
    app: as('readWrite'),
    reader: as('read'),
    canList: true,
    outage: { begin: () => server.kill(), end: () => server.restart() },
    close: () => servers.close(),
  }
})
