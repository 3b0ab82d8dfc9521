/** The clients of applications: a pool, a client, or the function of the package `postgres`. */
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { inspect } from 'node:util'
import { Client, Pool } from 'pg'
import postgresJs from 'postgres'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { postgres, postgresSchema } from '../../../src/backends/postgres.ts'
import type { PostgresOptions } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { fenceOf } from '../../../src/fencing/guard.ts'
import { postgresGuard } from '../../../src/fencing/postgres-guard.ts'
import { eventually } from '../../integration/loopback.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

const candidate = (options: PostgresOptions) =>
  createElection({
    name: 'billing',
    backend: postgres({ leaseMs: 10_000, onBackgroundFailure: () => undefined, ...options }),
  })

/** The second candidate leads as soon as the first one resigns, because its notification arrives. */
async function handsOver(options: PostgresOptions): Promise<void> {
  const [first, second] = [candidate(options), candidate({ ...options, database: server.url })]
  const leadership = await first.campaign()
  const next = second.campaign()
  await leadership.resign()
  const resignedAt = performance.now()
  expect((await next).token).toBeGreaterThan(leadership.token)
  // A lease has 10 s.
  expect(performance.now() - resignedAt).toBeLessThan(5000)
  await Promise.all([first.close(), second.close()])
}

