import { expect, it, vi } from 'vitest'
import { sqlFailure } from '../database/sql-failure.ts'
import { MYSQL, MysqlTable } from './table.ts'

it('shows how to send a password to a server that takes it over TLS only', () => {
  const error = Object.assign(new Error('needs the public key'), { code: 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED' })
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({
    code: 'UNAUTHORIZED',
    message: expect.stringContaining('ssl={}'),
  })
})

/** A table whose reads fail with `code`. */
function failingWith(code: string) {
  const abandon = vi.fn()
  const query = async (text: string) => {
    if (text === 'read') throw Object.assign(new Error(code), { code })
    return []
  }
  const link = { run: (_: unknown, use: (...given: unknown[]) => unknown) => use({ query }, abandon) }
  const table = new MysqlTable({ link, statements: { scope: 'read', schema: ['create'] } } as never)
  return { abandon, prepared: table.prepare({ signal: new AbortController().signal }) }
}

it('leaves a node of Galera that has lost its cluster', async () => {
  const { abandon, prepared } = failingWith('ER_UNKNOWN_COM_ERROR')
  await expect(prepared).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  expect(abandon).toHaveBeenCalled()
})

it('takes new tables that a replica lacks for an outage', async () => {
  await expect(failingWith('ER_NO_SUCH_TABLE').prepared).rejects.toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    message: expect.stringContaining('reads to replicas'),
  })
})
