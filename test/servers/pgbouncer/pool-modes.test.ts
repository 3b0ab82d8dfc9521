/** With a pooler that lends a connection for one transaction, notices and locks are lost. */
import { Pool, type PoolClient } from 'pg'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { eventually } from '../../integration/loopback.ts'
import { PgBouncer } from '../pgbouncer.ts'
import { PostgresServer } from '../postgres.ts'

const leaseMs = 10_000
const candidates = ['a', 'b', 'c', 'd']
let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

it.each([
  { mode: 'transaction', reported: candidates, locks: 0 },
  { mode: 'session', reported: [], locks: candidates.length },
] as const)('hands over before the lease is over in $mode mode', async ({ mode, reported, locks }) => {
  const pooler = await PgBouncer.before(server.address, mode)
  const reports: string[] = []
  const processes = candidates.map((id) => {
    const onBackgroundFailure = ({ error }: { readonly error: unknown }): void => {
      reports.push(/transaction mode/.test(String(error)) ? id : String(error))
    }
    const backend = postgres({ database: pooler.url, prefix: mode, leaseMs, onBackgroundFailure })
    const election = (name: string) =>
      createElection({ name, backend, exclusivity: 'token', candidate: { id } })
    // Many statements are under way while the backend detects the mode.
    return { billing: election('billing'), own: Array.from({ length: 20 }, (_, n) => election(`${id}${n}`)) }
  })
  await Promise.all(processes.flatMap(({ own }) => own.map((election) => election.campaign())))

  const waiting = processes.map(({ billing }) => billing.campaign())
  const first = await Promise.race(waiting)
  await eventually('the reports', () => reports.length >= reported.length || undefined)
  const held = "SELECT FROM pg_locks WHERE locktype = 'advisory' AND mode = 'ExclusiveLock' AND granted"
  await server.process.until('locked', async () => (await server.run(held)).rowCount === locks)
  const resignedAt = performance.now()
  await first.resign()
  const second = await Promise.race(
    waiting.filter((each) => each !== waiting[candidates.indexOf(first.candidateId)]),
  )
  expect(performance.now() - resignedAt).toBeLessThan(leaseMs)
  expect(second.token).toBeGreaterThan(first.token)
  expect(reports.toSorted()).toEqual(reported)

  for (const campaign of waiting) campaign.catch(() => undefined)
  await Promise.all(processes.flatMap(({ billing, own }) => [billing, ...own]).map((each) => each.close()))
  await pooler.close()
})

it.each([
  { isPooled: false, timeout: '5s' },
  { isPooled: true, timeout: '0' },
])(
  'without notices, lock_timeout is $timeout (behind a pooler: $isPooled)',
  async ({ isPooled, timeout }) => {
    const pooler = await PgBouncer.before(server.address, 'transaction')
    const database = new Pool({ connectionString: isPooled ? pooler.url : server.url, max: 1 })
    const lent: PoolClient[] = []
    database.on('acquire', (client) => lent.push(client))
    const backend = postgres({ database, leaseMs, onBackgroundFailure: () => undefined })
    await createElection({ name: 'timeout', backend }).campaign()
    expect((await lent.at(-1)?.query('SHOW lock_timeout'))?.rows).toEqual([{ lock_timeout: timeout }])
    await backend.close()
    await database.end()
    await pooler.close()
  },
)
