import { inspect } from 'node:util'
import { createPool as createCallbackPool } from 'mysql2'
import { createPool, type PoolConnection } from 'mysql2/promise'
import { Pool } from 'pg'
import { expect, expectTypeOf, test } from 'vitest'
import { createMandate } from '../../src/app/index.ts'
import { memory } from '../../src/backends/memory.ts'
import { mysql } from '../../src/backends/mysql.ts'
import { postgres } from '../../src/backends/postgres.ts'
import { mysqlGuard, postgresGuard, type MysqlGuard } from '../../src/fencing/index.ts'
import { backendFromUrl } from '../../src/url/index.ts'

/** With an aborted signal, the object connects to nothing. */
const options = { name: 'shop', signal: AbortSignal.abort() }
const database = 'postgres://app:hunter2@127.0.0.1:1/shop'
const fence = { election: 'shop.loop.relay', scope: 'postgres:1', token: 7n }
const ofPrefix = postgresGuard({ elections: 'ops.mandate' }).sql(fence)

test("the guard of postgres() checks the tables of the backend's prefix, and listens to its pool", async () => {
  const pool = new Pool({ connectionString: database })
  const backend = postgres({ database: pool, prefix: 'ops.mandate' })
  await using shop = createMandate({ ...options, backend })
  expect(pool.listenerCount('acquire')).toBe(1)
  expect(shop.guard.sql(fence)).toBe(ofPrefix)
  expectTypeOf(shop.guard).toHaveProperty('transaction')
  expect(inspect([shop, backend], { depth: 10 })).not.toContain('hunter2')
})

test('with a URL, the guard has the statement but no transaction', async () => {
  await using shop = createMandate({ ...options, backend: postgres({ database, prefix: 'ops.mandate' }) })
  expect(shop.guard.sql(fence)).toBe(ofPrefix)
  expectTypeOf(shop.guard).not.toHaveProperty('transaction')

  await using ofUrl = createMandate({
    ...options,
    backend: await backendFromUrl('postgres://app@127.0.0.1:1/shop?prefix=ops.mandate'),
  })
  const guard = Reflect.get(ofUrl, 'guard') as ReturnType<typeof postgresGuard>
  expect(guard.sql(fence)).toBe(ofPrefix)
  await expect(guard.transaction(fence, () => {})).rejects.toMatchObject({
    details: { option: 'pool' },
    message: expect.stringContaining('postgres({ database: pool })'),
  })
})

test("the guard of mysql() checks the tables of the backend's prefix, and has transaction() only with a pool", async () => {
  const url = 'mysql://app:hunter2@127.0.0.1:1/shop'
  const ofMysql = { ...fence, scope: 'mysql:1' }
  const backend = mysql({ database: createPool(url), prefix: 'ops.mandate' })
  await using shop = createMandate({ ...options, backend })
  expect(shop.guard.sql(ofMysql)).toBe(mysqlGuard({ elections: 'ops.mandate' }).sql(ofMysql))
  expectTypeOf(shop.guard).toEqualTypeOf<MysqlGuard<PoolConnection>>()
  expect(inspect([shop, backend], { depth: 10 })).not.toContain('hunter2')

  await using withCallbacks = createMandate({
    ...options,
    backend: mysql({ database: createCallbackPool(url) }),
  })
  expectTypeOf(withCallbacks.guard).toEqualTypeOf<MysqlGuard<PoolConnection>>()

  await using withUrl = createMandate({ ...options, backend: mysql({ database: url }) })
  expectTypeOf(withUrl.guard).not.toHaveProperty('transaction')
  await expect((withUrl.guard as MysqlGuard).transaction(ofMysql, () => {})).rejects.toThrow(
    'mysql({ database: pool })',
  )
})

test('mysqlGuard() refuses a prefix that is missing or would be SQL, and a pool of another kind', () => {
  for (const given of [{}, { elections: 'a; DROP TABLE b' }, { elections: 'mandate', pool: new Pool() }])
    expect(() => mysqlGuard(given as never)).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
})

test("MySQL's statement has no text of a fence that could end a string or be a placeholder", () => {
  const text = "'; DROP TABLE b; -- ? $1 :a \\"
  const sql = mysqlGuard({ elections: 'mandate' }).sql({ token: 7n, election: text, scope: `mysql:${text}` })
  expect(sql).not.toMatch(/[;?$\\]|:a/)
})

test('a backend without a type, as from JavaScript, has the statement of its guard', async () => {
  const backend: ReturnType<typeof JSON.parse> = postgres({ database, prefix: 'ops.mandate' })
  await using shop = createMandate({ ...options, backend })
  expect(shop.guard.sql(fence)).toBe(ofPrefix)
})

test('without a guard, reading it throws, so that `guard?.check()` cannot pass', async () => {
  await using shop = createMandate({ ...options, backend: memory() })
  expectTypeOf(shop).not.toHaveProperty('guard')
  expect(() => Reflect.get(shop, 'guard')).toThrow(expect.objectContaining({ code: 'UNSUPPORTED' }))
  expect({ ...shop }).not.toHaveProperty('guard')
})

test("a guard that is given replaces the backend's, and anything else is refused", async () => {
  const guard = postgresGuard()
  await using shop = createMandate({ ...options, backend: postgres({ database }), guard })
  expect(shop.guard).toBe(guard)
  for (const given of [null, false, 'postgres'])
    expect(() => createMandate({ ...options, backend: memory(), guard: given })).toThrow(/guard/)
})
