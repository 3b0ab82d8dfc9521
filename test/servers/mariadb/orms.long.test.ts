/** The guard's statement in the transactions of real ORMs, written as docs/reference/guards.md shows it. */
import { drizzle } from 'drizzle-orm/mysql2'
import knex from 'knex'
import { Kysely, MysqlDialect, sql } from 'kysely'
import { createPool } from 'mysql2'
import { Sequelize } from 'sequelize'
import { DataSource } from 'typeorm'
import { afterAll, beforeAll, it } from 'vitest'
import { createMandate } from '../../../src/app/index.ts'
import { mysql } from '../../../src/backends/mysql.ts'
import type { FenceSource } from '../../../src/fencing/database/fence-source.ts'
import { fenceOf } from '../../../src/fencing/index.ts'
import { storedError } from '../../../src/redaction/stored-error.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

type Execute = (statement: string) => PromiseLike<unknown>

interface Orm {
  transaction(work: (execute: Execute) => Promise<void>): Promise<unknown>
  close(): Promise<unknown>
}

const orms = {
  Drizzle(url: string): Orm {
    const pool = createPool(url).promise()
    const db = drizzle({ client: pool })
    return {
      transaction: (work) => db.transaction((tx) => work((statement) => tx.execute(statement))),
      close: () => pool.end(),
    }
  },
  Kysely(url: string): Orm {
    const db = new Kysely({ dialect: new MysqlDialect({ pool: createPool(url) }) })
    return {
      transaction: (work) =>
        db.transaction().execute((tx) => work((statement) => sql.raw(statement).execute(tx))),
      close: () => db.destroy(),
    }
  },
  Knex(url: string): Orm {
    const db = knex({ client: 'mysql2', connection: url, log: { warn: () => undefined } })
    return {
      transaction: (work) => db.transaction((tx) => work((statement) => tx.raw(statement))),
      close: () => db.destroy(),
    }
  },
  TypeORM(url: string): Orm {
    const opening = new DataSource({ type: 'mysql', url }).initialize()
    return {
      transaction: async (work) =>
        (await opening).transaction((manager) => work((statement) => manager.query(statement))),
      close: async () => (await opening).destroy(),
    }
  },
  Sequelize(url: string): Orm {
    const db = new Sequelize(url, { logging: false })
    return {
      transaction: (work) =>
        db.transaction((transaction) => work((statement) => db.query(statement, { transaction }))),
      close: () => db.close(),
    }
  },
}

let server: MysqlServer
beforeAll(async () => {
  server = await MysqlServer.start()
  await (
    await server.client()
  ).query('CREATE TABLE writes (orm varchar(20), author varchar(20), PRIMARY KEY (orm, author))')
})
afterAll(() => server.close())

it.concurrent.for(Object.keys(orms) as (keyof typeof orms)[])(
  '%s commits valid tokens, and refusalOf() recognizes its errors for all others',
  async (orm, { expect, onTestFinished }) => {
    const url = urlOf(server.address)
    const db = orms[orm](url)
    const backend = mysql({ database: url, prefix: 'ops.mandate', leaseMs: 4000, onBackgroundFailure() {} })
    const shop = createMandate({ name: orm, backend, logger: false })
    onTestFinished(() => Promise.all([db.close(), shop.close().then(() => backend.close())]).then(() => {}))
    const locked = { waitMs: 60_000 }
    const write = (holder: FenceSource, author: string, then?: (execute: Execute) => PromiseLike<unknown>) =>
      db.transaction(async (execute) => {
        await execute(shop.guard.sql(holder))
        await execute(`INSERT INTO writes VALUES ('${orm}', '${author}')`)
        await then?.(execute)
      })
    const errorOf = (writing: Promise<unknown>): Promise<unknown> =>
      writing.then(
        () => expect.unreachable(),
        (error: unknown) => error,
      )

    const stale = await shop.lock("it's ?", (lock) => write(lock, 'lock').then(() => fenceOf(lock)), locked)
    await shop.lock(['b', "it's ?"], (list) => write(list, 'list'), locked)
    const refused = await errorOf(write(stale, 'stale'))
    expect(shop.guard.refusalOf(refused, stale)).toMatchObject({ code: 'LEADERSHIP_LOST' })
    expect(storedError(refused)).toMatch(/^.{0,80}out of range.*stale token for .{0,100}$/)
    const foreign = { ...stale, scope: 'redis:1' }
    expect(shop.guard.refusalOf(await errorOf(write(foreign, 'foreign')), foreign)).toMatchObject({
      code: 'CLUSTER_MISMATCH',
    })
    await shop.lock(
      'b',
      async (lock) => {
        const overflow = await errorOf(write(lock, 'overflow', (execute) => execute('SELECT ~0 + 1')))
        expect(shop.guard.refusalOf(overflow, lock)).toBeUndefined()
      },
      locked,
    )

    // The lock's call returns, and its transaction stays open until the next holder has written.
    const [written, succeeded] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const leaked = await shop.lock(
      'b',
      async (lock) => {
        const error = errorOf(write(lock, 'leaked', () => (written.resolve(), succeeded.promise)))
        await Promise.race([written.promise, error])
        return { error, lock }
      },
      locked,
    )
    await shop.lock('b', (lock) => write(lock, 'next'), locked).finally(succeeded.resolve)
    expect(shop.guard.refusalOf(await leaked.error, leaked.lock)).toMatchObject({ code: 'LEADERSHIP_LOST' })

    const [rows] = await (
      await server.client()
    ).query('SELECT author FROM writes WHERE orm = ? ORDER BY 1', [orm])
    expect(rows).toEqual(['list', 'lock', 'next'].map((author) => ({ author })))
  },
)
