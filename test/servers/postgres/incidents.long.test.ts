import { DATA_LOSS_MARKER } from '../../../src/backends/database/row-names.ts'
import type { IncidentStore } from '../../support/incidents/scene.ts'
import { testIncidents } from '../../support/incidents/table.ts'
import { PostgresServer } from '../postgres.ts'

async function start(): Promise<IncidentStore> {
  const server = await PostgresServer.start()
  await server.run('CREATE ROLE reader LOGIN; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO reader')
  return {
    app: { MANDATE_BACKEND: server.url },
    reader: { MANDATE_BACKEND: server.url.replace('mandate@', 'reader@') },
    canList: true,
    outage: { begin: () => server.process.kill('SIGKILL'), end: () => server.serve() },
    // A plain restart loses nothing, and causes no wait.
    loseData: () => server.run(`DELETE FROM mandate_election WHERE name = '${DATA_LOSS_MARKER}'`),
    close: () => server.close(),
  }
}

testIncidents('PostgreSQL', start, { hasSlowRows: true, hasDatabaseRows: true })
