/** The clients of applications, and other uses of them beside an election. */
import knex from 'knex'
import { createPool as createPoolWithCallbacks } from 'mysql2'
import { createConnection, createPool } from 'mysql2/promise'
import type { Connection, RowDataPacket } from 'mysql2/promise'
import { DataSource } from 'typeorm'
import type { MysqlDriver } from 'typeorm/driver/mysql/MysqlDriver.js'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BackgroundFailure } from '../../../src/contract/backend.ts'
import { mysql, mysqlSchema } from '../../../src/backends/mysql.ts'
import type { MysqlDatabase } from '../../../src/backends/mysql.ts'
import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { elects } from '../../../src/cli/commands/doctor/backend.ts'
import { mysqlFacts } from '../../../src/backends/mysql/facts.ts'
import { createElection } from '../../../src/election/election.ts'
import type { Leadership } from '../../../src/election/leadership/leadership.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

const leaseMs = 10_000
let server: MysqlServer
let url: string
let operator: Connection
const ending: (() => unknown)[] = []

beforeAll(async () => {
  server = await MysqlServer.start()
  url = urlOf(server.address)
  operator = await server.client()
  await operator.query("CREATE USER shop IDENTIFIED BY 'secret'")
  await operator.query('GRANT ALL ON app.* TO shop')
})
afterAll(async () => {
  for (const end of ending) await end()
  await server.close()
})

const candidate = (database: MysqlDatabase, prefix: string, lease = leaseMs) =>
  createElection({
    name: 'billing',
    backend: mysql({ database, prefix, leaseMs: lease, onBackgroundFailure: () => undefined }),
  })

const clients: Readonly<Record<string, () => Promise<MysqlDatabase> | MysqlDatabase>> = {
  'a URL': () => url,
  "mariadb:// with Prisma's socket": () =>
    `${urlOf('127.0.0.1:1').replace('mysql:', 'mariadb:')}?socket=${server.folder}/socket`,
  'a password, over TLS': () => `${url.replace('mandate@', 'shop:secret@')}?ssl={"rejectUnauthorized":false}`,
  'a pool': () => {
    // Settings that users may have for queries of their own.
    const settings = {
      rowsAsArray: true,
      bigNumberStrings: true,
      supportBigNumbers: true,
      timezone: '+05:00',
    }
    const pool = createPool({ uri: url, connectionLimit: 4, ...settings })
    ending.push(() => pool.end())
    return pool
  },
  'a pool that nests tables': () => {
    const pool = createPool({ uri: url, connectionLimit: 4, nestTables: true })
    ending.push(() => pool.end())
    return pool
  },
  'a socket': async () => {
    const [rows] = await operator.query<RowDataPacket[]>('SELECT @@socket AS path')
    return `${url.replace(/:\d+\//, ':1/')}?socketPath=${String(rows[0]?.['path'])}`
  },
  'a pool with callbacks': () => {
    const pool = createPoolWithCallbacks({ uri: url, connectionLimit: 4 })
    ending.push(() => pool.promise().end())
    return pool
  },
  'a pool with the settings of Knex': () => {
    const pool = createPoolWithCallbacks(knex({ client: 'mysql2', connection: url }).client.config.connection)
    ending.push(() => pool.promise().end())
    return pool
  },
  'the pool of TypeORM': async () => {
    const dataSource = await new DataSource({ type: 'mariadb', url }).initialize()
    ending.push(() => dataSource.destroy())
    return (dataSource.driver as MysqlDriver).pool
  },
}

