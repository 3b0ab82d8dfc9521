import { expect, it } from 'vitest'
import { isLoginCached } from './facts.ts'

const user = "CREATE USER `app`@`%` IDENTIFIED WITH 'caching_sha2_password' AS '<secret>'"
const plain = { password: 'secret', ssl: false, allowPublicKeyRetrieval: false }

it.each([
  ['without TLS', true, user, plain],
  ['with TLS', false, user, { ...plain, ssl: {} }],
  ['without a password', false, user, { ...plain, password: undefined }],
  ['with an older mysql2', false, user, { password: 'secret' }],
  ['with another plugin', false, user.replace('caching_sha2', 'mysql_native'), plain],
])('a login to MySQL %s depends on the cache of the server: %s', (_, expected, createUser, config) => {
  expect(isLoginCached(createUser, config)).toBe(expected)
})