describe('postgres()', () => {
  it('observes again when a wrong setting of its role is mended', async () => {
    const operator = await server.client()
    await operator.query('CREATE ROLE misled LOGIN SUPERUSER; ALTER ROLE misled SET search_path = elsewhere')
    const leader = candidate({ database: server.url, prefix: 'misled' })
    await leader.campaign()
    const database = server.url.replace(/\/\/[^@]*@/, '//misled@')
    const observer = candidate({ database, prefix: 'misled', leaseMs: 1000 })
    const states = observer.observe()[Symbol.asyncIterator]()
    const until = async (text: string): Promise<void> => {
      for (;;) if (inspect((await states.next()).value).includes(text)) return
    }
    await until('vacant')
    await operator.query('ALTER ROLE misled RESET search_path')
    expect((await states.next()).value).toMatchObject({ type: 'led' })
    await Promise.all([observer.close(), leader.close()])
  }, 25_000)

  it('takes the settings and hooks of a pool, and none of its connections', async () => {
    await server.run('CREATE SCHEMA chosen; CREATE SCHEMA leftover')
    const pool = new Pool({ connectionString: server.url, max: 1 })
    pool.on('connect', (client) => void client.query('SET search_path = chosen'))
    await pool.query('SET search_path = leftover')
    const election = candidate({ database: pool, prefix: 'by_pool' })
    await election.campaign()
    expect((await pool.query('TABLE chosen.by_pool_session')).rowCount).toBe(1)
    await pool.end()
    await election.close()
  })

  it('borrows from a pool that chooses its connections itself, and rolls back what was left open', async () => {
    const pool = new Pool({ connectionString: server.url })
    await pool.query('BEGIN')
    await handsOver({ database: { totalCount: 0, connect: () => pool.connect() }, prefix: 'by_wrapper' })
    await pool.end()
  })

  it('leaves a connection that can only read, and leads when new ones can write', async () => {
    await server.run('CREATE ROLE reader LOGIN SUPERUSER')
    await server.run(postgresSchema('spell'))
    await server.run('ALTER ROLE reader SET default_transaction_read_only = on')
    const election = candidate({ database: server.url.replace('mandate@', 'reader@'), prefix: 'spell' })
    // An observer keeps the connection in use.
    const states = election.observe()[Symbol.asyncIterator]()
    await states.next()
    await expect(election.campaign()).rejects.toThrow('this server is read-only')
    await server.run('ALTER ROLE reader RESET default_transaction_read_only')
    expect(await election.lead(() => 'led')).toBe('led')
    await election.close()
  })

  it('leaves no connection behind at a locked table', async () => {
    const election = candidate({ database: server.url, prefix: 'blocked', leaseMs: 2000 })
    const leadership = await election.campaign()
    const [locker, watcher] = [await server.client(), await server.client()]
    await locker.query('BEGIN; LOCK TABLE blocked_session')
    await leadership.lost
    await election.close()
    await eventually('no connection that waits', async () =>
      (await watcher.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount === 0 ? true : undefined,
    )
    await locker.query('ROLLBACK')
  })

  it('refuses a URL without the password that the server wants, and leaves no socket', async () => {
    const asksForScram = Buffer.from('R\0\0\0\x17\0\0\0\x0ASCRAM-SHA-256\0\0')
    const goesOn = Buffer.from('R\0\0\0\x0B\0\0\0\x0Br=x')
    const strict = createServer((socket) => {
      const answers = [asksForScram, goesOn]
      socket.on('data', () => void socket.write(answers.shift() ?? '')).on('error', () => undefined)
    })
    await once(strict.listen(0, '127.0.0.1'), 'listening')
    const election = candidate({
      database: `postgres://app@127.0.0.1:${(strict.address() as AddressInfo).port}/shop`,
    })
    await expect(election.lead(() => 'led')).rejects.toThrow('PostgreSQL requires a password')
    // It waits for all connections.
    await once(strict.close(), 'close')
    await election.close()
  })

  it('accepts a connected client, and leaves it open', async () => {
    const client = new Client({ connectionString: server.url })
    await client.connect()
    await handsOver({ database: client, prefix: 'by_client' })
    expect((await client.query('SELECT 1 AS one')).rows).toEqual([{ one: 1 }])
    await client.end()
  })

  it.each([
    ['pg', Client],
    ['pg 8.11', (createRequire(import.meta.url)('pg-oldest') as { Client: typeof Client }).Client],
  ])('counts no renewal in a transaction of a client of %s, and leads again after it', async (_, Shared) => {
    const client = new Shared({ connectionString: server.url })
    await client.connect()
    const election = candidate({ database: client, prefix: 'shared', leaseMs: 2000 })
    const leadership = await election.campaign()
    await client.query('BEGIN')
    await leadership.lost
    await client.query('ROLLBACK')
    expect((await election.campaign()).token).toBeGreaterThan(leadership.token)
    await election.close()
    await client.end()
  })

  it('accepts the function of the package postgres', async () => {
    const sql = postgresJs(server.url, { max: 3, onnotice: () => undefined })
    await handsOver({ database: sql, prefix: 'by_function' })
    await sql.end()
  })

  it.each(['camel', 'pascal', 'kebab'] as const)(
    'reads its columns through the transform %s',
    async (name) => {
      const sql = postgresJs(server.url, { onnotice: () => undefined, transform: postgresJs[name] })
      const election = candidate({ database: sql, prefix: `by_${name}` })
      const { token } = await election.campaign()
      expect(await election.current()).toMatchObject({ type: 'led', leader: { token } })
      await election.close()
      await sql.end()
    },
  )

  it('reads its columns through a pool that parses nothing', async () => {
    const database = new Pool({ connectionString: server.url, types: { getTypeParser: () => String } })
    const election = candidate({ database, prefix: 'raw' })
    const { token } = await election.campaign()
    expect(await election.current()).toMatchObject({ type: 'led', leader: { token } })
    await election.close()
    await database.end()
  })

  it('shows the schema to a role that may not create tables, and works once they exist', async () => {
    await server.run('CREATE ROLE app LOGIN')
    await server.run('REVOKE CREATE ON SCHEMA public FROM PUBLIC')
    const database = server.url.replace('mandate@', 'app@')
    const election = candidate({ database, prefix: 'ready' })
    const refused = election.campaign()
    await expect(refused).rejects.toMatchObject({ code: 'FORBIDDEN' })
    await expect(refused).rejects.toThrow(/CREATE TABLE IF NOT EXISTS "public"\.ready_election/)
    await server.run(postgresSchema('ready'))
    await server.run(
      'GRANT SELECT, INSERT, UPDATE, DELETE ON ready_store, ready_session, ready_election TO app',
    )
    const leadership = await election.campaign()
    expect(leadership.isValid()).toBe(true)
    await election.close()
  })

  it('creates a schema that is named like a keyword, and elects and guards in it', async () => {
    const election = candidate({ database: server.url, prefix: 'user.m' })
    const fence = fenceOf(await election.campaign())
    const guards = [postgresGuard({ elections: 'user.m' }), postgresGuard({ table: 'user.fence' })]
    const client = new Client(server.url)
    await client.connect()
    try {
      await client.query(`BEGIN; ${guards[1]?.schema}`)
      for (const guard of guards) await expect(guard.check(client, fence)).resolves.toBeUndefined()
    } finally {
      await client.end()
    }
    await election.close()
  })

  it.each(['election', 'session'])(
    'refuses an observer from which row-level security hides each %s',
    async (table) => {
      const name = `blind_${table}`
      await server.run(`CREATE SCHEMA ${name}; ${postgresSchema(`${name}.m`)}
      CREATE ROLE ${name} LOGIN; GRANT USAGE ON SCHEMA ${name} TO ${name};
      GRANT ALL ON ALL TABLES IN SCHEMA ${name} TO ${name};
      ALTER TABLE ${name}.m_${table} ENABLE ROW LEVEL SECURITY`)
      const options = { database: server.url.replace('mandate@', `${name}@`), prefix: `${name}.m` }
      await expect(candidate(options).current()).rejects.toThrow(/row-level security.+turn it off/)
      await server.run(
        `CREATE POLICY every_row ON ${name}.m_${table} TO ${table === 'session' ? name : 'PUBLIC'} USING (true)`,
      )
      expect((await candidate(options).campaign()).isValid()).toBe(true)
    },
  )

  it('needs no right to the catalog of policies', async ({ onTestFinished }) => {
    await server.run(`CREATE ROLE hardened LOGIN; CREATE SCHEMA hardened AUTHORIZATION hardened;
      REVOKE SELECT ON pg_policy FROM PUBLIC`)
    onTestFinished(async () => void (await server.run('GRANT SELECT ON pg_policy TO PUBLIC')))
    const election = candidate({
      database: server.url.replace('mandate@', 'hardened@'),
      prefix: 'hardened.m',
    })
    expect((await election.campaign()).isValid()).toBe(true)
  })

  it('fills empty tables without the right to create any, and names row-level security', async () => {
    await server.run(`CREATE SCHEMA dumped; ${postgresSchema('dumped.m')} DELETE FROM dumped.m_store;
      CREATE ROLE restored LOGIN; GRANT USAGE ON SCHEMA dumped TO restored;
      GRANT ALL ON ALL TABLES IN SCHEMA dumped TO restored`)
    const options = {
      database: server.url.replace('mandate@', 'restored@'),
      prefix: 'dumped.m',
      leaseMs: 2000,
    }
    const election = candidate(options)
    expect((await election.campaign()).isValid()).toBe(true)
    await election.close()
    await server.run('ALTER TABLE dumped.m_store ENABLE ROW LEVEL SECURITY')
    await expect(candidate(options).campaign()).rejects.toThrow(/row-level security.+turn it off/)
  })
})

it('creates its tables beside other candidates under a strict isolation level', async () => {
  const options = '-c default_transaction_isolation=serializable'
  const database = new Pool({ connectionString: server.url, options })
  const lead = async (): Promise<bigint> => {
    const election = candidate({ database, prefix: 'strict' })
    const { token } = await election.campaign()
    await election.close()
    return token
  }
  expect(new Set(await Promise.all([lead(), lead(), lead()])).size).toBe(3)
  await database.end()
})
