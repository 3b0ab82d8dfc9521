/** With a pooler that lends a connection for one transaction, notifications and locks are lost. */
import { Client, Pool } from 'pg'
import postgresJs from 'postgres'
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

it.each(['PgBouncer', 'a pool of one', 'the package postgres'] as const)(
  'with %s, a statement stops waiting for a lock, and other clients keep their settings',
  async (way) => {
    const pooler = await PgBouncer.before(server.address, 'transaction')
    const pool = new Pool({ connectionString: server.url, max: 1 })
    const sql = postgresJs(server.url, { max: 1, onnotice: () => undefined })
    const database = { PgBouncer: pooler.url, 'a pool of one': pool, 'the package postgres': sql }[way]
    const backend = postgres({ database, leaseMs: 4000, onBackgroundFailure: () => undefined })
    const candidate = { id: way.replaceAll(' ', '-'), metadata: { note: "it's \\' $1 $& ü\n'; --" } }
    const election = createElection({ name: candidate.id, backend, candidate })
    await election.campaign()
    expect(await election.current()).toMatchObject({ leader: candidate })

    const other = new Client(pooler.url)
    await other.connect()
    expect((await other.query('SHOW lock_timeout')).rows).toEqual([{ lock_timeout: '0' }])
    expect([...(await sql`SHOW lock_timeout`)]).toEqual([{ lock_timeout: '0' }])
    await other.query('BEGIN; LOCK mandate_session')
    const waits = async (): Promise<readonly string[]> =>
      (await server.run('SELECT virtualtransaction FROM pg_locks WHERE NOT granted')).rows.map((row) =>
        JSON.stringify(row),
      )
    let first: string | undefined
    await server.process.until('waiting', async () => (first = (await waits())[0]) !== undefined)
    await server.process.until('given up', async () => !(await waits()).includes(first!))
    await other.end()
    await backend.close()
    await Promise.all([pool.end(), sql.end(), pooler.close()])
  },
)
