/** The guard with lists of locks, and with a token that it has only borrowed. */
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { createMandate, type Lock, type LockList } from '../../../src/app/index.ts'
import { postgres } from '../../../src/backends/postgres.ts'
import { postgresGuard } from '../../../src/fencing/postgres-guard.ts'
import { PostgresServer } from '../postgres.ts'

const LOST = { code: 'LEADERSHIP_LOST' }

let server: PostgresServer
let pool: pg.Pool

beforeAll(async () => {
  server = await PostgresServer.start()
  pool = new pg.Pool({ connectionString: server.url })
  await pool.query(postgresGuard().schema)
})
afterAll(async () => {
  await pool.end()
  await server.close()
})

describe.each([
  ['elections', { elections: 'mandate' }],
  ['table', {}],
])('with %s, the guard', (kind, options) => {
  function application() {
    const guard = postgresGuard({ ...options, pool })
    const backend = postgres({ database: server.url, leaseMs: 4000, onBackgroundFailure: () => undefined })
    const shop = createMandate({ name: kind, backend, logger: false })
    onTestFinished(() => backend.close())
    const write = (held: Lock | LockList): Promise<string> => guard.transaction(held, () => 'written')
    return { shop, guard, write }
  }

  it.each(['a', 'b', 'c'])('refuses a list whose name %s has had a later holder', async (name) => {
    const { shop, guard, write } = application()
    const list = await shop.acquireLock(['c', 'a', 'b'])
    const client = await pool.connect()
    onTestFinished(() => client.release())
    const inTransaction = async (check: () => Promise<unknown>): Promise<unknown> => {
      await client.query('BEGIN')
      return check().finally(() => client.query('ROLLBACK'))
    }
    await inTransaction(() => client.query(guard.sql(list)))
    expect(await write(list)).toBe('written')

    const former = list.locks.find((lock) => lock.name === name)!
    await list.release()
    await using current = await shop.acquireLock(['c', 'a', 'b'])
    await write(current)
    const mixed = { locks: current.locks.map((lock) => (lock.name === name ? former : lock)) }
    const refusal = { ...LOST, details: { election: former.electionName } }
    await expect(guard.transaction(mixed, () => expect.unreachable())).rejects.toMatchObject(refusal)
    await expect(inTransaction(() => guard.check(client, mixed))).rejects.toMatchObject(refusal)
    const error = await inTransaction(() => client.query(guard.sql(mixed))).catch((each: unknown) => each)
    expect(guard.refusalOf(error, mixed)).toMatchObject(refusal)
  })

  it('leaves the tokens unread after a commit, and refuses a former holder all the same', async () => {
    const { shop, write } = application()
    const list = await shop.lock(['x', 'y'], (held) => write(held).then(() => held))
    expect(list.toJSON().locks.map(({ token }) => token)).toEqual([null, null])
    await expect(write(list)).rejects.toMatchObject(LOST)
    await expect(write(list.locks[0]!)).rejects.toMatchObject(LOST)
  })

  it('makes the next holder wait for a transaction that the work has left open', async () => {
    const { shop, guard } = application()
    const [begun, commits] = [Promise.withResolvers<void>(), [] as string[]]
    const slow = async (client: pg.PoolClient): Promise<void> => {
      begun.resolve()
      await client.query('SELECT pg_sleep(0.3)')
      commits.push('former')
    }
    const [{ open, lock }] = await Promise.all([
      shop.lock('open', async (held) => {
        const left = guard.transaction(held, slow)
        await begun.promise
        return { open: left, lock: held }
      }),
      shop.lock('open', (held) => guard.transaction(held, () => commits.push('next'))),
    ])
    await open
    expect([commits, lock.toJSON().token]).toEqual([['former', 'next'], expect.any(String)])
  })

  it.each(['transaction', 'check'] as const)(
    'shows a block its loss through %s(), so that the disposer is silent',
    async (how) => {
      const [own, other] = [application(), application()]
      const client = await pool.connect()
      onTestFinished(() => client.query('ROLLBACK').then(() => client.release()))
      const block = async (): Promise<void> => {
        await using list = await own.shop.acquireLock(['p', 'q'], { timeoutMs: 1 })
        await other.shop.lock(['p', 'q'], other.write)
        if (how === 'transaction') await own.write(list)
        else await client.query('BEGIN').then(() => own.guard.check(client, list))
      }
      await expect(block()).rejects.toMatchObject(LOST)
    },
  )
})
