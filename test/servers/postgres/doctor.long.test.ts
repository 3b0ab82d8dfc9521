import { afterAll, beforeAll, expect, it } from 'vitest'
import { postgres, postgresSchema } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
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

/** Leads once as this user. Resolves with the message of the error if that fails. */
async function refusalOf(user: string, prefix: string, query = ''): Promise<string | undefined> {
  const backend = postgres({ database: server.url.replace('mandate@', `${user}@`) + query, prefix })
  try {
    await createElection({ name: 'billing', backend }).campaign()
    return undefined
  } catch (error) {
    return (error as Error).message
  } finally {
    await backend.close()
  }
}

/** Creates a role that may create a schema, and three users that a secret manager would issue in turn. */
async function issueUsers(role: string): Promise<void> {
  await server.run(`CREATE ROLE ${role}; CREATE SCHEMA ${role} AUTHORIZATION ${role}`)
  for (const count of [1, 2, 3]) await server.run(`CREATE ROLE ${role}_${count} LOGIN IN ROLE ${role}`)
}

it('the printed grants outlast a rotation of the user if they go to the common role, as they advise', async () => {
  await issueUsers('shop')
  expect(await refusalOf('shop_1', 'shop.mandate')).toBeUndefined()
  const refusal = (await refusalOf('shop_2', 'shop.mandate')) ?? ''
  expect(refusal).toContain('grant to a role that all those users belong to')
  await server.run(refusal.slice(refusal.indexOf('\n')).replaceAll('TO shop_2', 'TO shop'))
  expect(await refusalOf('shop_3', 'shop.mandate')).toBeUndefined()
})

it('users that act as their common role need no grants, and can be dropped', async () => {
  await issueUsers('app')
  for (const user of ['app_1', 'app_2']) {
    expect(await refusalOf(user, 'app.mandate', '?options=-c%20role%3Dapp')).toBeUndefined()
    await server.run(`DROP ROLE ${user}`)
  }
})
