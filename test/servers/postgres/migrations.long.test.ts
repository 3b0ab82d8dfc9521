/** Pauses a replica in the middle of a migration, with the recipes of docs/guides/migrations.md and the example. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { transformSync } from 'rolldown/utils'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { documentedCode } from '../../conformance/documented-example.ts'
import { startReplicas } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'

const root = resolve(import.meta.dirname, '../../..')
const LEASE = 'leaseMs: 3000'
const PRICES = 'CREATE TABLE prices AS SELECT 5 AS amount'
/** This migration waits for a lock of the test before it ends. */
const CENTS = 'UPDATE prices SET amount = amount * 100; SELECT pg_advisory_xact_lock(1)'

const recipe = (page: string, heading: string) =>
  transformSync('recipe.ts', documentedCode(page, heading)).code

const replicaWith = (migration: string, setUp: string) => `import { createMandate } from 'mandate/app'
  import { postgres } from 'mandate/postgres'
  import pg from 'pg'
  const url = process.env.DATABASE_URL
  const pool = new pg.Pool({ connectionString: url })
  const shop = createMandate({ name: 'shop', backend: postgres({ database: pool, prefix: 'ops.mandate', ${LEASE} }) })
  ${setUp}
  ${migration}
  process.exit(0)`

/** The files of each program, given the statements of its migrations. */
const programs: Record<string, (migrations: readonly string[]) => Record<string, string>> = {
  Drizzle: (migrations) => ({
    'main.js': replicaWith(
      recipe('guides/migrations', '## Drizzle and TypeORM'),
      'process.chdir(import.meta.dirname)',
    ),
    'drizzle/meta/_journal.json': JSON.stringify({
      entries: migrations.map((_, idx) => ({ idx, when: idx + 1, tag: `${idx}` })),
    }),
    ...Object.fromEntries(migrations.map((statement, idx) => [`drizzle/${idx}.sql`, statement])),
  }),
  TypeORM: (migrations) => ({
    'main.js': replicaWith(
      recipe('../examples/migrations/README', '## TypeORM'),
      `import { DataSource } from 'typeorm'
      const migrations = ${JSON.stringify(migrations)}.map((statement, index) => class {
        name = 'Step' + (1700000000000 + index)
        up = (runner) => runner.query(statement)
      })
      const dataSource = await new DataSource({ type: 'postgres', url, migrations }).initialize()`,
    ),
  }),
  'the example': (migrations) => ({
    'main.js': readFileSync(join(root, 'examples/migrations/main.js'), 'utf8')
      .replace(/const migrations = \[[^\]]*\]/, `const migrations = ${JSON.stringify(migrations)}`)
      .replace('database: pool', `database: pool, ${LEASE}`),
  }),
}

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

/** The folder lies inside the repository, so that the program finds Mandate and the ORMs. */
function writeProgram(files: Record<string, string>): string {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/migrations-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return join(folder, 'main.js')
}

const finds = async (rows: string) => (await server.run(`SELECT FROM ${rows}`)).rowCount !== 0

describe.each(Object.entries(programs))('with %s', (_name, filesOf) => {
  it.each(['waits', 'has started'])(
    'a migration is applied once if its replica is paused until the next one %s',
    async (until) => {
      await server.run('DROP SCHEMA IF EXISTS public, drizzle, ops CASCADE; CREATE SCHEMA public')
      const start = (...migrations: string[]) =>
        startReplicas(writeProgram(filesOf(migrations)), 1, { DATABASE_URL: server.url }).all[0]!
      const earlierRelease = start(PRICES)
      expect(await earlierRelease.ended, earlierRelease.output).toBe(0)
      const gate = await server.client()
      onTestFinished(() => gate.end())
      await gate.query('SELECT pg_advisory_lock(1)')

      const first = start(PRICES, CENTS)
      const isMigrating = () =>
        finds("pg_stat_activity WHERE wait_event = 'advisory' AND query LIKE 'UPDATE prices%'")
      await expect.poll(isMigrating, { timeout: 60_000 }).toBe(true)
      first.process.kill('SIGSTOP')
      await gate.query('SELECT pg_advisory_unlock(1)')

      const next = start(PRICES, CENTS)
      // It has removed the expired session but cannot be elected yet, or, without fencing, its UPDATE is blocked.
      const waits = async () =>
        (await finds(
          "ops.mandate_election WHERE name LIKE 'shop.lock.%' AND session NOT IN (SELECT id FROM ops.mandate_session)",
        )) || finds("pg_stat_activity WHERE wait_event = 'transactionid'")
      const mayResume = async () => next.process.exitCode !== null || (until === 'waits' && waits())
      await expect.poll(mayResume, { timeout: 60_000 }).toBe(true)
      first.process.kill('SIGCONT')

      const ends = await Promise.all([first.ended, next.ended])
      expect((await server.run('SELECT amount FROM prices')).rows).toEqual([{ amount: 500 }])
      expect(ends, first.output + next.output).toEqual([1, 0])
      expect(first.output).toMatch(/LEADERSHIP_LOST|LOCK_INTERRUPTED/)
    },
  )
})
