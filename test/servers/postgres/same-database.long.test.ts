/** The election and the data are in one database, so the guard reads the election itself. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Client } from 'pg'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { fenceOf } from '../../../src/fencing/guard.ts'
import { postgresGuard } from '../../../src/fencing/postgres-guard.ts'
import { eventually } from '../../integration/loopback.ts'
import { PostgresServer } from '../postgres.ts'

const guard = postgresGuard({ elections: 'mandate', idleMs: 300 })
let server: PostgresServer
let client: Client

beforeAll(async () => {
  server = await PostgresServer.start()
  client = await server.client()
})
afterAll(() => server.close())

const candidate = (name: string) =>
  createElection({
    name,
    backend: postgres({
      database: server.url,
      leaseMs: 1000,
      onBackgroundFailure: () => undefined,
    }),
  })

describe('the guard beside the election', () => {
  it('accepts writes of the leader, refuses a former one, and ends its transaction', async () => {
    const [first, second] = [candidate('billing'), candidate('billing')]
    const leadership = await first.campaign()
    const fence = fenceOf(leadership)
    await expect(guard.check(client, fence)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await client.query('BEGIN')
    await guard.check(client, fence)
    await client.query('COMMIT')
    await expect(guard.check(client, fence)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await leadership.resign()
    await second.campaign()
    await client.query('BEGIN')
    await expect(guard.check(client, fence)).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
    // A caller who ignores the error still writes nothing.
    await expect(client.query('SELECT 1')).rejects.toThrow(/transaction is aborted/)
    await client.query('ROLLBACK')
    await Promise.all([first.close(), second.close()])
  })

  it('refuses the token of a session that has ended, although no successor has won', async () => {
    const election = candidate('abandoned')
    const fence = fenceOf(await election.campaign())
    await server.run(
      `DELETE FROM mandate_session WHERE id = (SELECT session FROM mandate_election WHERE name = 'abandoned')`,
    )
    await client.query('BEGIN')
    await expect(guard.check(client, fence)).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
    await client.query('ROLLBACK')
    await election.close()
  })

  it.each([
    ['one wrapper', ['fulfilled', 'fulfilled'], 'COMMIT'],
    ['two wrappers', ['fulfilled', 'rejected'], 'ROLLBACK'],
  ])('leaves no token unchecked if two checks overlap through %s', async (wrappers, statuses, end) => {
    const elections = [candidate(`left of ${wrappers}`), candidate(`right of ${wrappers}`)] as const
    const [left, right] = [fenceOf(await elections[0].campaign()), fenceOf(await elections[1].campaign())]
    const one = { query: (text: string) => client.query(text) }
    const other = wrappers === 'one wrapper' ? one : { ...one }
    const transaction = async (first: typeof left) => {
      await client.query('BEGIN')
      const results = await Promise.allSettled([guard.check(one, first), guard.check(other, right)])
      return { statuses: results.map(({ status }) => status), end: (await client.query('COMMIT')).command }
    }
    expect(await transaction({ ...left, token: left.token - 1n })).toMatchObject({ end: 'ROLLBACK' })
    expect(await transaction(left)).toEqual({ statuses, end })
    await Promise.all(elections.map((election) => election.close()))
  })

  it('refuses new transactions of a leader whose resignation waits for an open one', async () => {
    const patient = postgresGuard({ elections: 'mandate', idleMs: 0 })
    const [first, second] = [candidate('busy'), candidate('busy')]
    const leadership = await first.campaign()
    const open = await server.client()
    await open.query('BEGIN')
    await patient.check(open, fenceOf(leadership))
    await leadership.resign()
    await eventually('a refusal', async () => {
      await client.query('BEGIN')
      const refusal = await patient.check(client, fenceOf(leadership)).catch((error: unknown) => error)
      await client.query('ROLLBACK')
      return refusal
    })
    await open.query('COMMIT')
    const next = await second.campaign()
    await client.query('BEGIN')
    await patient.check(client, fenceOf(next))
    await client.query('COMMIT')
    await Promise.all([first.close(), second.close()])
  })

  it('reports once that a transaction keeps the successor waiting', async () => {
    const reported: string[] = []
    const backend = postgres({
      database: server.url,
      leaseMs: 1000,
      onBackgroundFailure: ({ error }) => void reported.push(String(error)),
    })
    const [first, second] = [candidate('held'), createElection({ name: 'held', backend })]
    const leadership = await first.campaign()
    await client.query('BEGIN')
    await postgresGuard({ elections: 'mandate', idleMs: 0 }).check(client, fenceOf(leadership))
    await first.close()
    const next = second.campaign()
    const reports = () => reported.filter((text) => text.includes("nobody leads 'held'"))
    await expect.poll(reports, { timeout: 30_000 }).toHaveLength(1)
    await client.query('COMMIT')
    await next
    expect(reports()).toHaveLength(1)
    await second.close()
  })

  it('frees the election of a leader that is frozen inside of its transaction', async () => {
    const [first, second] = [candidate('reports'), candidate('reports')]
    const leadership = await first.campaign()
    const frozen = await server.client()
    await frozen.query('BEGIN')
    await guard.check(frozen, fenceOf(leadership))
    const stopped = leadership.resign()
    const next = await second.campaign()
    expect(next.token).toBeGreaterThan(leadership.token)
    await stopped
    await expect(frozen.query('COMMIT')).rejects.toThrow()
    await Promise.all([first.close(), second.close()])
  })
})

it.each(['parent', 'cause'])(
  'refuses a former leader through a client that has the error in `%s`',
  async (key) => {
    const election = candidate(`wrapped-${key}`)
    const fence = fenceOf(await election.campaign())
    await election.close()
    const query = (text: string, values: readonly unknown[]) =>
      client.query(text, [...values]).catch((error: unknown) => {
        throw Object.assign(new Error('wrapped'), { [key]: error })
      })
    await client.query('BEGIN')
    const refusal = await guard.check({ query }, fence).catch((error: unknown) => error)
    await client.query('ROLLBACK')
    expect(refusal).toMatchObject({ code: 'LEADERSHIP_LOST' })
  },
)

it('elects with the longest schema and prefix, and reports no problem', async () => {
  const schema = 's'.repeat(63)
  await client.query(`CREATE SCHEMA ${schema}`)
  const failures: unknown[] = []
  const prefix = `${schema}.${'p'.repeat(51)}`
  const backend = postgres({
    database: server.url,
    prefix,
    onBackgroundFailure: ({ error }) => void failures.push(error),
  })
  const election = createElection({ name: 'billing', backend })
  expect((await election.campaign()).isValid()).toBe(true)
  await election.close()
  await backend.close()
  expect(failures).toEqual([])
})

it('keeps campaigning if its role may not end a frozen transaction, and ends it once it may', async () => {
  // With so long a lease, the former leader does not end the transaction itself.
  const first = createElection({
    name: 'roles',
    backend: postgres({ database: server.url, leaseMs: 600_000 }),
  })
  const fence = fenceOf(await first.campaign())
  await client.query(`CREATE ROLE elector LOGIN; CREATE ROLE writer LOGIN;
    GRANT ALL ON ALL TABLES IN SCHEMA public TO elector, writer`)
  const urlOf = (username: string): string => Object.assign(new URL(server.url), { username }).href
  const frozen = new Client(urlOf('writer'))
  await frozen.connect()
  await frozen.query('BEGIN')
  await postgresGuard({ elections: 'mandate' }).check(frozen, fence)
  await client.query(
    "DELETE FROM mandate_session WHERE id = (SELECT session FROM mandate_election WHERE name = 'roles')",
  )
  const errors: unknown[] = []
  const backend = postgres({
    database: urlOf('elector'),
    leaseMs: 1000,
    onBackgroundFailure: ({ error }) => void errors.push(error),
  })
  const next = createElection({ name: 'roles', backend }).campaign()
  await expect.poll(() => errors).toContainEqual(expect.objectContaining({ code: 'FORBIDDEN' }))
  await client.query('GRANT writer TO elector')
  await next
  await expect(frozen.query('COMMIT')).rejects.toThrow()
  await Promise.all([backend.close(), first.close()])
})

it('checks tokens for a role that may not take advisory locks', async () => {
  const election = candidate('no-locks')
  const fence = fenceOf(await election.campaign())
  await client.query(`BEGIN; CREATE ROLE guest; GRANT ALL ON ALL TABLES IN SCHEMA public TO guest;
    REVOKE EXECUTE ON FUNCTION pg_try_advisory_xact_lock_shared(int, int) FROM PUBLIC; SET LOCAL ROLE guest`)
  const plain = postgresGuard({ elections: 'mandate' })
  await plain.check(client, fence)
  // Nobody could find this transaction, so the server has to end it.
  const { rows } = await client.query('SHOW idle_in_transaction_session_timeout')
  expect(rows).toEqual([{ idle_in_transaction_session_timeout: '20s' }])
  await expect(plain.check(client, { ...fence, token: 1n })).rejects.toMatchObject({
    code: 'LEADERSHIP_LOST',
  })
  await client.query('ROLLBACK')
  await election.close()
})
