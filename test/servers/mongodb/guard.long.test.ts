/** What is particular to MongoDB's guard. `guard-cases.long.test.ts` has the cases that all guards share. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inspect } from 'node:util'
import * as Mongodb from 'mongodb'
import { Db, MongoClient, type ClientSession } from 'mongodb'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { MongodbTable } from '../../../src/backends/mongodb/table.ts'
import { fenceOf } from '../../../src/fencing/index.ts'
import { newFolder } from '../lone-server.ts'
import { MongoServers } from '../mongodb.ts'
import { oldest } from '../oldest-client.ts'
import { call, tableEnv } from '../table-rules.ts'
import { playGuardRules } from './guard-rules.ts'
import { PATIENTLY, replica, type Replica } from './guarded.ts'

const SLOWLY = { timeout: 30_000 }

let server: MongoServers
beforeAll(async () => {
  server = await MongoServers.replicaSet(1)
})
afterAll(() => server.close())

describe('with the newest driver', () => {
  playGuardRules((prefix, leaseMs) => replica(server.url, { prefix, leaseMs }))
})

describe('with the oldest driver', () => {
  const { MongoClient: Client } = oldest<typeof Mongodb>('mongodb')
  playGuardRules((name, leaseMs) => replica(server.url, { prefix: `old_${name}`, Client, leaseMs }))

  it('asks for the client if the backend has only a URL', async () => {
    await using own = await replica(server.url, { prefix: 'old_url', Client, database: server.url })
    await using lock = await own.shop.acquireLock('seat', PATIENTLY)
    await expect(own.open(lock, 'a')).rejects.toMatchObject({ details: { option: 'database' } })
    expect([await own.carryOn(own.begin(), lock, 'ignored'), await own.buyers()]).toEqual([
      'INVALID_OPTIONS',
      [],
    ])
  })
})

it.each(['URL', 'client'])("checks the application's session if the backend has its own %s", async (kind) => {
  await using dedicated = new MongoClient(server.url)
  const database = kind === 'URL' ? () => server.url : dedicated
  await using own = await replica(server.url, { prefix: `own_${kind}`, database })
  const lock = await own.shop.acquireLock('seat', PATIENTLY)
  expect(await own.carryOn(own.begin(), lock, 'valid')).toBeUndefined()
  await lock.release()
  expect(await own.carryOn(own.begin(), lock, 'stale')).toBe('LEADERSHIP_LOST')
  expect(await own.buyers()).toEqual(['valid'])
})

it('refuses a session without a transaction, and a token of another prefix', async () => {
  await using own = await replica(server.url, { prefix: 'misuse' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  for (const session of [own.client.startSession(), undefined])
    await expect(own.shop.guard.check(session!, lock)).rejects.toMatchObject({
      details: { option: 'session' },
    })
  const foreign = { ...fenceOf(lock), scope: 'mongodb:shop.other_election' }
  expect(await own.carryOn(own.begin(), foreign, 'foreign')).toBe('CLUSTER_MISMATCH')
})

it('does not pass if the transaction has ended before the check was awaited', async () => {
  await using own = await replica(server.url, { prefix: 'unawaited' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  const session = own.begin()
  aroundCommand('update', async (send) => (await session.abortTransaction(), send()))
  await expect(own.shop.guard.check(session, lock)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
})

/** Passes the guard's next command with this name to `handle`, with a function that sends it. */
function aroundCommand(name: string, handle: (send: () => Promise<object>) => Promise<object>): void {
  const original = Db.prototype.command
  let isDue = true
  const spy = vi.spyOn(Db.prototype, 'command').mockImplementation(function (this: Db, command, options) {
    const send = () => original.call(this, command, options)
    const isOfGuard = 'find' in command || inspect(command, { depth: 5 }).includes('election:')
    if (!isDue || !(name in command) || !isOfGuard) return send()
    isDue = false
    return handle(send)
  })
  onTestFinished(() => spy.mockRestore())
}

it.each([
  ['before it stores its mark', 'update'],
  ['after it has read the election, and before it takes its mark', 'delete'],
])('refuses a check that a successor overtakes %s', async (_, command) => {
  await using own = await replica(server.url, { prefix: `overtaken_${command}` })
  const lock = await own.shop.acquireLock('seat', PATIENTLY)
  const fence = { ...fenceOf(lock) }
  aroundCommand(command, async (send) => {
    await expect.poll(own.countMarks, SLOWLY).toBe(command === 'update' ? 0 : 1)
    await lock.release()
    await own.shop.lock('seat', () => undefined)
    return send()
  })
  expect(await own.carryOn(own.begin(), fence, 'stale')).toBe('LEADERSHIP_LOST')
  expect(await own.buyers()).toEqual([])
})

