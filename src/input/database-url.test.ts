import { createPoolCluster } from 'mysql2'
import { createPoolCluster as createPromiseCluster } from 'mysql2/promise'
import { expect, it } from 'vitest'
import { mysql } from '../backends/mysql.ts'
import { postgres } from '../backends/postgres.ts'
import { redis } from '../backends/redis.ts'
import { DatabaseUrl } from './database-url.ts'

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

it.each([
  'postgres://app:hunter2@a:5432,b:5432/shop',
  'postgresql://a,b/shop?target_session_attrs=read-write',
])('%s is refused because of its two hosts', (database) =>
  expect(() => postgres({ database })).toThrow('name only one host'),
)

it('reads mariadb and valkey as the schemes of the servers that they replace', () => {
  const schemes = ['mariadb://h', 'valkey://h', 'VALKEYS://h'].map((url) => DatabaseUrl.parse(url)?.scheme)
  expect(schemes).toEqual(['mysql', 'redis', 'rediss'])
  expect(String(DatabaseUrl.parse('valkeys://hunter2@h'))).not.toContain('hunter2')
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
