import { it, onTestFinished } from 'vitest'
import { playClosedClients } from '../closed-client.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

it('leaves a client closed that the application has closed, and lets the process end', async () => {
  const server = await MysqlServer.start()
  onTestFinished(() => server.close())
  await playClosedClients(urlOf(server.address), ['mysql2 pool', 'mysql2 connection'])
})
