import { expect, it, vi } from 'vitest'
import { sqlFailure } from '../database/sql-failure.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { MYSQL } from './error-codes.ts'
import { MysqlTable } from './table.ts'

it('shows how to send a password to a server that takes it over TLS only', () => {
  const error = Object.assign(new Error('needs the public key'), { code: 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED' })
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({
    code: 'UNAUTHORIZED',
    message: expect.stringContaining('sslmode=require'),
  })
})

/** A table whose reads fail with `code`. */
function failingWith(code: string) {
  const abandon = vi.fn(() => Promise.resolve())
  const query = async (text: string) => {
    if (text.startsWith('SELECT')) throw Object.assign(new Error(code), { code })
    return []
  }
  const source = {
    isPool: false,
    connect: async () => ({ query, close: abandon, locks: new Set<string>(), threadId: 1 }),
  }
  const table = new MysqlTable(source, 'mandate', {
    env: { clock: manualClock() },
    connectMs: 1000,
    leaseMs: 1000,
  } as never)
  return { abandon, prepared: table.create(undefined, { signal: new AbortController().signal }) }
}

it('disconnects from a Galera node that has lost its cluster', async () => {
  const { abandon, prepared } = failingWith('ER_UNKNOWN_COM_ERROR')
  await expect(prepared).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
  expect(abandon).toHaveBeenCalled()
})

it('treats new tables that are missing on a replica as an outage', async () => {
  await expect(failingWith('ER_NO_SUCH_TABLE').prepared).rejects.toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    message: expect.stringContaining('reads to replicas'),
  })
})
