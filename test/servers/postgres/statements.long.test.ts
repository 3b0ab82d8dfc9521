import { expect, it, onTestFinished, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { statementsFor } from '../../../src/backends/postgres/statements.ts'
import { PostgresTable } from '../../../src/backends/postgres/table.ts'
import { createElection } from '../../../src/election/election.ts'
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

it('proclaim outlasts a short lock of the row, and gives up at a lasting one', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const election = createElection({ name: 'billing', backend: postgres({ database: server.url }) })
  onTestFinished(() => election.close())
  const leadership = await election.campaign()
  const rival = await server.client()
  await rival.query('BEGIN; SELECT FROM mandate_election FOR UPDATE')
  expect(await leadership.proclaim({ address: 'old' })).toBe('unknown')
  const { publish } = PostgresTable.prototype
  const spy = vi.spyOn(PostgresTable.prototype, 'publish')
  onTestFinished(() => spy.mockRestore())
  spy.mockImplementationOnce(function (this: PostgresTable, ...given) {
    return publish.apply(this, given).finally(() => void rival.query('COMMIT'))
  })
  expect(await leadership.proclaim({ address: 'new' })).toBe('done')
  expect(await election.current()).toMatchObject({ leader: { metadata: { address: 'new' } } })
})
