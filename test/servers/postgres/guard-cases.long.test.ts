import { Pool, type PoolClient } from 'pg'
import { postgres } from '../../../src/backends/postgres.ts'
import type { PostgresGuard } from '../../../src/fencing/index.ts'
import { playGuardCases, type Accounts, type Way } from '../guard-cases.ts'
import { PostgresServer } from '../postgres.ts'

type Guard = PostgresGuard<PoolClient>

const accountsOn = (client: PoolClient): Accounts => ({
  read: async (id) =>
    (await client.query('SELECT balance FROM accounts WHERE id = $1', [id])).rows[0]?.balance ?? 0,
  write: (id, balance) =>
    client.query('INSERT INTO accounts VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET balance = $2', [
      id,
      balance,
    ]),
})

playGuardCases<PostgresServer, Guard, 'transaction()' | 'check()'>({
  ways: ['transaction()', 'check()'],
  async start() {
    const server = await PostgresServer.start()
    await server.run('CREATE TABLE accounts (id text PRIMARY KEY, balance int NOT NULL)')
    return server
  },
  connect(address, options) {
    const pool = new Pool({ connectionString: `postgres://mandate@${address}/postgres` })
    const checked: Way<Guard> = async (guard, holder, work) => {
      const client = await pool.connect()
      try {
        await client.query('BEGIN')
        await guard.check(client, holder)
        await work(accountsOn(client))
        await client.query('COMMIT')
      } finally {
        // Closing the connection rolls back.
        client.release(true)
      }
    }
    return {
      backend: postgres({ ...options, database: pool }),
      ways: {
        'transaction()': (guard, holder, work) =>
          guard.transaction(holder, (client) => work(accountsOn(client))),
        'check()': checked,
      },
      close: () => pool.end(),
    }
  },
})
