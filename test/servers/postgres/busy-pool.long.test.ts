import pg from 'pg'
import postgresJs from 'postgres'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { postgres, type PostgresDatabase } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { testBusyPools, type BusyClient } from '../busy-pool.ts'
import { oldest } from '../oldest-client.ts'
import { PgBouncer } from '../pgbouncer.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

function ofPool({ Pool }: typeof pg, wrap = (pool: pg.Pool): PostgresDatabase => pool): BusyClient {
  const pool = new Pool({ connectionString: server.url, max: 3 })
  const fill = async () => {
    const lent = [await pool.connect()]
    while (pool.idleCount > 0 || pool.totalCount < 3) lent.push(await pool.connect())
    return async () => lent.forEach((client) => client.release())
  }
  return { backend: postgres({ database: wrap(pool) }), fill, close: () => pool.end() }
}

function ofPostgresJs(
  create: typeof postgresJs,
  wrap = (sql: postgresJs.Sql): PostgresDatabase => sql,
): BusyClient {
  const sql = create(server.url, { max: 1, onnotice: () => undefined })
  const fill = async () => {
    const reserved = await sql.reserve()
    return async () => reserved.release()
  }
  return {
    backend: postgres({ database: wrap(sql), onBackgroundFailure() {} }),
    fill,
    close: () => sql.end(),
  }
}

/** Like an instance from another copy of the package. */
const foreign = ({ unsafe, listen }: postgresJs.Sql): PostgresDatabase => ({ unsafe, listen })

testBusyPools([
  { client: 'Pool of pg', open: () => ofPool(pg) },
  { client: 'Pool of the oldest pg', open: () => ofPool(oldest('pg')) },
  {
    client: 'wrapper of a Pool',
    open: () => ofPool(pg, (pool) => Object.assign(pool, { connect: pool.connect.bind(pool) })),
  },
  { client: 'instance of Postgres.js', open: () => ofPostgresJs(postgresJs) },
  { client: 'instance of the oldest Postgres.js', open: () => ofPostgresJs(oldest('postgres')) },
  {
    client: 'instance of Postgres.js that cannot be copied',
    waits: true,
    open: () => ofPostgresJs(postgresJs, foreign),
  },
  {
    client: 'Client of pg',
    waits: true,
    async open() {
      const database = new pg.Client(server.url)
      await database.connect()
      const fill = () => database.query('BEGIN').then(() => () => database.query('COMMIT'))
      return { backend: postgres({ database, onBackgroundFailure() {} }), fill, close: () => database.end() }
    },
  },
])

it('says so if it has to share the pool of Postgres.js', async () => {
  const sql = postgresJs(server.url, { onnotice: () => undefined })
  const reports: string[] = []
  const backend = postgres({
    database: foreign(sql),
    onBackgroundFailure: ({ error }) => void reports.push(String(error)),
  })
  await createElection({ name: 'billing', backend }).lead(() => undefined)
  expect(reports).toEqual([expect.stringContaining("whenever the instance's pool is full")])
  await backend.close()
  await sql.end()
})

it('names a full pooler as the cause of a lost lease, which a pool of its own prevents', async () => {
  const [host, port] = server.address.split(':')
  const settings = `default_pool_size = 2
[databases]
own = host=${host} port=${port} user=mandate dbname=postgres`
  const pooler = await PgBouncer.before(server.address, 'transaction', { settings })
  onTestFinished(() => pooler.close())
  const lead = async (name: string, leaseMs: number) => {
    const reports: string[] = []
    const backend = postgres({
      database: `postgres://mandate@${pooler.address}/${name}`,
      leaseMs,
      onBackgroundFailure: ({ error }) => void reports.push(String(error)),
    })
    onTestFinished(() => backend.close())
    return { leadership: await createElection({ name, backend }).campaign(), reports }
  }
  const [sharing, apart] = [await lead('postgres', 4000), await lead('own', 3500)]
  const pool = new pg.Pool({ connectionString: pooler.url })
  const lent = [await pool.connect(), await pool.connect()]
  for (const client of lent) await client.query('BEGIN')
  await sharing.leadership.lost
  expect(sharing.reports).toContainEqual(expect.stringMatching(/no answer within \d+ ms: .+ the pooler/))
  expect(apart.leadership.isValid()).toBe(true)
  for (const client of lent) client.release(true)
  await pool.end()
})
