/**
 * The primary is replaced by its standby, which may lack the newest writes, because PostgreSQL replicates
 * asynchronously by default.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { Client } from 'pg'
import { afterEach, expect, it } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/index.ts'
import { CandidateProcess, monotonicMs } from '../../chaos/candidate-process.ts'
import { judge } from '../../chaos/oracle.ts'
import { eventually } from '../../integration/loopback.ts'
import { FaultProxy } from '../proxy.ts'
import { PostgresServer } from '../postgres.ts'

const leaseMs = 2000
const open: { close(): Promise<unknown> }[] = []
afterEach(async () => {
  for (const each of open.splice(0).toReversed()) await each.close()
})

async function keep<T extends { close(): Promise<unknown> }>(starting: Promise<T>): Promise<T> {
  const started = await starting
  open.push(started)
  return started
}

it('a promoted standby that lacks the newest win elects no leader for one lease, and then one with a greater token', async () => {
  const primary = await keep(PostgresServer.start())
  const standby = await keep(primary.standby())
  const address = await keep(FaultProxy.to(primary.address))
  const database = `postgres://mandate@${address.address}/postgres`
  const backend = { module: 'mandate/postgres', factory: 'postgres', options: { database, leaseMs } }
  const a = new CandidateProcess({ id: 'a', election: 'billing', backend })
  const end = (candidate: CandidateProcess): Promise<unknown> => {
    candidate.kill('SIGKILL')
    return candidate.ended
  }
  open.push({ close: () => end(a) })
  await a.leadership()
  const b = new CandidateProcess({ id: 'b', election: 'billing', backend })
  open.push({ close: () => end(b) })
  // The next win does not reach the standby.
  await standby.run("ALTER SYSTEM SET primary_conninfo = ''")
  await standby.run('SELECT pg_reload_conf()')
  await standby.process.until(
    'cut off',
    async () => (await standby.run('SELECT 1 FROM pg_stat_wal_receiver')).rowCount === 0,
  )
  // On a busy machine, a may win again before b learns of its resignation.
  const lost = await eventually('b to lead', () => {
    if (a.leads !== undefined) a.resign()
    return b.leads
  })
  await primary.process.kill('SIGKILL')
  const promotedAt = monotonicMs()
  await standby.run('SELECT pg_promote()')
  address.redirect(standby.address)
  const next = await Promise.race([a, b].map((each) => each.leadership(promotedAt, 30_000)))
  expect(next.at).toBeGreaterThan(promotedAt + leaseMs)
  expect(BigInt(next.token)).toBeGreaterThan(BigInt(lost.token))
  expect(judge([a, b])).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
})

it('a start while the synchronous standby is away is not taken for a pooler', async () => {
  const primary = await keep(PostgresServer.start())
  const database = `postgres://mandate@${primary.address}/postgres`
  const waitFor = async (standby: string): Promise<void> => {
    await primary.run(`ALTER SYSTEM SET synchronous_standby_names = '${standby}'`)
    await primary.run('SELECT pg_reload_conf()')
  }
  const waitingFor = async (event: string): Promise<number | null> =>
    (await primary.run(`SELECT 1 FROM pg_stat_activity WHERE wait_event = '${event}'`)).rowCount
  await waitFor('away')
  const other = new Client(database)
  await other.connect()
  open.push({ close: () => other.end() })
  let isAway = true
  const commit = async (): Promise<void> => {
    await other.query('SET synchronous_commit = on; CREATE TABLE t (); DROP TABLE t; NOTIFY other')
    if (isAway) await commit()
  }
  const committed = commit()
  await expect.poll(() => waitingFor('SyncRep'), { timeout: 30_000 }).toBe(1)

  const reports: string[] = []
  const backend = postgres({ database, onBackgroundFailure: ({ error }) => void reports.push(String(error)) })
  const election = createElection({ name: 'billing', backend })
  open.push(backend, election)
  void election.lead(({ lost }) => lost)
  // The probe ends meanwhile.
  await pause(4000)
  isAway = false
  await waitFor('')
  await committed
  await expect.poll(() => election.isLeader, { timeout: 45_000 }).toBe(true)
  expect(reports.join()).not.toMatch(/PgBouncer|could not be sent/)
})
