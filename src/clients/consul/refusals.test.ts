import { expect, it } from 'vitest'
import { consulRefusal } from './refusals.ts'

const facts = { target: 'http://agent:8500', what: 'the key a', rule: 'key "a" { policy = "write" }' }

it.each([
  [403, 'ACL not found', 'UNAUTHORIZED', /CONSUL_HTTP_TOKEN/],
  [403, 'Permission denied', 'FORBIDDEN', /key "a" \{ policy = "write" \}/],
  [403, 'Endpoint is blocked by agent configuration', 'FORBIDDEN', /blocks requests .*block_endpoints/],
  [403, 'Access is restricted', 'FORBIDDEN', /blocks requests .*allow_write_http_from/],
  // For a transaction, this error has the status of a conflict.
  [409, 'Permission denied', 'FORBIDDEN', /lacks key "a"/],
  [
    400,
    'Invalid query parameter: "ns" - Namespaces are a Consul Enterprise feature',
    'INVALID_OPTIONS',
    /ns/,
  ],
  [500, 'Invalid Session TTL 5s, must be between [10s=24h0m0s]', 'INVALID_OPTIONS', /session_ttl_min/],
  [500, 'No known Consul servers', 'BACKEND_UNAVAILABLE', /No known/],
  // This response comes from a web server that is not Consul.
  [404, 'Not Found', 'PROTOCOL_ERROR', /address is that of an agent/],
  [502, '<h1>\r\nBad\u001B[2J', 'BACKEND_UNAVAILABLE', /<h1> Bad\\x1b/],
  // This limit applies to all servers, so trying another one would not help.
  [503, 'rate limit exceeded, try again later', 'BACKEND_UNAVAILABLE', /request_limits/],
  // The answer of Consul 1.21.5 to a key with a colon.
  [
    500,
    'invalid key name, keys should respect the "^[a-zA-Z0-9,_./\\-?&=]+$" format',
    'INVALID_NAME',
    /the key a.*another name/,
  ],
])('%i %s is %s', (status, text, code, message) => {
  const refusal = consulRefusal({ status, text }, facts)
  expect([refusal?.code, refusal?.message]).toEqual([code, expect.stringMatching(message)])
})

it('names every limit that may have caused an HTTP 429', () => {
  const { message } = consulRefusal({ status: 429, text: '' }, facts)!
  expect(message).toContain('the key a: HTTP 429: Consul limits requests')
  for (const limit of ['rpc_rate', 'request_limits', 'http_max_conns_per_client'])
    expect(message).toContain(limit)
})

it('leaves a conflict between keys for the caller to handle', () => {
  expect(consulRefusal({ status: 409, text: 'lock is already held' }, facts)).toBeUndefined()
})
