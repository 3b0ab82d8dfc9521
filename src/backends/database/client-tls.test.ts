import pg from 'pg'
import { expect, it } from 'vitest'
import { mysqlOptions, pgOptions, redisOptions } from './client-tls.ts'
import { ignoredKeys } from './url-warnings.ts'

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

it('treats a missing file as an outage', () => {
  expect(() => mysqlOptions('mysql://h/db?ssl-ca=/missing.pem')).toThrow(
    expect.objectContaining({ code: 'BACKEND_UNAVAILABLE' }),
  )
})

it('warns that a URL which only prefers TLS is not encrypted', () => {
  expect(ignoredKeys({ database: 'mysql://h/db?ssl-mode=PREFERRED' })).toHaveLength(1)
  expect(ignoredKeys({ database: 'mysql://h/db?ssl-mode=REQUIRED' })).toEqual([])
})
