import { expect, test } from 'vitest'
import { fromObject, parse } from '../../test/support/backend-descriptions.ts'
import { backendFrom } from './backend-from.ts'

test('parses an agent and a prefix', () => {
  expect(parse('consul://127.0.0.1:8500/prefix')).toEqual({
    type: 'consul',
    address: '127.0.0.1:8500',
    prefix: 'prefix',
  })
})

test('maps every query parameter to its option', () => {
  const url =
    'consul://agent/a/b?ttl=15s&check=3s&lock-delay=500ms&serf-health=false&dc=eu&ns=team&layout=key&scope=blue&token-base=9'
  expect(parse(url)).toEqual({
    type: 'consul',
    address: 'agent',
    prefix: 'a/b',
    ttlMs: 15_000,
    checkMs: 3000,
    lockDelayMs: 500,
    serfHealth: false,
    datacenter: 'eu',
    namespace: 'team',
    layout: 'key',
    scope: 'blue',
    tokenBase: '9',
  })
})

test('resolves certificate paths against the base directory', () => {
  expect(parse('consul://agent?tls-ca=ca.pem')).toEqual({
    type: 'consul',
    address: 'agent',
    tls: { caFile: '/base/ca.pem' },
  })
  expect(parse('consul://[::1]:9?tls=true')).toMatchObject({ address: '[::1]:9', tls: true })
})

test.each([
  ['consul://a,b', /one agent/],
  ['consul://a/team&token=x', /a query parameter is in the path/],
  ['consul://x@a', /have ids before addresses/],
  ['consul://a?ttl=10', /has no unit/],
  ['consul://a?layout=deep', /use lock or key/],
  ['consul://a?token=s3cret', /is a secret/],
  ['consul://a?wait=1s', /unknown key 'wait'; expected one of ttl, check/],
])('%s is refused', (url, message) => {
  expect(() => parse(url)).toThrow(message)
})

test('an object in a file has the same result as the URL', () => {
  const value = {
    type: 'consul',
    address: 'agent:8500',
    prefix: 'p',
    ttl: '10s',
    check: '3s',
    tls: { caFile: 'ca.pem' },
  }
  expect(fromObject(value)).toEqual({
    problems: [],
    description: parse('consul://agent:8500/p?ttl=10s&check=3s&tls-ca=ca.pem'),
  })
})

test('all problems of an object are reported together', () => {
  const value = { type: 'consul', ttl: 5, serfHealth: 'maybe', namespace: 7, color: 'red', tls: true }
  expect(fromObject(value).problems).toEqual([
    expect.stringContaining("ttl: '5' has no unit"),
    expect.stringContaining("serfHealth: 'maybe' is neither true nor false"),
    expect.stringContaining('namespace is 7 where a string is expected: put it in quotes'),
    expect.stringContaining("unknown key 'color'"),
  ])
})

test('reads a certificate from its file, and names a file that is missing', async () => {
  const description = parse('consul://agent?tls-ca=none.pem')
  const context = { warn: () => undefined, onBackgroundFailure: () => undefined }
  await expect(backendFrom(description, context)).rejects.toThrow('/base/none.pem')
})

test('accepts an address that was copied from a browser, and a quoted boolean', () => {
  expect(fromObject({ type: 'consul', address: ' http://agent:8500/ ', serfHealth: 'true' })).toEqual({
    problems: [],
    description: { type: 'consul', address: 'http://agent:8500/', serfHealth: true },
  })
})
