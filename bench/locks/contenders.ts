// Each contender connects to a store, and gives the function that runs some work under a lock.
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Backend } from 'mandate'
import type * as App from 'mandate/app'
import type * as Postgres from 'mandate/postgres'
import type { Store } from './servers.ts'
import { requireAlternative, versionOf, withVersion } from '../harness/alternatives.mjs'

/** `names` are sorted, so that a peer can take them one after the other without a deadlock. */
export type WithLock = (names: readonly string[], work: () => Promise<void>) => Promise<unknown>

/** `fenced` also keeps the writes of a former holder out. Most peers have no way to do that. */
export interface Contender {
  readonly lock: WithLock
  readonly fenced?: WithLock
}

/** `folder` has the build of Mandate that is measured. */
type Connect = (url: string, folder: string) => Contender | Promise<Contender>

interface Held {
  release(): Promise<unknown>
}

/** The peers that poll do so at this interval, which is the default of redis-semaphore and less than the others'. */
const POLL_MS = 10
/** Mandate's default, for the peers that have none. */
const LEASE_MS = 10_000

/** The alternatives are installed apart, so the compiler knows only what is declared where they are used. */
const alternative = <T>(name: string): T => requireAlternative(name) as T

const holdingAll = (acquire: (names: readonly string[]) => Promise<Held>): Contender => ({
  async lock(names, work) {
    const held = await acquire(names)
    await work().finally(() => held.release())
  },
})

/** For a peer that knows no lists. */
const holding = (acquire: (name: string) => Promise<Held>): Contender =>
  holdingAll(async (names) => {
    if (names.length === 1) return acquire(names[0]!)
    const held: Held[] = []
    for (const name of names) held.push(await acquire(name))
    return { release: () => Promise.all(held.map((each) => each.release())) }
  })

/** Loads an entry point of the package that was built in `folder`. */
const entryOf = <T>(folder: string, name: string): T =>
  createRequire(join(folder, 'package.json'))(`mandate/${name}`) as T

/** A single name is passed as such, which is also all that releases without lists understand. */
const takingLists =
  (lock: App.Mandate['lock']): WithLock =>
  (names, work) =>
    names.length === 1 ? lock(names[0]!, work) : lock(names, work)

/** Reading the token is all that a fence costs the lock. The resource that checks it is not measured. */
const mandate =
  (store: Store, optionsFor: (url: string) => object = (database) => ({ database })): Connect =>
  (url, folder) => {
    const backends = entryOf<Record<Store, (options: object) => Backend>>(folder, store)
    const backend = backends[store](optionsFor(url))
    const { lock } = entryOf<typeof App>(folder, 'app').createMandate({
      name: 'bench',
      backend,
      logger: false,
    })
    return {
      lock: takingLists(lock),
      fenced: ([name], work) => lock(name!, ({ token }) => work().then(() => token)),
    }
  }

async function mandateOnPostgres(url: string, folder: string): Promise<Contender> {
  const database = new (await import('pg')).Pool({ connectionString: url })
  const backend = entryOf<typeof Postgres>(folder, 'postgres').postgres({ database })
  const { lock, guard } = entryOf<typeof App>(folder, 'app').createMandate({
    name: 'bench',
    backend,
    logger: false,
  })
  return {
    lock: takingLists(lock),
    fenced: ([name], work) => lock(name!, (held) => guard.transaction(held, work)),
  }
}

function redisAt(url: string): object {
  return new (alternative<{ Redis: new (url: string) => object }>('ioredis').Redis)(url)
}

function verrou(driver: unknown): Contender {
  type Verrou = new (options: object) => {
    createLock(name: string, ttlMs: number): Held & { acquire(options: object): Promise<unknown> }
  }
  const locks = new (alternative<{ Verrou: Verrou }>('@verrou/core').Verrou)({
    default: 'only',
    stores: { only: { driver } },
  })
  return holding(async (name) => {
    const lock = locks.createLock(name, LEASE_MS)
    await lock.acquire({ retry: { delay: POLL_MS } })
    return lock
  })
}

async function advisoryLock(url: string): Promise<Contender> {
  const { Pool } = await import('pg')
  const pool = new Pool({ connectionString: url })
  const take = async (lock: string, unlock: string) => {
    const client = await pool.connect()
    await client.query(lock)
    return { release: () => client.query(unlock).finally(() => client.release()) }
  }
  const inSession = holdingAll(async (names) => {
    const client = await pool.connect()
    const call = (what: string) => {
      const calls = names.map((_, index) => `${what}(hashtextextended($${index + 1}, 0))`)
      return client.query({
        name: `${what} ${names.length}`,
        text: `SELECT ${calls.join()}`,
        values: [...names],
      })
    }
    await call('pg_advisory_lock')
    return { release: () => call('pg_advisory_unlock').finally(() => client.release()) }
  })
  // A lock that ends with its transaction needs no token.
  const inTransaction = holding((name) =>
    take(`BEGIN; SELECT pg_advisory_xact_lock(hashtextextended('${name}', 0))`, 'COMMIT'),
  )
  return { lock: inSession.lock, fenced: inTransaction.lock }
}