describe.each([
  ['newest', MongoClient],
  ['oldest', oldest<typeof Mongodb>('mongodb').MongoClient],
])('if the insert that aborts a transaction is not sent, the %s driver', (age, Client) => {
  /** Fails each command whose name is in `errors` once, after sending it if it is `sent`. */
  function failCommands({ client }: Replica, errors: Record<string, Error>, sent?: string): void {
    const prototype: Db = Object.getPrototypeOf(client.db())
    const original = prototype.command
    const spy = vi.spyOn(prototype, 'command').mockImplementation(async function (
      this: Db,
      command,
      options,
    ) {
      const name = Object.keys(command)[0]!
      const error = options?.session && errors[name]
      if (!error) return original.call(this, command, options)
      delete errors[name]
      if (name === sent) await original.call(this, command, options)
      throw error
    })
    onTestFinished(() => spy.mockRestore())
  }
  const insert = new Error('the pool is full')
  function transient(): Error {
    const { MongoNetworkError } = age === 'oldest' ? oldest<typeof Mongodb>('mongodb') : Mongodb
    const error = new MongoNetworkError('the connection has closed')
    error.addErrorLabel('TransientTransactionError')
    return error
  }

  it('commits nothing after an ignored error, and reports one that is not ignored', async () => {
    await using own = await replica(server.url, { prefix: `unsent_${age}`, Client })
    const stale = await own.shop.lock('seat', (lock) => lock, PATIENTLY)
    await using lock = await own.shop.acquireLock('seat', PATIENTLY)
    const errors: Record<string, Error> = { insert }
    failCommands(own, errors)
    expect(await own.carryOn(own.begin(), stale, 'stale')).toBe('LEADERSHIP_LOST')
    Object.assign(errors, { insert, delete: transient() })
    await own.carryOn(own.begin(), lock, 'unchecked')
    Object.assign(errors, { insert })
    const refused = own.client
      .startSession()
      .withTransaction((session) => own.shop.guard.check(session, stale))
    await expect(refused).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
    expect([errors, await own.buyers()]).toEqual([{}, []])
  })

  it('still repeats the transaction after a transient error', async () => {
    await using own = await replica(server.url, { prefix: `repeated_${age}`, Client })
    await using lock = await own.shop.acquireLock('seat', PATIENTLY)
    failCommands(own, { insert, delete: transient() }, 'delete')
    let attempt = 0
    await own.client.startSession().withTransaction(async (session) => {
      attempt++
      await own.shop.guard.check(session, lock)
      await own.orders.insertOne({ buyer: `attempt ${attempt}` }, { session })
    })
    expect(await own.buyers()).toEqual(['attempt 2'])
  })
})

it('stores the mark with a majority, and reads a state that is no older', async () => {
  await using own = await replica(server.url, { prefix: 'order', client: { monitorCommands: true } })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  const commands: Record<string, Mongodb.Document> = {}
  own.client.on('commandStarted', ({ commandName, command }) => (commands[commandName] = command))
  await own.shop.guard.check(own.begin(), lock)
  expect(commands).toMatchObject({
    update: { writeConcern: { w: 'majority' } },
    find: { readConcern: { afterClusterTime: expect.anything() } },
  })
})

