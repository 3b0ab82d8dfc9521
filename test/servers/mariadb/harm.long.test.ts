/** Changes that other programs make to the tables and their rows. */
import type { Connection as Client } from 'mysql2/promise'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { statementsFor } from '../../../src/backends/mysql/statements.ts'
import { createElection } from '../../../src/election/election.ts'
import { eventually } from '../../integration/loopback.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer
let operator: Client
beforeAll(async () => {
  server = await MysqlServer.start()
  operator = await server.client()
})
afterAll(() => server.close())

it('refills an empty table at its start, and names it if it is emptied later', async () => {
  const reports: string[] = []
  const backend = mysql({
    database: urlOf(server.address),
    prefix: 'emptied',
    onBackgroundFailure: ({ error }) => void reports.push(String(error)),
  })
  const election = createElection({ name: 'billing', backend })
  for (const statement of statementsFor('emptied').schema) await operator.query(statement)
  await operator.query('TRUNCATE emptied_store')
  await (await election.campaign()).resign()
  await operator.query('TRUNCATE emptied_store')
  const ended = new AbortController()
  const campaign = election.campaign({ signal: ended.signal }).catch(() => undefined)
  await eventually('a report', () => reports.some((each) => each.includes('_store is empty')) || undefined)
  ended.abort()
  await campaign
  await election.close()
})

it.each([1, 2, 3])('creates the rest if a first start ended after %d tables', async (count) => {
  const prefix = `half_${count}`
  for (const statement of statementsFor(prefix).schema.slice(0, count)) await operator.query(statement)
  const election = createElection({
    name: 'billing',
    backend: mysql({ database: urlOf(server.address), prefix }),
  })
  expect((await election.campaign()).isValid()).toBe(true)
  await election.close()
})

it('does not shorten a lease by a win that waited while the lease was renewed', async () => {
  const statements = statementsFor('late')
  const { connect } = sourceOf(urlOf(server.address))
  const o = { signal: new AbortController().signal, lost: () => undefined }
  const [taking, renewing] = [await connect(o), await connect(o)]
  for (const statement of statements.schema) await operator.query(statement)
  await renewing.query(statements.join, ['a', 'session', 60_000, 60_000])
  await renewing.query(statements.make, ['billing'])
  const expiresAt = async (): Promise<string> =>
    String((await renewing.query('SELECT expires_at FROM late_session'))[0]?.['expires_at'])

  await operator.beginTransaction()
  await operator.query('SELECT 1 FROM late_election FOR UPDATE')
  await taking.query('SET SESSION innodb_lock_wait_timeout = 60')
  const taken = taking.query(statements.take, ['billing', 0, 'session', 60_000, 'a', '{}', 0])
  // Not `innodb_trx` of `information_schema`, which does not change while it is read more often than every 100 ms.
  await server.process.until('asked for a locked row', async () => {
    const [row] = await renewing.query("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'")
    return Number(row?.['Value']) > 0
  })
  await renewing.query(statements.renew, ['session', 60_000])
  const renewed = await expiresAt()
  await operator.commit()
  expect(await taken).toHaveLength(1)
  expect((await expiresAt()) > renewed).toBe(true)
  await Promise.all([taking.close(), renewing.close()])
})
