/** Changes that other programs make to the tables and their rows. */
import type { Connection as Client } from 'mysql2/promise'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { mysql, mysqlSchema } from '../../../src/backends/mysql.ts'
import { createElection } from '../../../src/election/election.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

let server: MysqlServer
let operator: Client
beforeAll(async () => {
  server = await MysqlServer.start()
  operator = await server.client()
})
afterAll(() => server.close())

it.each(['TRUNCATE', 'DROP'])('leads again in the same scope after %s TABLE', async (verb) => {
  const prefix = `made_${verb.toLowerCase()}.mandate`
  const backend = mysql({
    database: urlOf(server.address),
    prefix,
    leaseMs: 2000,
    onBackgroundFailure: () => undefined,
  })
  const election = createElection({ name: 'billing', backend })
  const first = await election.campaign()
  for (const table of ['election', 'session', 'store'])
    await operator.query(`${verb} TABLE ${prefix}_${table}`)
  await first.lost
  const second = await election.campaign()
  expect(second.token).toBeGreaterThan(first.token)
  expect(second.tokenScope).toBe(first.tokenScope)
  await election.close()
})

it.each([1, 2, 3])('creates the rest if a first start ended after %d tables', async (count) => {
  const prefix = `half_${count}`
  for (const statement of mysqlSchema(prefix).slice(0, count)) await operator.query(statement)
  const election = createElection({
    name: 'billing',
    backend: mysql({
      database: urlOf(server.address),
      prefix,
      leaseMs: 2000,
      onBackgroundFailure: () => undefined,
    }),
  })
  expect((await election.campaign()).isValid()).toBe(true)
  await election.close()
})

it('a locked row keeps no other election of its batch from being won', async () => {
  const backend = mysql({
    database: urlOf(server.address),
    prefix: 'batch',
    onBackgroundFailure: () => undefined,
  })
  const elections = ['free', 'locked'].map((name) => createElection({ name, backend }))
  await Promise.all(elections.map((election) => election.lead(() => 'done')))
  await operator.beginTransaction()
  await operator.query("SELECT 1 FROM batch_election WHERE name = 'locked' LOCK IN SHARE MODE")
  const campaigns = elections.map((election) => election.campaign())
  expect((await Promise.race(campaigns)).electionName).toBe('free')
  await operator.commit()
  await Promise.all(campaigns)
  await backend.close()
})
