import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createMandate } from '../../../src/app/index.ts'
import { postgres } from '../../../src/backends/postgres.ts'
import { playLockPrograms } from '../lock-programs.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer

beforeAll(async () => void (server = await PostgresServer.start()))
afterAll(() => server.close())

playLockPrograms(
  () => server,
  (address, options) => postgres({ ...options, database: server.url.replace(server.address, address) }),
)

it('a fenced lock inside an open transaction loses no update, and reports no outage', async () => {
  await using opened = new AsyncDisposableStack()
  const pool = opened.adopt(new pg.Pool({ connectionString: server.url }), (each) => each.end())
  const failures: unknown[] = []
  const backend = postgres({ database: pool, onBackgroundFailure: ({ error }) => failures.push(error) })
  const shop = opened.use(createMandate({ name: 'bank', backend, logger: false }))
  await pool.query('CREATE TABLE account AS SELECT 0 AS balance')
  await shop.lock('warm', () => undefined)
  failures.length = 0

  async function deposit(): Promise<void> {
    const client = await pool.connect()
    await client.query('BEGIN')
    await shop.lock('account', async (lock) => {
      await client.query(shop.guard.sql(lock))
      const { rows } = await client.query<{ balance: number }>('SELECT balance FROM account')
      await client.query('UPDATE account SET balance = $1', [rows[0]!.balance + 1])
    })
    await sleep(20)
    await client.query('COMMIT').finally(() => client.release())
  }
  await Promise.all(Array.from({ length: 8 }, deposit))
  expect((await pool.query('SELECT balance FROM account')).rows).toEqual([{ balance: 8 }])
  expect(failures).toEqual([])
})
