import { testIncidents } from '../../support/incidents/table.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

testIncidents('MySQL', async () => {
  const server = await MysqlServer.start()
  const admin = await server.client()
  await admin.query('CREATE USER reader')
  await admin.query('GRANT SELECT ON app.* TO reader')
  const url = urlOf(server.address)
  return {
    app: { MANDATE_BACKEND: url },
    reader: { MANDATE_BACKEND: url.replace('mandate@', 'reader@') },
    canList: true,
    outage: { begin: () => server.process.kill('SIGKILL'), end: () => server.serve() },
    close: () => server.close(),
  }
})