async function getLock(url: string): Promise<Contender> {
  const pool = (await import('mysql2/promise')).createPool(url)
  return holdingAll(async (names) => {
    const client = await pool.getConnection()
    const call = (what: string) => client.execute(`SELECT ${names.map(() => what).join()}`, [...names])
    await call('GET_LOCK(?, 3600)')
    return { release: () => call('RELEASE_LOCK(?)').finally(() => client.release()) }
  })
}

/** The usual recipe: whoever can insert the lock's document holds it. It lacks a lease, which would cost it more. */
async function uniqueDocument(url: string): Promise<Contender> {
  const { MongoClient } = await import('mongodb')
  const locks = new MongoClient(url).db().collection<{ _id: string }>('locks')
  return holding(async (_id) => {
    const insert = () => locks.updateOne({ _id }, { $setOnInsert: { _id } }, { upsert: true })
    while ((await insert()).upsertedCount === 0) await sleep(POLL_MS)
    return { release: () => locks.deleteOne({ _id }) }
  })
}

function verrouOnKnex(url: string): Contender {
  const connection = alternative<(options: object) => object>('knex')({ client: 'pg', connection: url })
  const { knexStore } = alternative<{ knexStore(this: void, options: object): unknown }>(
    '@verrou/core/drivers/knex',
  )
  return verrou(knexStore({ connection }))
}

function verrouOnRedis(url: string): Contender {
  const { redisStore } = alternative<{ redisStore(this: void, options: object): unknown }>(
    '@verrou/core/drivers/redis',
  )
  return verrou(redisStore({ connection: redisAt(url) }))
}

function semaphore(url: string): Contender {
  type Mutex = new (client: object, name: string, options: object) => Held & { acquire(): Promise<void> }
  const [{ Mutex }, client] = [alternative<{ Mutex: Mutex }>('redis-semaphore'), redisAt(url)]
  return holding(async (name) => {
    const mutex = new Mutex(client, name, { acquireTimeout: Infinity })
    await mutex.acquire()
    return mutex
  })
}

function redlock(url: string): Contender {
  type Redlock = new (
    clients: object[],
    options: object,
  ) => { using(names: string[], ms: number, work: () => Promise<void>): Promise<void> }
  const { Redlock } = alternative<{ Redlock: Redlock }>('@sesamecare-oss/redlock')
  const locks = new Redlock([redisAt(url)], { retryCount: -1, retryDelay: POLL_MS, retryJitter: POLL_MS / 2 })
  return { lock: (names, work) => locks.using([...names], LEASE_MS, work) }
}

/** Its lock cannot wait, so this tries again as the polling peers do. */
function etcd3(url: string): Contender {
  const { Etcd3, EtcdLockFailedError } = alternative<{
    Etcd3: new (options: object) => { lock(name: string): { acquire(): Promise<Held> } }
    EtcdLockFailedError: new () => Error
  }>('etcd3')
  const client = new Etcd3({ hosts: url })
  return holding(async (name) => {
    for (; ; await sleep(POLL_MS)) {
      try {
        return await client.lock(name).acquire()
      } catch (error) {
        if (!(error instanceof EtcdLockFailedError)) throw error
      }
    }
  })
}

/** Mandate comes first. */
export const contenders: Record<Store, Record<string, Connect>> = {
  postgres: {
    Mandate: mandateOnPostgres,
    'advisory lock': advisoryLock,
    [`verrou ${versionOf('@verrou/core')}`]: verrouOnKnex,
  },
  redis: {
    Mandate: mandate('redis'),
    [withVersion('redis-semaphore')]: semaphore,
    [withVersion('@sesamecare-oss/redlock')]: redlock,
    [`verrou ${versionOf('@verrou/core')}`]: verrouOnRedis,
  },
  mysql: { Mandate: mandate('mysql'), '`GET_LOCK()`': getLock },
  mongodb: { Mandate: mandate('mongodb'), 'a unique document': uniqueDocument },
  etcd: { Mandate: mandate('etcd', (url) => ({ endpoints: [url] })), [withVersion('etcd3')]: etcd3 },
  zookeeper: { Mandate: mandate('zookeeper', (url) => ({ servers: [url] })) },
  raft: { Mandate: mandate('raft', (url) => JSON.parse(url) as object) },
}
