import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { lastingCause } from '../../errors.ts'
import { failureOf } from './failures.ts'

it('keeps the password of a refused login out of the cause', () => {
  const command = { name: 'auth', args: ['app', 'hunter2'] }
  const failure = failureOf(Object.assign(new Error('WRONGPASS'), { command }), 'mandate')
  expect(failure).toMatchObject({ code: 'UNAUTHORIZED' })
  expect(inspect(failure, { depth: 5 })).not.toContain('hunter2')
})

it.each([
  [new Error('All sentinels are unreachable. Last error: ERR No such master with that name'), 'server-error'],
  [
    Object.assign(new Error('Failed to refresh slots cache.'), {
      lastNodeError: new Error('ERR This instance has cluster support disabled'),
    }),
    'server-error',
  ],
  [new Error('READONLY You cannot write against a read only replica.'), 'read-only'],
  [new Error('OOM command not allowed'), 'store-full'],
])('does not mistake a refusal for an outage: %s', (error, kind) => {
  expect(failureOf(error, 'mandate')).toMatchObject({ code: 'BACKEND_UNAVAILABLE', kind })
})

it.each(['asking', 'cluster|slots'])('advises all rights of a cluster if %s is refused', (command) => {
  const refusal = new Error(`NOPERM this user has no permissions to run the '${command}' command`)
  expect(String(failureOf(refusal, 'mandate'))).toContain('+cluster|slots +cluster|info +asking')
})

it.each(['write EPIPE', 'the connection was closed'])('names the likely causes of "%s"', (text) => {
  expect(String(failureOf(new Error(text), 'mandate'))).toContain("'maxclients', in protected mode")
  expect(lastingCause(failureOf(new Error(text), 'mandate'))).toBeUndefined()
})

it('does not blame TLS for the reset of a connection that worked', () => {
  expect(String(failureOf(new Error('read ECONNRESET'), 'mandate'))).not.toContain('TLS')
})

it.each(['Failed to refresh slots cache.', 'All sentinels are unreachable'])(
  'names TLS, whose errors ioredis hides behind "%s"',
  (text) => expect(String(failureOf(new Error(text), 'mandate'))).toContain('TLS options'),
)
