import { devNull } from 'node:os'
import type { ConnectionOptions } from 'node:tls'
import { promisify } from 'node:util'
import pg from 'pg'
import { expect, it } from 'vitest'
import { mongodbOptions, mysqlOptions, pgOptions, redisOptions } from './client-tls.ts'

it('gives ioredis timeouts and the family as numbers, and leaves out tls=false', () => {
  expect(redisOptions('redis://h/2?connectTimeout=10000&family=0&tls=false')).toEqual({
    address: 'redis://h/2',
    options: { connectTimeout: 10_000, family: 0 },
  })
  expect(redisOptions('rediss://:a@h?commandTimeout=0')).toEqual({
    address: 'rediss://:a@h',
    options: { tls: {} },
  })
})

it('keeps the settings for TLS when pg negotiates it directly', () => {
  const client = new pg.Client(pgOptions('postgres://h/db?sslmode=no-verify&sslnegotiation=direct'))
  expect(client).toMatchObject({
    connectionParameters: { ssl: { rejectUnauthorized: false }, sslnegotiation: 'direct' },
  })
})

function checksOf(config: pg.ClientConfig): string {
  const ssl = new pg.Client(config).ssl as boolean | ConnectionOptions
  if (typeof ssl === 'boolean') return ssl ? 'name' : 'no TLS'
  if (ssl.rejectUnauthorized === false) return 'nothing'
  return ssl.checkServerIdentity === undefined ? 'name' : 'authority'
}

it.each([
  'sslmode=disable',
  'sslmode=allow',
  'sslmode=prefer',
  'sslmode=require',
  'sslmode=no-verify',
  'sslmode=verify-full',
  'sslmode=verify-ca&sslrootcert=FILE',
  'sslmode=require&sslrootcert=FILE',
  'sslmode=require&ssl=no-verify',
  'ssl=true',
  'ssl=no-verify',
  'ssl=no-verify&sslrootcert=FILE',
])('checks as much as pg itself does for %s', (query) => {
  // Nothing connects, so any file will do as the CA.
  const keys = query.replace('FILE', encodeURIComponent(import.meta.filename))
  for (const more of ['', '&uselibpqcompat=true', '&sslaccept=accept_invalid_certs']) {
    const connectionString = `postgres://h/db?${keys}${more}`
    expect([more, checksOf(pgOptions(connectionString))]).toEqual([more, checksOf({ connectionString })])
  }
})

it.each([
  ['sslmode=verify-full&sslrootcert=FILE', "sslmode='verify-full' sslrootcert='FILE'"],
  ['sslmode=require', "sslmode='verify-full'"],
  ['sslmode=verify-ca&uselibpqcompat=true&sslrootcert=FILE', "sslmode='verify-ca' sslrootcert='FILE'"],
  ['sslmode=no-verify&sslrootcert=FILE', "sslmode='require'"],
  ['sslcert=FILE&sslkey=FILE', "sslmode='verify-full' sslkey='FILE' sslcert='FILE'"],
])('passes %s on to pg-native', async (query, keys) => {
  const client = new pg.Client(pgOptions(`postgres://127.0.0.1/db?${query.replaceAll('FILE', devNull)}`))
  // `pg-native` is not installed, but the JavaScript client can build the same connection string for libpq.
  const parameters = Reflect.get(client, 'connectionParameters') as {
    getLibpqConnectionString(done: (error: Error | null, text: string) => void): void
  }
  const text = await promisify(parameters.getLibpqConnectionString.bind(parameters))()
  expect(text).toContain(` ${keys.replaceAll('FILE', devNull)} dbname=`)
})

it('checks the host name if the CA file is empty', () => {
  const keys = `sslmode=verify-ca&uselibpqcompat=true&sslrootcert=${devNull}`
  expect(checksOf(pgOptions(`postgres://h/db?${keys}`))).toBe('name')
  expect(mysqlOptions(`mysql://h/db?${keys}`).ssl?.verifyIdentity).toBe(true)
})

it.each([
  ['mongodb://a,b/db?tls=true&replicaSet=rs', 'mongodb://a,b/db?replicaSet=rs', { tls: true }],
  ['mongodb://h/db?tlsCAFile=ca.pem', 'mongodb://h/db?tlsCAFile=ca.pem', { tls: true }],
  ['mongodb+srv://h/db?tls=false', 'mongodb+srv://h/db', { tls: false }],
  ['mongodb+srv://h/db?lease=5s&prefix=ops', 'mongodb+srv://h/db', {}],
])('gives MongoClient the TLS of %s, and only keys that it knows', (url, address, options) => {
  expect(mongodbOptions(url)).toEqual({ address, options })
})

it('treats a missing file as an outage', () => {
  expect(() => mysqlOptions('mysql://h/db?ssl-ca=/missing.pem')).toThrow(
    expect.objectContaining({ code: 'BACKEND_UNAVAILABLE' }),
  )
})

it('gives ioredis a scheme that it knows, and keeps the TLS of valkeys', () => {
  expect(redisOptions('valkey://h/2')).toEqual({ address: 'redis://h/2', options: {} })
  expect(redisOptions('valkeys://h')).toEqual({ address: 'rediss://h', options: { tls: {} } })
})

it.each(['/run/my.sock', '(/run/my.sock)', '%2Frun%2Fmy.sock'])("reads Prisma's socket=%s", (socket) => {
  expect(mysqlOptions(`mysql://h/db?socket=${socket}`)).toEqual({
    uri: 'mysql://h/db',
    socketPath: '/run/my.sock',
  })
})
