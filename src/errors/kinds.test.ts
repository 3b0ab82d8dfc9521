import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { kindOf, MandateError } from '../errors.ts'
import { commonKind, failureKinds } from './kinds.ts'

const unavailable = (cause: unknown) => new MandateError('BACKEND_UNAVAILABLE', 'no', {}, { cause })

it('the manual describes every kind', () => {
  const page = readFileSync(new URL('../../docs/reference/errors.md', import.meta.url), 'utf8')
  expect(failureKinds.filter((kind) => !page.includes(`\`${kind}\``))).toEqual([])
})

it('an unavailable backend has the kind of its cause, also through errors of other libraries', () => {
  const cause = new MandateError('BACKEND_UNAVAILABLE', 'no', {}, { kind: 'read-only' })
  expect(unavailable(new Error('query failed', { cause })).kind).toBe('read-only')
})

it('a cancelled request still counts as an outage', () => {
  expect(unavailable(new MandateError('CANCELLED', 'no', {})).kind).toBe('unavailable')
})

it.each([
  ['getaddrinfo ENOTFOUND certificate', 'unknown-host'],
  ['connect ECONNREFUSED 127.0.0.1:5432', 'unreachable'],
  ['self-signed certificate in certificate chain', 'untrusted-certificate'],
  ["Hostname/IP does not match certificate's altnames", 'untrusted-certificate'],
  ['certificate has expired', 'invalid-certificate'],
  ['SSL routines:ssl3_get_record:wrong version number', 'tls'],
  ['no answer from certificate-db', undefined],
])('translates "%s" to %s', (message, kind) => {
  expect(kindOf(new Error(message))).toBe(kind)
})

it('prefers the kind of a peer that refuses to that of one that is down', () => {
  const down = { kind: 'unreachable', reason: '' } as const
  expect(commonKind([down, { kind: 'peer-credentials', reason: '' }])).toBe('peer-credentials')
})
