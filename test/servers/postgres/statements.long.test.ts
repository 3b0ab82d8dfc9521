import { expect, it, onTestFinished, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { PostgresTable } from '../../../src/backends/postgres/table.ts'
import { createElection } from '../../../src/election/election.ts'
import { PostgresServer } from '../postgres.ts'

it('a locked row keeps no other election of its batch from being won or released', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const errors: unknown[] = []
  const backend = postgres({
    database: server.url,
    onBackgroundFailure: ({ error }) => void errors.push(error),
  })
  onTestFinished(() => backend.close())
  const elections = ['free', 'locked'].map((name) => createElection({ name, backend }))
  const first = await Promise.all(elections.map((election) => election.campaign()))
  const rival = await server.client()
  await rival.query("BEGIN; SELECT FROM mandate_election WHERE name = 'locked' FOR SHARE")
  await Promise.all(first.map((leadership) => leadership.resign()))
  await expect.poll(() => errors).toContainEqual(expect.objectContaining({ kind: 'locked' }))
  const second = elections.map((election) => election.campaign())
  expect((await Promise.race(second)).electionName).toBe('free')
  await rival.query('COMMIT')
  await Promise.all(second)
})

it('a release outlasts a short lock of the row without reporting a failure', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const onBackgroundFailure = vi.fn<() => void>()
  const backend = postgres({ database: server.url, onBackgroundFailure })
  const election = createElection({ name: 'billing', backend })
  onTestFinished(() => election.close())
  const leadership = await election.campaign()
  const rival = await server.client()
  await rival.query('BEGIN; SELECT FROM mandate_election FOR UPDATE')
  const { free } = PostgresTable.prototype
  const spy = vi.spyOn(PostgresTable.prototype, 'free')
  onTestFinished(() => spy.mockRestore())
  spy.mockImplementationOnce(async function (this: PostgresTable, ...given) {
    const freed = await free.apply(this, given)
    await rival.query('COMMIT')
    return freed
  })
  await leadership.resign()
  expect(await election.current()).toMatchObject({ type: 'vacant' })
  expect(onBackgroundFailure).not.toHaveBeenCalled()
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