describe('mysql()', () => {
  it('rejects a statement that waits on a connection of a pool when that is closed', async () => {
    const pool = createPool({ uri: url })
    ending.push(() => pool.end())
    const open = await sourceOf(pool).connect({ signal: new AbortController().signal, lost: () => undefined })
    await operator.query("SELECT get_lock('held', 0)")
    const waiting = open.query("SELECT get_lock('held', 600)")
    await open.close()
    await expect(waiting).rejects.toThrow('the connection was closed')
    await operator.query("SELECT release_lock('held')")
  })

  it('does not write as a privileged user while the server only reads, and leads afterwards', async () => {
    for (const statement of mysqlSchema('replica')) await operator.query(statement)
    const election = candidate(url, 'replica')
    await operator.query('SET GLOBAL read_only = 1')
    try {
      await expect(election.campaign()).rejects.toThrow('this server is read-only')
    } finally {
      await operator.query('SET GLOBAL read_only = 0')
    }
    expect(await election.lead(() => 'led')).toBe('led')
    await election.close()
  })

  it('undoes the transaction and the database that the last user of a pooled connection left', async () => {
    const pool = createPool({ uri: url })
    ending.push(() => pool.end())
    const [leader, observer] = [candidate(pool, 'left'), candidate(url, 'left')]
    await observer.current()
    await pool.query('CREATE DATABASE tenant')
    const lent = await pool.getConnection()
    await lent.changeUser({ database: 'tenant' })
    lent.release()
    await pool.query('BEGIN')
    await leader.campaign()
    expect(await observer.current()).toMatchObject({ type: 'led' })
    await Promise.all([observer.close(), leader.close()])
  })

  it('leads again when an expired password is mended', async () => {
    await operator.query("CREATE USER aged IDENTIFIED BY 'secret'")
    await operator.query('GRANT ALL ON app.* TO aged')
    const overTls = `${url.replace('mandate@', 'aged:secret@')}?ssl={"rejectUnauthorized":false}`
    const election = candidate(overTls, 'aged', 1000)
    const lost = (await election.campaign()).lost
    await operator.query('ALTER USER aged PASSWORD EXPIRE')
    const [rows] = await operator.query("SELECT id FROM information_schema.processlist WHERE user = 'aged'")
    for (const { id } of rows as { readonly id: number }[]) await operator.query(`KILL ${id}`)
    const observing = new AbortController()
    await election
      .observe({ signal: observing.signal })
      [Symbol.asyncIterator]()
      .next()
      .catch(() => undefined)
    await lost
    await operator.query("ALTER USER aged IDENTIFIED BY 'secret' PASSWORD EXPIRE NEVER")
    await new Promise((resolve) => void election.lead(async () => resolve(1)).catch(() => undefined))
    observing.abort()
    await election.close()
  })

  it.each(['queries', 'updates'])(
    'leads again when a limit of %s is lifted',
    async (kind) => {
      await operator.query(`CREATE USER few_${kind} WITH MAX_${kind}_PER_HOUR 300`)
      await operator.query(`GRANT ALL ON app.* TO few_${kind}`)
      const election = candidate(url.replace('mandate@', `few_${kind}@`), `few_${kind}`, 1000)
      // An observer keeps the connection open.
      await election.observe()[Symbol.asyncIterator]().next()
      const leadership = await election.campaign()
      for (let count = 0; leadership.isValid(); count++) await leadership.proclaim({ count: String(count) })
      await leadership.lost
      await operator.query(`ALTER USER few_${kind} WITH MAX_${kind}_PER_HOUR 0`)
      expect(await election.lead(async ({ token }) => token)).toBeGreaterThan(leadership.token)
      await election.close()
    },
    25_000,
  )

  it('leaves one connection of a pool of two to the application', async () => {
    const pool = createPool({ uri: url, connectionLimit: 2 })
    ending.push(() => pool.end())
    const [leader, standby] = [candidate(url, 'small'), candidate(pool, 'small')]
    await leader.campaign()
    standby.campaign().catch(() => undefined)
    for await (const seen of standby.observe()) if (seen.type === 'led') break
    for (let count = 0; count < 20; count++) expect(await pool.query('SELECT sleep(0.02)')).toBeDefined()
    await Promise.all([standby.close(), leader.close()])
  }, 25_000)

  it('waits for a living leader, although the application has changed the time zone', async () => {
    const connection = await server.client()
    const [leader, standby] = [candidate(url, 'zoned'), candidate(connection, 'zoned')]
    await leader.campaign()
    for await (const seen of standby.observe()) {
      if (seen.type !== 'led') continue
      await connection.query(`SET time_zone = '+09:00'`)
      await expect(standby.campaign({ signal: AbortSignal.timeout(1000) })).rejects.toMatchObject({
        code: 'CANCELLED',
      })
      break
    }
    await Promise.all([standby.close(), leader.close()])
  })

  it('leaves no statement behind on the server while its tables are locked', async () => {
    const election = candidate(url, 'locked', 2000)
    await (await election.campaign()).resign()
    const backup = await server.client()
    await backup.query('LOCK TABLES locked_store READ, locked_session READ, locked_election READ')
    election.campaign().catch(() => undefined)
    const waiting = async (): Promise<number> => {
      const [rows] = await operator.query(
        `SELECT 1 FROM information_schema.processlist WHERE state LIKE '%metadata lock'`,
      )
      return (rows as unknown[]).length
    }
    await expect.poll(waiting, { timeout: 30_000 }).toBeGreaterThan(0)
    await election.close()
    await expect.poll(waiting, { timeout: 30_000 }).toBe(0)
    await backup.query('UNLOCK TABLES')
  })

  it('does not take a URL that its client refuses for an outage', async () => {
    const election = candidate(`${url}?ssl=7`, 'refused')
    await expect(election.lead(() => 'led')).rejects.toThrow(/mysql2 refuses the URL: SSL profile/)
    await election.close()
  })

  it('does not quote a value of ssl that is not JSON, because it may hold a secret', async () => {
    const election = candidate(`${url}?ssl={"passphrase":"s3cret"`, 'refused')
    await expect(election.lead(() => 'led')).rejects.toThrow('URL: the value of ssl is not valid JSON. For')
    await election.close()
  })

  it.each(Object.entries(clients))('hands over far sooner than a lease with %s', async (name, connect) => {
    const database = await connect()
    const prefix = name.toLowerCase().replaceAll(/\W+/g, '_')
    const [first, second] = [candidate(database, prefix, 50_000), candidate(database, prefix, 50_000)]
    const leadership = await first.campaign()
    const next = second.campaign()
    await server.waiting()
    const resignedAt = performance.now()
    await leadership.resign()
    expect((await next).token).toBeGreaterThan(leadership.token)
    // Without the lock, the election would be read every five seconds.
    expect(performance.now() - resignedAt).toBeLessThan(2500)
    expect(await second.current()).toMatchObject({ type: 'led' })
    await Promise.all([first.close(), second.close()])
  })

  it('accepts a single connection, reads at short intervals, and leaves it open', async () => {
    const connection = await createConnection(url)
    ending.push(() => connection.end())
    const [first, second] = [candidate(url, 'one'), candidate(connection, 'one')]
    const leadership = await first.campaign()
    const next = second.campaign()
    await leadership.resign()
    expect((await next).isValid()).toBe(true)
    await Promise.all([first.close(), second.close()])
    await connection.query('SELECT 1')
  })

  it('fails `doctor` for a user who may not delete a session', async () => {
    await operator.query('CREATE USER keeper')
    await operator.query('GRANT CREATE, SELECT, INSERT, UPDATE ON app.* TO keeper')
    const failures: BackgroundFailure[] = []
    const backend = mysql({
      database: url.replace('mandate@', 'keeper@'),
      prefix: 'undeleted',
      onBackgroundFailure: (failure) => void failures.push(failure),
    })
    const check = await elects(backend, undefined, '', () => failures.at(-1))
    expect(check).toMatchObject({ ok: false, found: expect.stringContaining('DELETE') })
  })

  it('shows the schema to a user who may not create tables, and works once they exist', async () => {
    await operator.query('CREATE USER app')
    await operator.query('GRANT SELECT, INSERT, UPDATE, DELETE ON app.* TO app')
    const election = candidate(url.replace('mandate@', 'app@'), 'ready')
    const refused = election.campaign()
    await expect(refused).rejects.toMatchObject({ code: 'FORBIDDEN' })
    await expect(refused).rejects.toThrow(/CREATE TABLE IF NOT EXISTS ready_election/)
    for (const statement of mysqlSchema('ready')) await operator.query(statement)
    expect((await election.campaign()).isValid()).toBe(true)
    await election.close()
  })
})

