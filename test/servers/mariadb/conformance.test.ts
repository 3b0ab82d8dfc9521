import { mysql, mysqlCapabilities } from '../../../src/backends/mysql.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

playOnDatabase({
  name: 'mysql',
  capabilities: mysqlCapabilities,
  start: () => MysqlServer.start(),
  backend: (address, options) => mysql({ database: urlOf(address), ...options }),
  reassign: async (server, prefix) => {
    const client = await server.client()
    await client.query(`UPDATE ${prefix}_election e JOIN ${prefix}_election r ON r.name = 'reports'
      SET e.session = r.session, e.holder = r.holder`)
  },
  isRequest: (piece) => /(UPDATE|DELETE|INSERT)/.test(piece.toString('latin1')),
})
