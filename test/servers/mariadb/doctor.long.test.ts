import { afterAll, beforeAll, it } from 'vitest'
import { expectPrintedSqlToHelp } from '../doctor-sql.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer

beforeAll(async () => {
  server = await MysqlServer.start()
})
afterAll(() => server.close())

it.each([
  ['may not use the database', 'a-1', 'closed', []],
  ['may only read', 'b', 'plain', ['GRANT SELECT ON app.* TO b']],
  ['may not create the database of the prefix', 'c', 'ops.mandate', ['GRANT ALL ON app.* TO c']],
])('the SQL that doctor prints runs as it is if the user %s', async (_, user, prefix, grants) => {
  const admin = await server.client()
  const run = async (statements: readonly string[]): Promise<void> => {
    for (const statement of statements) await admin.query(statement)
  }
  await run([`CREATE USER '${user}'`, ...grants])
  const url = `${urlOf(server.address).replace('mandate@', `${user}@`)}?prefix=${prefix}&lease=2s`
  await expectPrintedSqlToHelp(url, (sql) => run(sql.split(';\n').slice(0, -1)))
})
