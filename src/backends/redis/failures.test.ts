import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { failureOf } from './failures.ts'

it('keeps the password of a refused login out of the cause', () => {
  const command = { name: 'auth', args: ['app', 'hunter2'] }
  const failure = failureOf(Object.assign(new Error('WRONGPASS'), { command }), 'mandate')
  expect(failure).toMatchObject({ code: 'UNAUTHORIZED' })
  expect(inspect(failure, { depth: 5 })).not.toContain('hunter2')
})
