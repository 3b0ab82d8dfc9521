import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { mysql, mysqlSchema } from '../../../src/backends/mysql.ts'
import { createElection } from '../../../src/election/election.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer
beforeAll(async () => void (server = await MysqlServer.start()))
afterAll(() => server.close())

const isMariaDb = process.env['TEST_SERVER'] === undefined
const modes = ['ANSI', 'TRADITIONAL', ...(isMariaDb ? ['ORACLE', 'SIMULTANEOUS_ASSIGNMENT'] : [])]

it.each(modes)('a candidate replaces its expired session with sql_mode=%s', async (mode) => {
  const prefix = mode.toLowerCase()
  const operator = await server.client()
  for (const statement of mysqlSchema(prefix)) await operator.query(statement)
  await operator.query(`INSERT INTO ${prefix}_session VALUES ('a', 'expired', '2000-01-01', 1000000)`)
  await operator.query('SET GLOBAL sql_mode = ?', [mode])
  const backend = mysql({ database: urlOf(server.address), prefix })
  const election = createElection({ name: 'billing', candidate: { id: 'a' }, backend })
  onTestFinished(() => election.close())
  const leadership = await election.campaign({ signal: AbortSignal.timeout(30_000) })
  expect(await election.current()).toMatchObject({ leader: { id: 'a' } })
  await leadership.resign()
  expect(await election.current()).toMatchObject({ type: 'vacant' })
})
