import { createPoolCluster } from 'mysql2'
import { createPoolCluster as createPromiseCluster } from 'mysql2/promise'
import { expect, it } from 'vitest'
import { mysql } from '../backends/mysql.ts'
import { postgres } from '../backends/postgres.ts'
import { redis } from '../backends/redis.ts'
import { DatabaseUrl } from './database-url.ts'
import { ignoredKeys } from '../backends/database/url-warnings.ts'

it.each([
  'postgres://app:aB/c@h/shop',
  'postgres://app:a#b@h/shop',
  'redis://:aB?c@h:6379',
  'redis://:a%c@h',
  'redis://:Xk7%b2Qz@h',
  'postgres://app:Xk7%b2Qz@h/shop',
  'postgres://app:a%zz%99@h/shop',
  'postgres://a%ff:b@h/shop',
  'postgres://app:P@ss#@h/shop',
  'postgres://app:P@ss/word@h/shop',
  'postgres://app:2024?Winter@h/shop',
  'postgres://app:126?3NMq=IlQ@h/shop',
  'postgres://app@h/shop&password=x',
  'postgres://app@h/shop password=x',
  'redis://h/0&prefix=shop',
])('%s is refused at once, because no client can read it', (database) => {
  const create = database.startsWith('redis') ? redis : postgres
  expect(() => create({ database })).toThrow(/in its password, write \/ as %2F/)
})

it.each([
  ...['postgres://app:a%zz@h/shop', 'postgres://app@/shop?host=/tmp', 'postgres:///shop', 'redis://h'],
  ...['postgres://app:a%zz%b2@h/shop', 'postgres://app:%C3%A4@h/shop', 'redis://:%C3%A4@h'],
  ...['postgres://app:Ärger 1@h/shop', 'postgres://app:50%€@h/shop', 'redis://h/a%'],
  ...['postgres://%2Fvar%2Frun/shop', 'mysql://app:a%2Fb@h/shop', 'postgres://app:a b@h/shop'],
  ...['postgres://app:P@ss@h/shop', 'postgres://h/shop@eu', 'postgres://h/shop?user=a@b'],
  ...['postgres://h:5432?application_name=a@b', 'redis://h:6379?password=p@ss'],
  ...['postgres://h:5432/shop?role=app@corp', 'redis://h:6379?keyPrefix=a@b:'],
])('%s is accepted', (url) => expect(DatabaseUrl.parse(url)?.reveal()).toBe(url))

it('warns about URL parameters that only the CLI reads, unless the options have the same values', async () => {
  const database = 'postgres://127.0.0.1:1/shop?lease=5s&prefix=shop'
  const reports: string[] = []
  const backend = postgres({ database, onBackgroundFailure: ({ error }) => void reports.push(String(error)) })
  await backend.start().catch(() => undefined)
  await backend.close()
  expect(reports.slice(0, 2)).toEqual([
    expect.stringContaining('prefix=shop applies only'),
    expect.stringContaining('lease= applies only'),
  ])
  expect(ignoredKeys({ database, prefix: 'shop', leaseMs: 5000 })).toEqual([])
  expect(ignoredKeys({ database: 'redis://h?prefix=mandate' })).toEqual([])
})

it.each([
  '',
  '"postgres://app:hunter2@h/shop"',
  ' postgres://app:hunter2@h/shop',
  'jdbc:postgresql://h/shop',
  'app:hunter2@h/shop',
])('refuses the URL %j without quoting it', (database) => {
  expect(() => postgres({ database })).toThrow(expect.objectContaining({ code: 'INVALID_OPTIONS' }))
  expect(() => postgres({ database })).not.toThrow('hunter2')
})

it('warns if the path of a Redis URL is not a number', () => {
  expect(String(ignoredKeys({ database: 'redis://h/shop' }))).toContain('number of a database')
  for (const database of ['redis://h', 'redis://h/', 'rediss://:a@h:1/2?family=0', 'redis://h?path=/a'])
    expect(ignoredKeys({ database })).toEqual([])
})

it("warns about Prisma's schema parameter, unless the prefix names a schema", () => {
  const database = 'postgres://h/shop?schema=staging'
  expect(String(ignoredKeys({ database }))).toContain("'staging.mandate'")
  expect(ignoredKeys({ database, prefix: 'staging.mandate' })).toEqual([])
  expect(ignoredKeys({ database: 'postgres://h/shop?schema=public' })).toEqual([])
})

it.each([
  ['mariadb', { getConnection: true, importFile: true }],
  ['mysql', { getConnection: true, _allConnections: [] }],
])('a pool of the package %s is refused at once', (_, database) => {
  expect(() => mysql({ database: database as never })).toThrow('a mysql2 pool or connection')
})

it('a pool cluster of mysql2 is refused only if it has callbacks', () => {
  for (const database of [createPoolCluster(), createPoolCluster().of('*')])
    expect(() => mysql({ database: database as never })).toThrow('a mysql2 pool or connection')
  expect(() => mysql({ database: createPromiseCluster().of('*') })).not.toThrow()
})

it.each([postgres, mysql, redis])('%o names the fix for a URL object and for a promise', (backend) => {
  expect(() => backend({ database: new URL(`${backend.name}://h/0`) as never })).toThrow('give its `href`')
  expect(() => backend({ database: Promise.resolve({}) as never })).toThrow('await it first')
})
