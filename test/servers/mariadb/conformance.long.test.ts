import { databaseCapabilities } from '../../../src/backends/database/define-database.ts'
import { mysql } from '../../../src/backends/mysql.ts'
import { playOnDatabase } from '../database-conformance.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

playOnDatabase({
  name: 'mysql',
  capabilities: databaseCapabilities,
  start: () => MysqlServer.start(),
  backend: (address, options) => mysql({ database: urlOf(address), ...options }),
  edits: (server, prefix) => {
    const run = (statement: string) => async () => (await server.client()).query(statement)
    return {
      reassign: run(`UPDATE ${prefix}_election e JOIN ${prefix}_election r ON r.name = 'reports'
        SET e.session = r.session, e.holder = r.holder`),
      prolong: run(`UPDATE ${prefix}_session SET expires_at = expires_at + INTERVAL 1 DAY`),
      overwrite: async (name, text) =>
        (await server.client()).query(`UPDATE ${prefix}_election SET metadata = ? WHERE name = ?`, [
          text,
          name,
        ]),
    }
  },
  isRequest: (piece) => /(UPDATE|DELETE|INSERT)/.test(piece.toString('latin1')),
})
