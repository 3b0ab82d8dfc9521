import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { PostgresServer } from '../postgres.ts'

/** A candidate whose private connection the test can reach through the pool's `connect` event. */
async function candidate(hook: (client: pg.PoolClient) => void = () => undefined) {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const clients: pg.PoolClient[] = []
  const failures: unknown[] = []
  const database = new pg.Pool({ connectionString: server.url })
  database.on('connect', hook).on('connect', (client) => clients.push(client))
  const backend = postgres({ database, onBackgroundFailure: (each) => failures.push(each) })
  onTestFinished(() => backend.close())
  const election = createElection({ name: 'billing', backend })
  const run = async (text: string): Promise<unknown[]> => (await clients[0]!.query(text)).rows
  const preparedBids = () => run("SELECT FROM pg_prepared_statements WHERE statement LIKE '%won AS%'")
  return { server, election, failures, run, preparedBids }
}

it('a standby has prepared its bid before the leader leaves', async () => {
  const { server, election, preparedBids } = await candidate()
  const backend = postgres({ database: server.url })
  onTestFinished(() => backend.close())
  const leadership = await createElection({ name: 'billing', backend }).campaign()
  await election.start()
  expect(await preparedBids()).toHaveLength(1)
  await leadership.resign()
  await expect.poll(() => election.isLeader, { timeout: 20_000 }).toBe(true)
  expect(await preparedBids()).toHaveLength(1)
})

it('stops preparing when the server has forgotten a statement', async () => {
  const { election, failures, run, preparedBids } = await candidate()
  await election.lead(() => run('DEALLOCATE ALL'))
  expect(await election.lead(preparedBids)).toEqual([])
  expect(failures).toEqual([])
})

it.each<[string, (text: string) => string]>([
  ['trims', (text) => text.trim()],
  ['tags', (text) => `/* shop */ ${text}`],
])('elects through a wrapper of `query` that %s its text', async (_, rewrite) => {
  const { election, failures, preparedBids } = await candidate((client) => {
    const query = client.query.bind(client)
    Object.assign(client, { query: (text: string, values?: unknown[]) => query(rewrite(text), values) })
  })
  expect(await election.lead(preparedBids)).toEqual([])
  expect(failures).toEqual([])
})

it('a leader renews while a migration blocks writes to the elections', async () => {
  const { server, election } = await candidate()
  await election.campaign()
  const migration = await server.client()
  await migration.query('BEGIN; LOCK mandate_election IN SHARE MODE')
  const expiries = async () => (await server.run('SELECT expires_at FROM mandate_session')).rows
  const before = await expiries()
  await expect.poll(expiries, { timeout: 20_000 }).not.toEqual(before)
  expect(election.isLeader).toBe(true)
  await migration.query('COMMIT')
})
