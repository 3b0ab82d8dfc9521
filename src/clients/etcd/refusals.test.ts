import { expect, it } from 'vitest'
import { refusalOf } from './refusals.ts'

it.each([
  ['etcdserver: invalid auth token', 'login'],
  ['etcdserver: revision of auth store is old', 'login'],
  // Access control was enabled while the client ran.
  ['etcdserver: user name is empty', 'login'],
  ['etcdserver: authentication is not enabled', 'no-users'],
  ['etcdserver: requested lease not found', 'lease-gone'],
  ['etcdserver: request timed out', 'busy'],
  ['etcdserver: no leader', 'busy'],
])("'%s' means %s", (output, is) => {
  expect(refusalOf(output)?.is).toBe(is)
})

it.each([
  ['etcdserver: authentication failed, invalid user ID or password', 'UNAUTHORIZED'],
  ['CommonName of client sending a request against gateway will be ignored', 'UNAUTHORIZED'],
  ['etcdserver: permission denied', 'FORBIDDEN'],
  ['etcdserver: too many operations in txn request', 'LIMIT_EXCEEDED'],
  ['etcdserver: request is too large', 'LIMIT_EXCEEDED'],
  ['etcdserver: duplicate key given in txn request', 'INVALID_OPTIONS'],
  ['etcdserver: key is not provided', 'INVALID_OPTIONS'],
])("'%s' is final: %s", (output, code) => {
  expect(refusalOf(output)).toMatchObject({ is: 'final', error: { code } })
})

it('says how to make room in a full store', () => {
  const refusal = refusalOf('etcdserver: mvcc: database space exceeded')
  expect(refusal).toMatchObject({ is: 'busy', reason: expect.stringContaining('alarm disarm') })
})

it('returns undefined for an error that does not come from etcd', () => {
  expect(refusalOf('connect ECONNREFUSED 127.0.0.1:2379')).toBeUndefined()
})
