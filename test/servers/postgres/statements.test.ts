import { expect, it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { statementsFor } from '../../../src/backends/postgres/statements.ts'
import { PostgresServer } from '../postgres.ts'

it('join answers with the renewal that it had to wait for', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const backend = postgres({ database: server.url })
  await backend.share({ candidateId: 'creates the tables' }, {})
  await backend.close()
  const { join, renew } = statementsFor('mandate')
  const [first, second] = [await server.client(), await server.client()]
  await first.query(join, ['a', 'old', 100_000, 1000])
  await first.query('BEGIN')
  await first.query(renew, ['old', 900_000])
  const joining = second.query(join, ['a', 'new', 1000, 1000])
  const waiters = async () => (await first.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount
  await expect.poll(waiters, { timeout: 30_000 }).toBe(1)
  await first.query('COMMIT')
  expect(Number((await joining).rows[0].answer)).toBeGreaterThan(100_000)
})
