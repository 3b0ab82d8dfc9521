/** The guard prepares queries on the server's connections, which a pooler in transaction mode shares among its clients. */
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { fenceOf, postgresGuard } from '../../../src/fencing/index.ts'
import { PgBouncer } from '../pgbouncer.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
let pooler: PgBouncer
beforeAll(async () => {
  server = await PostgresServer.start()
  pooler = await PgBouncer.before(server.address, 'transaction')
  await server.run(`${postgresGuard().schema}; CREATE TABLE invoices (author text)`)
})
afterAll(async () => {
  await pooler.close()
  await server.close()
})

const WRITE = "INSERT INTO invoices VALUES ('leader')"

it.each([{ elections: 'mandate' }, { table: 'mandate_fence' }])(
  'the guard with %j accepts only the leader, whichever connection a transaction gets',
  async (options) => {
    await server.run('TRUNCATE invoices')
    const backend = postgres({ database: server.url, leaseMs: 600_000 })
    const pool = new Pool({ connectionString: pooler.url, max: 6 })
    onTestFinished(async () => void (await Promise.all([backend.close(), pool.end()])))
    const election = createElection({ name: 'billing', backend })
    const guard = postgresGuard({ ...options, pool })
    const first = await election.campaign()
    const statement = guard.sql(fenceOf(first))
    const inOneRequest = async (): Promise<void> => {
      const client = await pool.connect()
      await client.query(`BEGIN; ${statement}; ${WRITE}; COMMIT`).finally(() => client.release(true))
    }
    const writes = () =>
      Array.from({ length: 6 }, () => [
        guard.transaction(first, (client) => client.query(WRITE)),
        inOneRequest(),
      ]).flat()

    await Promise.all(writes())
    await Promise.all([...writes(), pool.query('DISCARD ALL'), ...writes()])
    await expect(pool.query(statement)).rejects.toMatchObject({ code: '25P01' })

    await first.resign()
    await guard.transaction(await election.campaign(), () => undefined)
    for (const late of await Promise.allSettled(writes()))
      expect(late).toMatchObject({ reason: { code: expect.stringMatching(/^(LEADERSHIP_LOST|MD001)$/) } })
    expect((await server.run('SELECT FROM invoices')).rows).toHaveLength(36)
  },
)

it.each([{ elections: 'mandate' }, { table: 'mandate_fence' }])(
  'the short path with %j sends BEGIN alone, and causes no error where its queries are missing',
  async (options) => {
    const backend = postgres({ database: server.url, leaseMs: 600_000 })
    const pool = new Pool({ connectionString: pooler.url, max: 1 })
    onTestFinished(async () => void (await Promise.all([backend.close(), pool.end()])))
    const leadership = await createElection({ name: 'reports', backend }).campaign()
    const guard = postgresGuard({ ...options, pool })
    const client = await pool.connect()
    client.release()
    const errors: unknown[] = []
    client.connection.on('errorMessage', (error) => errors.push(error))
    const query = vi.spyOn(client, 'query')
    const write = () => guard.transaction(leadership, () => client.query(WRITE))

    for (let reset = 0; reset < 3; reset++) {
      for (let round = 0; round < 4; round++) await write()
      query.mockClear()
      await write()
      expect(query.mock.calls.map(([text]) => text.length < 1200)).toEqual([true, true, true, true])
      expect(query.mock.calls[0]?.[0]).toBe('BEGIN')
      await client.query('DISCARD ALL')
    }
    expect(errors).toEqual([])
  },
)
