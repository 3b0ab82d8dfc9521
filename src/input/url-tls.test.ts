import { expect, it } from 'vitest'
import { DatabaseUrl } from './database-url.ts'
import { tlsOf } from './url-tls.ts'

const read = (url: string) => tlsOf(DatabaseUrl.parse(url)!)

it.each([
  ['postgres://h/db', 'client'],
  ['postgres://h/db?tls=false', 'client'],
  ['postgres://h/db?ssl=0', 'off'],
  ['postgres://h/db?sslmode=disable&sslrootcert=ca.pem\r', 'off'],
  ['postgres://h/db?sslmode=prefer', 'verify-full'],
  ['postgres://h/db?sslmode=require', 'verify-full'],
  ['postgres://h/db?sslmode=require&uselibpqcompat=true', 'encrypt'],
  ['postgres://h/db?sslmode=require&uselibpqcompat=true&sslrootcert=ca.pem', 'verify-ca'],
  ['postgres://h/db?sslmode=no-verify&ssl=true', 'encrypt'],
  ['postgres://h/db?sslmode=verify-ca', 'verify-full'],
  ['postgres://h/db?sslrootcert=system', 'verify-full'],
  ['mysql://h/db?ssl-mode=DISABLED', 'off'],
  ['mysql://h/db?ssl-mode=PREFERRED', 'optional'],
  ['mysql://h/db?ssl-mode=REQUIRED', 'encrypt'],
  ['mysql://h/db?ssl-mode=REQUIRED&ssl-ca=ca.pem', 'verify-ca'],
  ['mysql://h/db?ssl-mode=REQUIRED&sslaccept=strict', 'verify-full'],
  ['mysql://h/db?useSSL=true', 'encrypt'],
  ['mysql://h/db?useSSL=true&verifyServerCertificate=true', 'verify-full'],
  ['redis://h?tls=false', 'client'],
  ['rediss://h?sslmode=disable', 'verify-full'],
  ['rediss://h?sslmode=no-verify', 'encrypt'],
])('reads %j as %s', (url, mode) => expect(read(url).mode).toBe(mode))

it.each([
  'ssl=True',
  'ssl=require',
  'tls=1',
  'sslMode=VERIFY_IDENTITY',
  'ssl_mode=required',
  'sslmode=requier',
  'requireSSL=true',
  'sslaccept=accept_invalid_certs',
  'tls-ca=ca.pem',
  'tls=false&sslmode=require',
  'a=1?sslmode=require',
  'a=1&amp;sslmode=require',
])('%s turns TLS on for every database', (query) => {
  for (const scheme of ['postgres', 'mysql', 'redis'])
    expect(['encrypt', 'verify-ca', 'verify-full']).toContain(read(`${scheme}://h/0?${query}`).mode)
})

it.each([
  'mysql://h/db?ssl={"minVersion":"TLSv1.3"}',
  'mysql://h/db?ssl=Amazon%20RDS',
  'redis://h?tls=RedisCloudFixed',
])('leaves the settings in %s to the client', (url) => {
  const { mode, rest } = read(`${url}&sslmode=require`)
  expect([mode, rest.reveal()]).toEqual(['client', url])
})

it('finds the files, and keeps the other keys as they were written', () => {
  const { rest, ...tls } = read('redis://h?sslrootcert=%2Fca&name=a%20b+c&sslcert=cert&tls-key=key')
  expect(tls).toEqual({ mode: 'verify-full', caFile: '/ca', certFile: 'cert', keyFile: 'key' })
  expect(rest.reveal()).toBe('redis://h?name=a%20b+c')
  expect(read('postgres://h/db?sslrootcert=system').caFile).toBeUndefined()
  expect(read('mysql://h/db?sslcert=ca')).toMatchObject({ caFile: 'ca', certFile: undefined })
})
