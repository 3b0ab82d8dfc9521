import { it, onTestFinished } from 'vitest'
import { playClosedClients } from '../closed-client.ts'
import { PostgresServer } from '../postgres.ts'

it('leaves a client closed that the application has closed, and lets the process end', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  await playClosedClients(server.url, ['pg pool', 'pg client', 'Postgres.js'])
})
