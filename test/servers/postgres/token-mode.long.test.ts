/** In token mode a dead leader is replaced at once, and the token keeps a former leader from writing. */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { TableLocation } from '../../../src/backends/postgres/location.ts'
import { awaitLeaderDeathSql } from '../../../src/backends/postgres/locks.ts'
import { createElection } from '../../../src/election/election.ts'
import { fenceOf } from '../../../src/fencing/guard.ts'
import { postgresGuard } from '../../../src/fencing/postgres-guard.ts'
import { eventually } from '../../integration/loopback.ts'
import { FaultProxy } from '../proxy.ts'
import { PostgresServer } from '../postgres.ts'

/** The test does not wait for this candidate. */
const leaseMs = 600_000
const open: { close(): Promise<void> }[] = []
let server: PostgresServer
let client: Client
let proxy: FaultProxy

beforeAll(async () => {
  server = await PostgresServer.start()
  client = await server.client()
})
beforeEach(async () => {
  proxy = await FaultProxy.to(server.address)
})
afterEach(async () => {
  await Promise.all(open.splice(0).map((each) => each.close()))
  await proxy.close()
})
afterAll(() => server.close())

/** A process with connections of its own. */
function candidate(address: string) {
  const database = `postgres://mandate@${address}/postgres`
  const backend = postgres({ database, leaseMs, onBackgroundFailure: () => undefined })
  open.push(backend)
  return (name: string, exclusivity: 'time' | 'token') => createElection({ name, backend, exclusivity })
}

/** The connections that hold the lock of this election's leader, or that wait for it. */
async function connections(name: string, granted: boolean): Promise<readonly number[]> {
  const { rows } = await client.query<{ pid: number }>(
    `SELECT pid FROM pg_locks, mandate_election e WHERE e.name = $1 AND locktype = 'advisory' AND objsubid = 2
       AND classid = hashtext(e.session)::oid AND granted = $2 AND (objid = pid::oid) = $2`,
    [name, granted],
  )
  return rows.map(({ pid }) => pid)
}

const watched = (name: string): Promise<true> =>
  eventually('a candidate to watch the leader', async () =>
    (await connections(name, false)).length > 0 ? true : undefined,
  )

describe('postgres() in token mode', () => {
  it('keeps no lock of a closed election on a connection that stays open', async () => {
    const electionOf = candidate(server.address)
    await electionOf('other', 'token').current()
    const election = electionOf('job', 'token')
    await election.campaign()
    const locks = async () =>
      (await client.query(`SELECT FROM pg_locks WHERE locktype = 'advisory'`)).rowCount
    expect(await locks()).toBeGreaterThan(0)
    await election.close()
    await eventually('no lock', async () => ((await locks()) === 0 ? true : undefined))
  })

  it('frees the token-mode elections of a dead leader, and keeps those in time mode', async () => {
    const [first, second] = [candidate(proxy.address), candidate(server.address)]
    const byTime = await first('reports', 'time').campaign()
    const byToken = await first('billing', 'token').campaign()
    let isTaken = false
    second('reports', 'time')
      .campaign()
      .then(
        () => (isTaken = true),
        () => undefined,
      )
    const next = second('billing', 'token').campaign()
    await watched('billing')
    const [connection] = await connections('billing', true)
    // The leader cannot connect again.
    proxy.blackHole()
    await client.query('SELECT pg_terminate_backend($1)', [connection])
    expect((await next).token).toBeGreaterThan(byToken.token)
    expect([byToken.isValid(), byTime.isValid()]).toEqual([true, true])
    await client.query('BEGIN')
    const write = postgresGuard({ elections: 'mandate' }).check(client, fenceOf(byToken))
    await expect(write).rejects.toMatchObject({ code: 'LEADERSHIP_LOST' })
    await client.query('ROLLBACK')
    await proxy.heal()
    expect(await byToken.lost).toBe('superseded')
    expect([isTaken, byTime.isValid()]).toEqual([false, true])
  })

  it('keeps a leader that has connected again, even if the server notices the lost connection late', async () => {
    const leadership = await candidate(server.address)('mail', 'token').campaign()
    const next = candidate(server.address)('mail', 'token').campaign()
    next.catch(() => undefined)
    await watched('mail')
    const old = await server.client()
    const { rows } = await old.query<{ pid: number }>(
      "SELECT pg_backend_pid() AS pid, pg_advisory_lock(hashtext(session), pg_backend_pid()) FROM mandate_election WHERE name = 'mail'",
    )
    const [{ pid: oldPid } = { pid: 0 }] = rows
    const [first] = (await connections('mail', true)).filter((pid) => pid !== oldPid)
    await client.query('SELECT pg_terminate_backend($1)', [first])
    await eventually('the leader to connect again', async () =>
      (await connections('mail', true)).some((pid) => ![first, oldPid].includes(pid)) ? true : undefined,
    )
    await old.end()
    await eventually('the end of the old lock', async () =>
      (await connections('mail', true)).includes(oldPid) ? undefined : true,
    )
    await watched('mail')
    expect(leadership.isValid()).toBe(true)
  })

  it('gives a distant leader whose connection is reset the time to log in again', async () => {
    proxy.delay(150)
    const leadership = await candidate(proxy.address)('distant', 'token').campaign()
    candidate(proxy.address)('distant', 'token')
      .campaign()
      .catch(() => undefined)
    await watched('distant')
    const [first] = await connections('distant', true)
    await client.query('SELECT pg_terminate_backend($1)', [first])
    await eventually('a new lock', async () =>
      (await connections('distant', true)).find((pid) => pid !== first),
    )
    await watched('distant')
    expect(leadership.isValid()).toBe(true)
  })

  it('does not take a leader for dead that holds no lock, as behind a pooler', async () => {
    await candidate(server.address)('any', 'time').campaign()
    await client.query(`INSERT INTO mandate_election VALUES ('pooled', 7, ~5, 'unlocked', 'other', '{}')`)
    await client.query(awaitLeaderDeathSql(new TableLocation('mandate'), 'unlocked', 10))
    const { rows } = await client.query("SELECT session FROM mandate_election WHERE name = 'pooled'")
    expect(rows).toEqual([{ session: 'unlocked' }])
  })

  it('does not take a time-mode election of an earlier version', async () => {
    await candidate(server.address)('any', 'time').campaign()
    await client.query(
      `INSERT INTO mandate_session VALUES ('old', 'earlier', clock_timestamp() + interval '1 s', interval '1 s')`,
    )
    await client.query(`INSERT INTO mandate_election VALUES ('stored', 7, 5, 'earlier', 'old', '{}')`)
    const election = candidate(server.address)('stored', 'token')
    await expect(election.campaign()).rejects.toThrow(
      /has exclusivity 'time', this candidate asked for 'token'/,
    )
    const next = await eventually('the end of its lease', () => election.campaign().catch(() => undefined))
    expect(next.token).toBeGreaterThan(7n)
  })
})
