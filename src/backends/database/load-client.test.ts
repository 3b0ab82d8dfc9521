import { expect, it } from 'vitest'
import { loadFailure } from './load-client.ts'

const failing = (fields: object) => loadFailure('pg', Object.assign(new Error('no'), fields))

it.each([
  [{ code: 'ERR_MODULE_NOT_FOUND' }, 'is not installed'],
  [{}, 'cannot be loaded (Error: no)'],
])('refuses a client that fails with %j', (fields, problem) => {
  expect(failing(fields)).toMatchObject({
    code: 'INVALID_OPTIONS',
    message: expect.stringContaining(problem),
  })
})

it('passes on a system error, which may be temporary', () => {
  expect(failing({ code: 'EMFILE', syscall: 'open' })).toMatchObject({ code: 'EMFILE' })
})
