/** A sharded cluster. `src/backends/database/replicated.test.ts` plays routers whose clocks differ. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { MongodbTable } from '../../../src/backends/mongodb/table.ts'
import { MongoServers } from '../mongodb.ts'
import { call, sessionIn, tableEnv } from '../table-rules.ts'
import { candidate } from './candidate.ts'
import { playGuardRules } from './guard-rules.ts'
import { replica } from './guarded.ts'

let server: MongoServers
beforeAll(async () => {
  server = await MongoServers.sharded()
})
afterAll(() => server.close())

it("has an identity, and leaves nothing to the router's clock", async () => {
  const table = new MongodbTable(server.url, 'clock', tableEnv())
  onTestFinished(() => table.close())
  await table.create(undefined, call)
  const late = await sessionIn(table, 'late', { forMs: 1 })
  const expiry = await late.expiry()
  await expect.poll(async () => (await late.view()).nowUs).toBeGreaterThan(expiry)
  expect(await late.renew(expiry)).toMatchObject({
    isRenewed: true,
    identity: expect.any(String),
    clockId: null,
  })
})

it('lets a new process lead without waiting for a lease', async () => {
  const options = { database: server.url, prefix: 'runs', leaseMs: 600_000 }
  for (const id of ['first', 'second'])
    expect(await candidate(id, options).tryLead(() => id)).toMatchObject({ value: id })
})

it('changes the leader when it resigns and campaigns again', async () => {
  const options = { database: server.url, prefix: 'resign', leaseMs: 10_000 }
  const [a, b] = [candidate('a', options), candidate('b', options)]
  const first = await a.campaign()
  const next = b.campaign()
  await expect.poll(() => b.state.type).toBe('waiting')
  await sleep(1500)
  await first.resign()
  expect(
    await Promise.race([
      a.campaign().then(
        () => 'a',
        () => 'closed',
      ),
      next.then(() => 'b'),
    ]),
  ).toBe('b')
})

describe('the guard, with the data on another shard than the elections', () => {
  beforeAll(() => server.addShardFor('sales'))
  playGuardRules((prefix, leaseMs) => replica(server.url, { prefix, leaseMs, ordersIn: 'sales' }))
})
