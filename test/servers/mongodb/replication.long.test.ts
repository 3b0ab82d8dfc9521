import { MongoClient } from 'mongodb'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createElection } from '../../../src/election/election.ts'
import { mongo } from '../../conformance/any-store.ts'
import { MongoServers, urlOf } from '../mongodb.ts'

let servers: MongoServers
beforeAll(async () => {
  servers = await MongoServers.start(2)
})
afterAll(() => servers.close())

it('a write on only one of two members elects no leader', async () => {
  const client = new MongoClient(urlOf(servers.address))
  const records = client.db('shop').collection<{ _id: string; text: string }>('elections')
  const backend = mongo(client.db('shop'), { leaseMs: 1000, onBackgroundFailure: () => undefined })
  const election = createElection({ name: 'billing', backend })
  const [, secondary] = servers.members
  secondary?.stop()
  let token: bigint | undefined
  const campaign = election.campaign().then((leadership) => (token = leadership.token))
  await servers.first.process.until('written', async () => (await records.findOne()) !== null)
  await new Promise((resolve) => setTimeout(resolve, 3000))
  expect(token).toBeUndefined()
  secondary?.cont()
  expect(await campaign).toBeGreaterThan(0n)
  await election.close()
  await client.close()
})
