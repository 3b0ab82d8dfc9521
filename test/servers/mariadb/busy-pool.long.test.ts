import { createConnection, createPool, type Pool } from 'mysql2/promise'
import { afterAll, beforeAll } from 'vitest'
import { mysql, type MysqlDatabase } from '../../../src/backends/mysql.ts'
import { testBusyPools, type BusyClient } from '../busy-pool.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer
beforeAll(async () => {
  server = await MysqlServer.start()
})
afterAll(() => server.close())

/** `borrowed` is the number of connections that Mandate keeps checked out. */
function ofPool(wrap: (pool: Pool) => MysqlDatabase, borrowed = 0): BusyClient {
  const pool = createPool({ uri: urlOf(server.address), connectionLimit: 1 + borrowed })
  const fill = async () => {
    const lent = await pool.getConnection()
    return async () => lent.release()
  }
  return { backend: mysql({ database: wrap(pool) }), fill, close: () => pool.end() }
}

testBusyPools([
  { client: 'pool of mysql2', open: () => ofPool((pool) => pool) },
  { client: 'pool with callbacks', open: () => ofPool((pool) => pool.pool) },
  {
    client: 'wrapper of a pool',
    open: () => ofPool((pool) => ({ getConnection: () => pool.getConnection() }), 1),
  },
  {
    client: 'single connection',
    waits: true,
    async open() {
      const [database, holder] = [await createConnection(urlOf(server.address)), await server.client()]
      const fill = async () => {
        await holder.query("SELECT get_lock('busy', 60)")
        const blocked = database.query("SELECT get_lock('busy', 60)")
        return () => Promise.all([holder.query("SELECT release_lock('busy')"), blocked])
      }
      return { backend: mysql({ database, onBackgroundFailure() {} }), fill, close: () => database.end() }
    },
  },
])
