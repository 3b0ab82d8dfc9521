import { expect, it } from 'vitest'
import { loadClient } from './load-client.ts'

const failing = (fields: object) =>
  loadClient('pg', () => Promise.reject(Object.assign(new Error('no'), fields)))

it.each([
  [{ code: 'ERR_MODULE_NOT_FOUND' }, 'is not installed'],
  [{}, 'cannot be loaded (Error: no)'],
])('refuses a client that fails with %j', async (fields, problem) => {
  await expect(failing(fields)).rejects.toMatchObject({
    code: 'INVALID_OPTIONS',
    message: expect.stringContaining(problem),
  })
})

it('passes on an error of the system, which may pass', async () => {
  await expect(failing({ code: 'EMFILE', syscall: 'open' })).rejects.toMatchObject({ code: 'EMFILE' })
})