it('looks for the marks of all bids at once, until it has seen a mark', async () => {
  await using own = await replica(server.url, { prefix: 'lookups' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  await using client = new MongoClient(server.url, { monitorCommands: true })
  const stages: number[] = []
  client.on('commandStarted', ({ command }) => command['pipeline'] && stages.push(command['pipeline'].length))
  const table = new MongodbTable(client, 'lookups', tableEnv())
  onTestFinished(() => table.close())
  const { election, token } = fenceOf(lock)
  const read = async (...bidFor: string[]) => {
    const view = await table.sync({ names: bidFor, bidFor }, call)
    return { markedToken: view?.rows[0]?.markedToken, stages: stages.splice(0) }
  }

  const unmarked = await read(election)
  expect(unmarked).toEqual({ markedToken: null, stages: [expect.any(Number)] })
  expect(await read('a', 'b', election)).toEqual(unmarked)

  await using _ = await own.open(lock, 'a')
  const marked = { markedToken: BigInt(token) }
  expect(await read('a', 'b', election)).toMatchObject({ ...marked, stages: { length: 2 } })
  expect(await read('a', 'b', election)).toMatchObject({ ...marked, stages: { length: 1 } })
})

it('deletes the mark of an aborted transaction at the next check of its session, or at its end', async () => {
  await using own = await replica(server.url, { prefix: 'aborted' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  const session = own.client.startSession()
  const refuse = async (checked: ClientSession): Promise<never> => {
    await own.shop.guard.check(checked, lock)
    throw new Error('sold out')
  }
  for (let count = 0; count < 12; count++)
    await expect(session.withTransaction(refuse)).rejects.toThrow('sold out')
  await expect.poll(own.countMarks, SLOWLY).toBe(1)
  await session.endSession()
  await expect.poll(own.countMarks, SLOWLY).toBe(0)
})

it('does not kill the session of a mark that no transaction holds', async () => {
  await using own = await replica(server.url, { prefix: 'reused' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  const session = await own.open(lock, 'aborted')
  await session.abortTransaction()
  session.startTransaction()
  await own.orders.insertOne({ buyer: 'unrelated' }, { session })

  const table = new MongodbTable(own.client, 'reused', tableEnv())
  onTestFinished(() => table.close())
  await table.prepare(call)
  expect(await table.marks.list({ name: lock.electionName, token: lock.token }, call)).toEqual([])
  const [mark] = await table.marks.list({ name: lock.electionName, token: lock.token + 1n }, call)
  expect(await table.marks.abort(mark!, call)).toBe(false)
  await session.commitTransaction()
  expect([await own.buyers(), await own.countMarks()]).toEqual([['unrelated'], 0])
})

it('sweeps a mark that was left behind long ago', async () => {
  await using own = await replica(server.url, { prefix: 'swept' })
  await using lock = await own.shop.acquireLock('seat', PATIENTLY)
  await (await own.open(lock, 'aborted')).abortTransaction()
  const table = new MongodbTable(own.client, 'swept', tableEnv())
  onTestFinished(() => table.close())
  await table.prepare(call)
  expect(await table.purge(Date.now() * 1000, call)).toEqual([])
  expect(await own.countMarks()).toBe(1)
  expect(await table.purge((Date.now() + 3_600_000) * 1000, call)).toHaveLength(1)
  expect(await own.countMarks()).toBe(0)
})

it('says why it has to wait if the strict Stable API rules out killSessions', async () => {
  const client = { serverApi: { version: '1', strict: true, deprecationErrors: true } } as const
  await using own = await replica(server.url, { prefix: 'strict', leaseMs: 5000, client })
  const leaked = await own.shop.lock('seat', (lock) => own.open(lock, 'slow'), PATIENTLY)
  const next = own.shop.lock('seat', own.buyers, PATIENTLY)
  await expect.poll(() => inspect(own.reports), SLOWLY).toMatch(/may not end.*serverApi\.strict/)
  await leaked.commitTransaction()
  expect(await next).toEqual(['slow'])
})

it('needs only readWrite, and says why it has to wait for the transaction of another user', async () => {
  const folder = newFolder('mongodb-key')
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'key'), 'secretOfTheSet', { mode: 0o600 })
  const guarded = await MongoServers.replicaSet(1, '--keyFile', join(folder, 'key'))
  onTestFinished(() => guarded.close())
  const urlFor = (user: string, database = 'shop') =>
    `mongodb://${user}:hunter2@${guarded.address}/${database}`
  await guarded.first.run({ createUser: 'root', pwd: 'hunter2', roles: ['root'] })
  await using admin = new MongoClient(urlFor('root', 'admin'))
  for (const user of ['ann', 'bob'])
    await admin.db('shop').command({ createUser: user, pwd: 'hunter2', roles: ['readWrite'] })
  await using ann = await replica(urlFor('ann'), { prefix: 'users', leaseMs: 5000 })
  await using bob = await replica(urlFor('bob'), { prefix: 'users', leaseMs: 5000 })

  const leak = (name: string) => ann.shop.lock(name, (lock) => ann.open(lock, name), PATIENTLY)
  const [spared] = await Promise.all([leak('spared'), leak('aborted')])
  const next = bob.shop.lock('spared', bob.buyers, PATIENTLY)
  await ann.shop.lock('aborted', () => undefined, { waitMs: 45_000 })
  await expect.poll(() => inspect(bob.reports), SLOWLY).toMatch(/may not end.*same user/)
  await spared.commitTransaction()
  expect(await next).toEqual(['spared'])
})

it('throws UNSUPPORTED on a standalone server, and leaves the lock free', async () => {
  const standalone = await MongoServers.standalone()
  onTestFinished(() => standalone.close())
  await using own = await replica(standalone.url, { prefix: 'alone' })
  await expect(own.shop.lock('seat', (lock) => own.open(lock, 'a'), PATIENTLY)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
  })
  expect(await own.shop.tryLock('seat', own.countMarks)).toMatchObject({ ran: true, value: 0 })
})
