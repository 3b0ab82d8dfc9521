/** A replica set of three members. */
import { setTimeout as sleep } from 'node:timers/promises'
import { MongoClient } from 'mongodb'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { FenceSource } from '../../../src/fencing/database/fence-source.ts'
import { fenceOf } from '../../../src/fencing/index.ts'
import { MongoServers, urlOf } from '../mongodb.ts'
import { candidate } from './candidate.ts'
import { PATIENTLY, replica, type Replica } from './guarded.ts'

vi.setConfig({ testTimeout: 120_000 })
const patiently = { timeout: 60_000 }

let servers: MongoServers
beforeAll(async () => {
  servers = await MongoServers.replicaSet(3)
}, 120_000)
afterAll(() => servers.close())

async function secondaries(): Promise<MongoServers['members']> {
  const primary = await servers.leader()
  return servers.members.filter((member) => member !== primary)
}

it('asks for a majority in every write and read, even if the client has w=1', async () => {
  const client = await new MongoClient(`${servers.url}?w=1`, { monitorCommands: true }).connect()
  onTestFinished(() => client.close())
  const concerns = new Set<unknown>()
  client.on('commandStarted', ({ commandName, command }) => {
    if (['update', 'findAndModify', 'delete'].includes(commandName)) concerns.add(command['writeConcern']?.w)
    if (commandName === 'aggregate') concerns.add(command['readConcern']?.level)
  })
  await (await candidate('writer', { database: client, prefix: 'concern' }).campaign()).resign()
  expect([...concerns]).toEqual(['majority'])
})

it('elects nobody by a write that only the primary has, even if the URL asks for w=1', async () => {
  const options = {
    database: `${servers.url}?w=1&readPreference=secondary`,
    prefix: 'minority',
    leaseMs: 600_000,
  }
  await (await candidate('first', options).campaign()).resign()
  const others = await secondaries()
  // A locked member still answers heartbeats, so the primary stays in office.
  await Promise.all(others.map((member) => member.run({ fsync: 1, lock: true })))
  const campaign = candidate('second', options).campaign()
  const early = await Promise.race([campaign.catch((error: unknown) => error), sleep(1500, 'waiting')])
  await Promise.all(others.map((member) => member.run({ fsyncUnlock: 1 })))
  expect(early).toBe('waiting')
  expect((await campaign).token).toBeGreaterThan(0n)
})

it('reports a secondary as read-only', async () => {
  const [secondary] = await secondaries()
  const attempt = candidate('a', { database: urlOf(secondary!.address) }).tryLead(() => undefined)
  await expect(attempt).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE', kind: 'read-only' })
})

it('fences through a step-down, which refuses no valid holder and loses no sale', async () => {
  const options = { prefix: 'fenced', leaseMs: 120_000 }
  await using a = await replica(servers.url, options)
  await using b = await replica(servers.url, options)
  const stepDown = async () =>
    (await servers.leader()).run({ replSetStepDown: 5, secondaryCatchUpPeriodSecs: 4 })
  const sell = ({ client, shop, orders }: Replica, holder: FenceSource) =>
    client.withSession((session) =>
      session.withTransaction(async () => {
        await shop.guard.check(session, holder)
        await orders.insertOne({ buyer: await orders.countDocuments({}, { session }) }, { session })
      }),
    )

  const lock = await a.shop.acquireLock('seat', PATIENTLY)
  const fence = { ...fenceOf(lock) }
  const interrupted = await a.open(lock, 'interrupted')
  let hasSteppedDown = false
  const steppingDown = stepDown().finally(() => (hasSteppedDown = true))
  let sales = 0
  for (let isLast = false; !isLast; sales++) {
    isLast = hasSteppedDown
    await sell(a, lock)
  }
  await steppingDown
  await lock.release()

  await b.shop.lock('seat', (next) => sell(b, next), PATIENTLY)
  await expect(interrupted.commitTransaction()).rejects.toMatchObject({ codeName: 'NoSuchTransaction' })
  await expect(sell(a, fence)).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
  expect(await b.buyers()).toEqual(Array.from({ length: sales + 1 }, (_, index) => index))
})

it('has one leader at a time and increasing tokens while the primary is killed', async () => {
  const client = await new MongoClient(servers.url).connect()
  onTestFinished(() => client.close())
  const steady = await candidate('steady', {
    database: servers.url,
    prefix: 'steady',
    leaseMs: 600_000,
  }).campaign()
  const tokens: bigint[] = []
  const leaders = new Set<string>()
  const working = new Set<AbortSignal>()
  const stop = new AbortController()
  let overlaps = 0
  const loops = Object.entries({ url: servers.url, client }).map(async ([id, database]) => {
    const election = candidate(id, { database, leaseMs: 6000 })
    const work = async ({ token, signal }: { token: bigint; signal: AbortSignal }): Promise<void> => {
      overlaps += [...working].filter(({ aborted }) => !aborted).length
      tokens.push(token)
      leaders.add(id)
      working.add(signal)
      await sleep(200)
      working.delete(signal)
    }
    while (!stop.signal.aborted) await election.lead(work, { signal: stop.signal })
  })
  await expect.poll(() => leaders.size, patiently).toBe(2)
  await (await servers.leader()).kill()
  await servers.leader()
  leaders.clear()
  await expect.poll(() => leaders.size, patiently).toBe(2)
  stop.abort()
  await Promise.all(loops)
  expect(overlaps).toBe(0)
  expect(tokens).toEqual([...new Set(tokens)].toSorted((a, b) => Number(a - b)))
  await steady.proclaim({ after: 'failover' })
  expect(steady.signal.aborted).toBe(false)
})
