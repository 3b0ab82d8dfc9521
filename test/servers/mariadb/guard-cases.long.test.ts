import { createPool, type PoolConnection, type RowDataPacket } from 'mysql2/promise'
import { mysql } from '../../../src/backends/mysql.ts'
import type { MysqlGuard } from '../../../src/fencing/index.ts'
import { playGuardCases, type Accounts, type Way } from '../guard-cases.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

type Guard = MysqlGuard<PoolConnection>

const accountsOn = (client: PoolConnection): Accounts => ({
  async read(id) {
    const [[row]] = await client.query<RowDataPacket[]>('SELECT balance FROM accounts WHERE id = ?', [id])
    return row?.['balance'] ?? 0
  },
  write: (id, balance) =>
    client.query('INSERT INTO accounts VALUES (?, ?) ON DUPLICATE KEY UPDATE balance = ?', [
      id,
      balance,
      balance,
    ]),
})

playGuardCases<MysqlServer, Guard, 'transaction()' | 'check()'>({
  ways: ['transaction()', 'check()'],
  async start() {
    const server = await MysqlServer.start()
    const operator = await server.client()
    await operator.query('CREATE TABLE accounts (id varchar(100) PRIMARY KEY, balance int NOT NULL)')
    // The guard needs no privilege beyond those of the backend.
    await operator.query('CREATE USER plain')
    await operator.query('GRANT SELECT, INSERT, UPDATE, DELETE, CREATE ON app.* TO plain')
    return server
  },
  connect(address, options) {
    const pool = createPool(urlOf(address).replace('mandate@', 'plain@'))
    const checked: Way<Guard> = async (guard, holder, work) => {
      const client = await pool.getConnection()
      try {
        await client.beginTransaction()
        await guard.check(client, holder)
        await work(accountsOn(client))
        await client.commit()
      } finally {
        await client.rollback().then(
          () => client.release(),
          () => client.destroy(),
        )
      }
    }
    return {
      backend: mysql({ ...options, database: pool }),
      ways: {
        'transaction()': (guard, holder, work) =>
          guard.transaction(holder, (client) => work(accountsOn(client))),
        'check()': checked,
      },
      // It rejects if the server has closed one of the connections meanwhile.
      close: () => pool.end().catch(() => undefined),
    }
  },
})
