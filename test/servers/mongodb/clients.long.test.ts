import { MongoClient, type MongoClientOptions } from 'mongodb'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { mongodb } from '../../../src/backends/mongodb.ts'
import { mongodbFacts } from '../../../src/backends/mongodb/facts.ts'
import { MongodbTable } from '../../../src/backends/mongodb/table.ts'
import { manualClock } from '../../../src/testing/manual-clock.ts'
import { playProfile, runYearlyJob } from '../hosted-profile.ts'
import { MongoServers } from '../mongodb.ts'
import { call, sessionIn, tableEnv } from '../table-rules.ts'
import { candidate } from './candidate.ts'

const patiently = { timeout: 30_000 }

let server: MongoServers
beforeAll(async () => {
  server = await MongoServers.replicaSet(1)
})
afterAll(() => server.close())

function newClient(options: MongoClientOptions = {}): MongoClient {
  const client = new MongoClient(server.url, options)
  onTestFinished(() => client.close())
  return client
}

async function tableOn(prefix: string): Promise<MongodbTable> {
  const table = new MongodbTable(server.url, prefix, tableEnv())
  onTestFinished(() => table.close())
  await table.create(undefined, call)
  return table
}

it('holds the same election through a URL, a function, a client and a Db, whatever their settings', async () => {
  const unusual = newClient({
    useBigInt64: true,
    readPreference: 'nearest',
    writeConcern: { w: 0 },
    maxPoolSize: 1,
  })
  const strict = newClient({ promoteValues: false, serverApi: { version: '1', strict: true } })
  const observer = candidate('observer', { database: server.url })
  for (const database of [() => server.url, unusual, strict.db()]) {
    // In a pipeline, this id would be the name of a field.
    const election = candidate('$token', { database })
    const { token } = await election.campaign()
    await expect.poll(() => observer.current(), patiently).toMatchObject({ leader: { id: '$token', token } })
    await election.close()
  }
  expect(await unusual.db().command({ ping: 1 })).toMatchObject({ ok: 1 })
})

it('wakes a standby through the change stream', async () => {
  const options = { database: server.url, prefix: 'stream', leaseMs: 600_000 }
  const first = await candidate('first', options).campaign()
  const client = newClient({ monitorCommands: true })
  const commands: string[] = []
  client.on('commandStarted', ({ commandName }) => commands.push(commandName))
  // Its clock stands still, so it never polls.
  const campaign = candidate('second', { ...options, database: client, clock: manualClock() }).campaign()
  const standbys = () => client.db().collection('stream_election').countDocuments({ holder: 'second' })
  await expect.poll(standbys, patiently).toBe(1)
  await expect.poll(() => commands, patiently).toContain('getMore')
  await first.resign()
  expect((await campaign).token).toBeGreaterThan(first.token)
})

it('keeps a change stream only while it waits for another leader', async () => {
  const options = { database: server.url, prefix: 'guest', leaseMs: 3000 }
  const cursors = [
    { $currentOp: { idleCursors: true } },
    { $match: { ns: 'shop.guest_election', 'cursor.tailable': true } },
  ]
  const admin = newClient().db('admin')
  const streams = async (): Promise<number> => (await admin.aggregate(cursors).toArray()).length
  const first = await candidate('first', options).campaign()
  expect(await streams()).toBe(0)
  const next = candidate('second', options).campaign()
  await expect.poll(streams, patiently).toBe(1)
  await first.resign()
  await next
  await expect.poll(streams, patiently).toBe(0)
})

it('connects although no member suits the read preference of the URL', async () => {
  const database = `${server.url}?replicaSet=test&readPreference=secondary&readPreferenceTags=zone:east`
  expect((await candidate('a', { database, prefix: 'preference' }).campaign()).token).toBeGreaterThan(0n)
})

it('scans no collection, which a server with notablescan refuses', async () => {
  await server.first.run({ setParameter: 1, notablescan: true })
  onTestFinished(async () => void (await server.first.run({ setParameter: 1, notablescan: false })))
  const table = await tableOn('indexed')
  const a = await sessionIn(table, 'a')
  await a.bid(0n)
  expect((await table.list({}, call)).rows).toHaveLength(1)
  expect(await table.purge(0, call)).toEqual([])
  await a.leave()
})

it('keeps its identity through a restart, but not through a forced reconfiguration or a restored dump', async () => {
  const a = await sessionIn(await tableOn('origin'), 'a')
  const first = await a.view()
  await server.restart()
  const second = await vi.waitFor(() => a.view(), patiently)
  expect(second.identity).toBe(first.identity)
  expect(second.clockId).not.toBe(first.clockId)

  const { config } = await server.first.run({ replSetGetConfig: 1 })
  await server.first.run({ replSetReconfig: config, force: true })
  await server.leader()
  const third = await vi.waitFor(() => a.view(), patiently)
  expect(third.identity).not.toBe(second.identity)

  const elections = newClient().db().collection('origin_election')
  const dump = await elections.find().toArray()
  await elections.drop()
  await elections.insertMany(dump, { writeConcern: { w: 'majority' } })
  expect((await a.view()).identity).not.toBe(third.identity)
})

it('creates nothing for an observer', async () => {
  const database = newClient().db('untouched')
  await candidate('observer', { database }).current()
  expect(await database.collections()).toEqual([])
})

it('lists and transfers an election, and waits for a lease after its collection was emptied', () =>
  playProfile(
    (options) => mongodb({ database: server.url, prefix: 'operated', ...options }),
    () => newClient().db().collection('operated_election').deleteMany(),
    { keepsSessions: true },
  ))

it('an idle job writes its record back after the database was dropped', async () => {
  const database = newClient().db('dropped_jobs')
  const backend = mongodb({ database, leaseMs: 4000, onBackgroundFailure: () => undefined })
  onTestFinished(() => backend.close())
  const expectRecord = await runYearlyJob(backend)
  await database.dropDatabase()
  await expectRecord()
})

it('elects again after the database was dropped', async () => {
  const options = { database: newClient().db('dropped'), leaseMs: 4000 }
  const election = candidate('only', options)
  const first = await election.campaign()
  await options.database.dropDatabase()
  await first.lost
  expect((await election.campaign()).token).toBeGreaterThan(first.token)
})

it('gives the doctor the version and the clock', async () => {
  const beforeMs = Date.now()
  const { version, wallMs } = await mongodbFacts(server.url, AbortSignal.timeout(30_000))
  expect(version).toMatch(/^\d+\.\d+/)
  expect(wallMs).toBeGreaterThanOrEqual(beforeMs)
})

it('revives a client whose first attempt to connect has failed', async () => {
  const database = newClient({ serverSelectionTimeoutMS: 500 }).db('revived')
  await server.first.kill()
  await expect(database.command({ ping: 1 })).rejects.toMatchObject({ name: 'MongoServerSelectionError' })
  await server.first.restart()
  await server.leader()
  expect((await candidate('a', { database }).campaign()).token).toBeGreaterThan(0n)
})
