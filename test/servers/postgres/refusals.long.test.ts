/** Setups in which the tables would be open to a REST API, or exist twice. */
import { Client } from 'pg'
import postgresJs from 'postgres'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { postgres, postgresSchema } from '../../../src/backends/postgres.ts'
import { postgresFacts } from '../../../src/backends/postgres/facts.ts'
import type { Backend } from '../../../src/contract/backend.ts'
import { createElection } from '../../../src/election/election.ts'
import { expectPrintedSqlToHelp } from '../doctor-sql.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.run(`CREATE ROLE anon; CREATE ROLE authenticated;
    CREATE ROLE owner LOGIN IN ROLE anon, authenticated; GRANT CREATE ON SCHEMA public TO owner;
    ALTER DEFAULT PRIVILEGES FOR ROLE owner GRANT ALL ON TABLES TO anon, authenticated;
    CREATE ROLE worker LOGIN IN ROLE owner; CREATE SCHEMA worker AUTHORIZATION worker;
    CREATE ROLE member LOGIN IN ROLE authenticated`)
})
afterAll(() => server.close())

const urlOf = (role: string): string => server.url.replace('mandate@', `${role}@`)
const tablesOf = (prefix: string): string => `${prefix}_store, ${prefix}_session, ${prefix}_election`

function backendOf(role: string, prefix: string): Backend {
  const backend = postgres({ database: urlOf(role), prefix, leaseMs: 2000, onBackgroundFailure() {} })
  onTestFinished(() => backend.close())
  return backend
}

const leadOnce = (backend: Backend) => createElection({ name: 'billing', backend }).lead(() => 'led')

describe('the roles of a REST layer', () => {
  const createOpen = (prefix: string, grantee = 'anon, authenticated') =>
    server.run(`SET ROLE owner; ${postgresSchema(prefix)} GRANT ALL ON ${tablesOf(prefix)} TO ${grantee}`)

  async function openTables(prefix: string): Promise<number | null> {
    const { rowCount } = await server.run(`SELECT FROM pg_tables WHERE tablename LIKE '${prefix}%'
      AND (has_table_privilege('anon', tablename, 'SELECT, INSERT, UPDATE, DELETE, TRUNCATE')
      OR has_table_privilege('authenticated', tablename, 'SELECT, INSERT, UPDATE, DELETE, TRUNCATE'))`)
    return rowCount
  }

  it('get nothing on tables that a candidate creates, also after a drop', async () => {
    const backend = backendOf('owner', 'created')
    await leadOnce(backend)
    expect(await openTables('created')).toBe(0)
    await server.run(`DROP TABLE ${tablesOf('created')}`)
    await leadOnce(backend)
    expect(await openTables('created')).toBe(0)
  })

  it('get nothing on the tables of a migration', async () => {
    await server.run(`SET ROLE owner; ${postgresSchema('migrated')}`)
    expect(await openTables('migrated')).toBe(0)
  })

  it('lose existing tables when their owner campaigns, but not when it only reads', async () => {
    await createOpen('existing')
    await backendOf('owner', 'existing').listElections!()
    expect(await openTables('existing')).toBe(3)
    await Promise.all([1, 2, 3].map(() => leadOnce(backendOf('owner', 'existing'))))
    expect(await openTables('existing')).toBe(0)
  })

  it.each([
    ['depends on them', 'member', 'shared', 'authenticated'],
    ['would have to revoke from PUBLIC', 'owner', 'everybody', 'PUBLIC'],
  ])('stop a role that %s, until the printed SQL has run', async (_, role, prefix, grantee) => {
    await createOpen(prefix, grantee)
    const backend = backendOf(role, prefix)
    await expect(leadOnce(backend)).rejects.toMatchObject({ code: 'FORBIDDEN' })
    await expect(backend.listElections!()).resolves.toBeDefined()
    await expectPrintedSqlToHelp(`${urlOf(role)}?prefix=${prefix}&lease=2s`, (sql) => server.run(sql))
    expect(await openTables(prefix)).toBe(0)

    // A process that has started is never refused later.
    await leadOnce(backend)
    await server.run(`GRANT ALL ON ${tablesOf(prefix)} TO ${grantee}`)
    await expect(leadOnce(backend)).resolves.toBe('led')
  })

  it.each([
    ['one of them', 'policy_anon', 'FOR SELECT TO anon USING (true)'],
    ['everybody', 'policy_public', 'FOR INSERT WITH CHECK (true)'],
  ])('are not kept out by row-level security whose policy admits %s', async (_, prefix, policy) => {
    await createOpen(prefix, 'anon, member')
    for (const table of tablesOf(prefix).split(', '))
      await server.run(
        `ALTER TABLE ${table} ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON ${table} TO member USING (true)`,
      )
    await server.run(`CREATE POLICY open ON ${prefix}_election ${policy}`)
    await expect(leadOnce(backendOf('member', prefix))).rejects.toThrow(
      `ON public.${prefix}_election FROM anon`,
    )
  })
})

it('refuses a shared Client that pipelines', () => {
  const database = Object.assign(new Client(server.url), { pipeline: true })
  expect(() => postgres({ database })).toThrow('without `pipeline: true`')
})

describe('a search_path that changes', () => {
  function sharedSession(prefix: string) {
    const sql = postgresJs(server.url, { max: 1, onnotice() {} })
    // Mandate cannot copy this object, and so uses the application's session.
    const database = { unsafe: sql.unsafe, listen: sql.listen }
    const backend = postgres({ database, prefix, leaseMs: 2000, onBackgroundFailure() {} })
    onTestFinished(() => backend.close().then(() => sql.end()))
    return { backend, move: () => sql.unsafe('SET search_path TO worker') }
  }

  const schemasWith = async (prefix: string): Promise<readonly unknown[]> =>
    (await server.run(`SELECT schemaname FROM pg_tables WHERE tablename = '${prefix}_election'`)).rows

  it('moves no backend that has found its tables, also after it has reconnected or they were dropped', async () => {
    const { backend, move } = sharedSession('stays')
    const election = createElection({ name: 'billing', backend })
    const { token } = await election.campaign()
    await move()
    expect(await election.current()).toMatchObject({ leader: { token } })
    await election.close()
    await leadOnce(backend)
    await server.run(`DROP TABLE ${tablesOf('stays')}`)
    await leadOnce(backend)
    expect(await schemasWith('stays')).toEqual([{ schemaname: 'public' }])
  })

  it('gives a new backend no set of its own', async () => {
    await server.run(postgresSchema('late'))
    const { backend, move } = sharedSession('late')
    await move()
    await expect(leadOnce(backend)).rejects.toThrow("in public, pass prefix: 'public.late'")
  })

  it('leaves no second set behind tables that were moved', async () => {
    const { backend } = sharedSession('moved')
    await leadOnce(backend)
    for (const table of tablesOf('moved').split(', '))
      await server.run(`ALTER TABLE ${table} SET SCHEMA worker`)
    await expect(leadOnce(backend)).rejects.toThrow("in worker, pass prefix: 'worker.moved'")
  })
})

describe('tables that only the search_path separates', () => {
  it('are not created, unless the prefix names the schema', async () => {
    await leadOnce(backendOf('worker', 'twice'))
    await expect(leadOnce(backendOf('owner', 'twice'))).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
      message: expect.stringMatching(/prefix: 'worker\.twice'.*prefix: 'public\.twice'/),
    })
    await expect(leadOnce(backendOf('owner', 'public.twice'))).resolves.toBe('led')
  })

  it.each(['pr-123', "o'brien 1.2"])('get advice that works for the schema %s', async (role) => {
    await server.run(
      `CREATE ROLE "${role}" LOGIN; CREATE SCHEMA AUTHORIZATION "${role}"; ${postgresSchema('worker.advised')}`,
    )
    const refusal = await leadOnce(backendOf(encodeURIComponent(role), 'advised')).catch(String)
    const [, prefix = ''] = /then pass prefix: '(.*)'$/.exec(String(refusal)) ?? []
    await leadOnce(backendOf(encodeURIComponent(role), prefix.replaceAll("\\'", "'")))
    await server.run(`DROP TABLE "${role}".advised_store`)
  })

  it('are not created by two roles that start at the same moment', async () => {
    const gate = await server.client()
    await gate.query('SELECT pg_advisory_lock(7218)')
    const waiting = async () => (await server.run('SELECT FROM pg_locks WHERE NOT granted')).rowCount
    const starts = []
    for (const role of ['owner', 'worker']) {
      starts.push(leadOnce(backendOf(role, 'race')))
      await expect.poll(waiting, { timeout: 30_000 }).toBe(starts.length)
    }
    await gate.end()
    expect(await Promise.all(starts)).toEqual(['led', 'led'])
    expect((await server.run("SELECT FROM pg_tables WHERE tablename = 'race_store'")).rowCount).toBe(1)
  })

  it('go on working if they exist, and doctor names them', async () => {
    await server.run(`SET ROLE worker; ${postgresSchema('public.old')} ${postgresSchema('worker.old')}`)
    await expect(leadOnce(backendOf('worker', 'old'))).resolves.toBe('led')
    expect((await postgresFacts(urlOf('worker'), 'old')).problems).toMatchObject([
      { found: expect.stringContaining('worker, public'), fix: expect.stringContaining('prefix worker.old') },
    ])
    expect((await postgresFacts(urlOf('worker'), 'worker.old')).problems).toEqual([])
  })

  it('are not looked for by doctor under an invalid prefix, which would run as SQL', async () => {
    await postgresFacts(urlOf('worker'), "x'; CREATE TABLE injected (); --")
    expect((await server.run("SELECT FROM pg_tables WHERE tablename = 'injected'")).rowCount).toBe(0)
  })
})
