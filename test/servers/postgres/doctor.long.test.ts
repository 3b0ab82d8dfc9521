import { afterAll, beforeAll, it } from 'vitest'
import { postgresSchema } from '../../../src/backends/postgres.ts'
import { expectPrintedSqlToHelp } from '../doctor-sql.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.run('REVOKE CREATE ON SCHEMA public FROM PUBLIC')
})
afterAll(() => server.close())

it.each([
  ['the schema is missing', 'a-1', 'ops.mandate', ''],
  ['the schema is closed to the role', 'b', 'user.mandate', 'CREATE SCHEMA "user"'],
  ['the prefix has no schema', 'c', 'plain', ''],
  ['the tables exist', 'd', 'made', postgresSchema('made')],
  [
    'the role has its own search_path',
    'e',
    'own',
    'CREATE SCHEMA "Own"; GRANT USAGE ON SCHEMA "Own" TO e; ALTER ROLE e SET search_path = "Own"',
  ],
])('the SQL that doctor prints runs as it is if %s', async (_, role, prefix, setup) => {
  await server.run(`CREATE ROLE "${role}" LOGIN; ${setup}`)
  const url = `${server.url.replace('mandate@', `${role}@`)}?prefix=${prefix}&lease=2s`
  await expectPrintedSqlToHelp(url, (sql) => server.run(sql))
})
