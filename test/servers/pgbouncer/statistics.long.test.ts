/** Each run of a job has a new token. `pg_stat_statements` has room for 5,000 statements, and then evicts the application's. */
import { Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { postgresGuard, type PostgresGuard } from '../../../src/fencing/index.ts'
import { createJobs } from '../../../src/jobs/index.ts'
import { PgBouncer } from '../pgbouncer.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
let pooler: PgBouncer
beforeAll(async () => {
  server = await PostgresServer.start({
    shared_preload_libraries: 'pg_stat_statements',
    'pg_stat_statements.track': 'all',
  })
  pooler = await PgBouncer.before(server.address, 'transaction')
  await server.run(`CREATE EXTENSION pg_stat_statements; ${postgresGuard().schema}`)
})
afterAll(() => pooler.close().then(() => server.close()))

type Entry = { readonly queryid: string }
type Run = Parameters<PostgresGuard['sql']>[0]

/** Writes with `transaction()`, with `check()`, and with `check()` on a client that is not that of `pg`. */
async function writeInEachWay(guard: PostgresGuard, pool: Pool, run: Run): Promise<void> {
  for (let round = 0; round < 3; round++) await guard.transaction(run, () => undefined)
  const client = await pool.connect()
  for (const each of [client, { query: (text: string) => client.query(text) }]) {
    await client.query('BEGIN')
    await guard.check(each, run)
    await client.query('COMMIT')
  }
  client.release()
}

describe.each(['directly', 'through a pooler'])('connected %s', (how) => {
  it.each([{ elections: 'mandate' }, { table: 'mandate_fence' }])(
    'entries do not grow with the number of runs or jobs with %j',
    async (options) => {
      const database = how === 'directly' ? server.url : pooler.url
      const backend = postgres({ database, leaseMs: 600_000, onBackgroundFailure() {} })
      const jobs = createJobs({
        name: `shop-${how.length}-${Object.keys(options)[0]}`,
        backend,
        logger: false,
      })
      const pool = new Pool({ connectionString: database, max: 1 })
      onTestFinished(() => jobs.close().then(() => pool.end()))
      const guard = postgresGuard({ ...options, pool })
      let runs = 0
      const entriesAfter = async (count: number): Promise<readonly Entry[]> => {
        for (const end = runs + count; runs < end; runs++)
          await jobs.run(`sweep-${runs >> 1}`, Date.now() + runs, (run) => writeInEachWay(guard, pool, run))
        return (await server.run('SELECT queryid, left(query, 80) FROM pg_stat_statements')).rows as Entry[]
      }
      const known = new Set((await entriesAfter(4)).map(({ queryid }) => queryid))
      const added = (await entriesAfter(20)).filter(({ queryid }) => !known.has(queryid))
      // A statement that the backend sends only now and then may appear for the first time.
      expect(added.length, JSON.stringify(added)).toBeLessThan(5)
    },
  )
})