// The manual of 1.0.0-rc.2 printed this statement, so programs have a copy of it.
describe('a check that reads the tables itself', () => {
  const holds = async (connection: Connection, { electionName, token }: Leadership): Promise<boolean> => {
    await connection.beginTransaction()
    const [held] = await connection.query(
      `SELECT 1 FROM guarded_election e WHERE name = ? AND token = ?
         AND (SELECT expires_at FROM guarded_session WHERE id = e.session) > utc_timestamp(6) LOCK IN SHARE MODE`,
      [electionName, token],
    )
    return (held as unknown[]).length > 0
  }

  it('accepts writes of the leader and refuses a former one, even one that is frozen in its transaction', async () => {
    const [first, second] = [candidate(url, 'guarded', 2000), candidate(url, 'guarded', 2000)]
    const leadership = await first.campaign()
    const frozen = await server.client()
    // MySQL executes the first comment, MariaDB the second.
    await frozen.query('SET SESSION /*!80000 wait_timeout */ /*M! idle_transaction_timeout */ = 1')
    expect(await holds(frozen, leadership)).toBe(true)
    const resigned = leadership.resign()
    const next = await second.campaign()
    await resigned
    await expect(frozen.commit()).rejects.toThrow()
    expect(await holds(operator, leadership)).toBe(false)
    await operator.rollback()
    expect(await holds(operator, next)).toBe(true)
    await operator.rollback()
    await Promise.all([first.close(), second.close()])
  })

  it.each(['REPEATABLE READ', 'READ COMMITTED'])(
    'leaves the session to its renewals, and refuses a leader whose lease is over: %s',
    async (isolation) => {
      const election = candidate(url, 'guarded', 2000)
      const leadership = await election.campaign()
      const worker = await server.client()
      await worker.query(`SET SESSION TRANSACTION ISOLATION LEVEL ${isolation}`)
      expect(await holds(worker, leadership)).toBe(true)
      await operator.query(`SET SESSION innodb_lock_wait_timeout = 5`)
      await operator.query(`UPDATE guarded_session SET expires_at = '2000-01-01'`)
      await worker.rollback()
      expect(await holds(worker, leadership)).toBe(false)
      await worker.rollback()
      await election.close()
    },
  )
})

it('reports its version and its clock to `mandate doctor`', async () => {
  const facts = await mysqlFacts(url)
  expect(facts.version).toMatch(/^\d+\./)
  expect(Math.abs(Date.now() - (facts.wallMs ?? 0))).toBeLessThan(5000)
})
