/** The primary is replaced by a replica that lacks the newest writes. */
import { setTimeout as pause } from 'node:timers/promises'
import { createPool } from 'mysql2/promise'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { SERVER } from '../../../src/backends/mysql/statements.ts'
import { createElection } from '../../../src/election/election.ts'
import { copyTables, MysqlServer, urlOf } from '../mysql.ts'
import { FaultProxy } from '../proxy.ts'

const leaseMs = 2000
let primary: MysqlServer
let replica: MysqlServer
let address: FaultProxy
beforeAll(async () => {
  ;[primary, replica] = await Promise.all([MysqlServer.start('--log-bin'), MysqlServer.start('--log-bin')])
  address = await FaultProxy.to(primary.address)
})
afterAll(async () => {
  await address.close()
  await Promise.all([primary.close(), replica.close()])
})

const backend = () =>
  mysql({ database: urlOf(address.address), leaseMs, onBackgroundFailure: () => undefined })
const candidate = (name: string, ownLeaseMs?: number) =>
  createElection({ name, leaseMs: ownLeaseMs, backend: backend() })

/**
 * Copies the tables to the replica, except for `changes`, and redirects all connections to it. Returns the time of that.
 */
async function promote(...changes: readonly string[]): Promise<number> {
  await copyTables(primary, replica)
  const to = await replica.client()
  for (const change of changes) await to.query(change)
  address.redirect(replica.address)
  ;[primary, replica] = [replica, primary]
  return performance.now()
}

it('a promoted replica elects no leader for one lease, and the leader that it knows goes on', async () => {
  const [known, unknown, next] = [candidate('known'), candidate('unknown'), candidate('unknown')]
  const [goesOn, lost] = await Promise.all([known.campaign(), unknown.campaign()])
  const successor = next.campaign()
  await primary.waiting()
  const promotedAt = await promote(
    "UPDATE mandate_election SET session = NULL, token = 1 WHERE name = 'unknown'",
  )
  const { token } = await successor
  expect(performance.now() - promotedAt).toBeGreaterThan(leaseMs * 0.9)
  expect(token).toBeGreaterThan(lost.token)
  expect(lost.isValid()).toBe(false)
  expect(goesOn.isValid()).toBe(true)
  await Promise.all([known.close(), unknown.close(), next.close()])
})

it('elects no leader for the longest lease of a known session', async () => {
  const longMs = 2 * leaseMs
  const [first, second] = [candidate('long'), candidate('long', longMs)]
  await first.campaign()
  const next = second.campaign()
  await primary.waiting()
  const promotedAt = await promote()
  await first.close()
  await next
  expect(performance.now() - promotedAt).toBeGreaterThan(longMs * 0.9)
  await second.close()
})

it.each(['the candidate', 'an observer'])(
  'waits for its own lease if the replica lacks all sessions, and %s reads first',
  async (reader) => {
    const [name, longMs] = [`lagging-${reader.length}`, 3 * leaseMs]
    const [first, second, observer] = [candidate(name), candidate(name, longMs), candidate(name)]
    await first.campaign()
    const next = new Promise((resolve) => void second.lead(async () => resolve(1)).catch(() => undefined))
    await primary.waiting()
    const promotedAt = await promote('DELETE FROM mandate_session')
    await first.close()
    if (reader === 'an observer') await observer.current()
    await next
    expect(performance.now() - promotedAt).toBeGreaterThan(longMs * 0.9)
    await Promise.all([second.close(), observer.close()])
  },
)

it.each([
  ['has lost', 'DELETE FROM mandate_session'],
  ['still has', 'UPDATE mandate_session SET expires_at = expires_at + INTERVAL 1 HOUR'],
])('waits a lease at a former primary that missed its replacement, and %s the session', async (_, change) => {
  const name = `back-${change.length}`
  const [first, second] = [candidate(name), candidate(name)]
  const lost = await first.campaign()
  const next = new Promise((resolve) => void second.lead(async () => resolve(1)).catch(() => undefined))
  await primary.waiting()
  const promotedAt = await promote(
    `UPDATE mandate_store SET server = ${SERVER}`,
    `UPDATE mandate_election SET session = NULL WHERE name = '${name}'`,
    change,
  )
  await next
  expect(performance.now() - promotedAt).toBeGreaterThan(leaseMs * 0.9)
  expect(lost.isValid()).toBe(false)
  await Promise.all([first.close(), second.close()])
})

it('waits a lease at a server that was read-only, because another one may have elected a leader', async () => {
  const reported: string[] = []
  const onBackgroundFailure = ({ error }: { error: unknown }): void => void reported.push(String(error))
  const own = mysql({ database: urlOf(address.address), leaseMs, onBackgroundFailure })
  const [first, second] = [candidate('demoted'), createElection({ name: 'demoted', backend: own })]
  await first.campaign()
  await first.close()
  const operator = await primary.client()
  await operator.query('SET GLOBAL read_only = 1')
  const next = new Promise((resolve) => void second.lead(async () => resolve(1)).catch(() => undefined))
  await expect.poll(() => reported.join()).toContain('is read-only')
  const promotedAt = performance.now()
  await operator.query('SET GLOBAL read_only = 0')
  await next
  expect(performance.now() - promotedAt).toBeGreaterThan(leaseMs)
  await second.close()
})

it('a long lease that ended before the failover delays no later process', async () => {
  const [before, after] = [candidate('once', 600_000), candidate('once')]
  await before.campaign({ signal: AbortSignal.timeout(500) }).catch(() => undefined)
  await before.close()
  await promote()
  expect((await after.campaign({ signal: AbortSignal.timeout(60_000) })).isValid()).toBe(true)
  await after.close()
})

it('an observer of a writable replica does not shorten the wait after its promotion', async () => {
  const [first, observer, next] = [candidate('looked'), candidate('looked'), candidate('looked')]
  await first.campaign()
  await first.close()
  await promote()
  await observer.current()
  await observer.close()
  await pause(leaseMs)
  const startedAt = performance.now()
  await next.campaign()
  expect(performance.now() - startedAt).toBeGreaterThan(leaseMs * 0.9)
  await next.close()
})

it('frees a released election if the promoted replica lacks the release', async () => {
  const shared = backend()
  const [kept, released] = ['kept', 'released'].map((name) => createElection({ name, backend: shared }))
  await kept?.campaign()
  const leadership = await released?.campaign()
  await leadership?.resign()
  await promote(
    `UPDATE mandate_election e JOIN mandate_election k ON k.name = 'kept'
     SET e.session = k.session, e.token = ${leadership?.token} - 1 WHERE e.name = 'released'`,
  )
  const next = candidate('released')
  expect((await next.campaign()).token).toBeGreaterThan(leadership?.token ?? 0n)
  await Promise.all([kept?.close(), released?.close(), next.close()])
})

it.each([
  ['STATEMENT', 1],
  ['MIXED', 0],
])('with binlog_format=%s, the number of reports is %i', async (format, count) => {
  await (await primary.client()).query(`SET GLOBAL binlog_format = ${format}`)
  const reported: string[] = []
  const election = createElection({
    name: 'format',
    backend: mysql({
      database: urlOf(address.address),
      onBackgroundFailure: ({ error }) => void reported.push(String(error)),
    }),
  })
  await (await election.campaign()).resign()
  await election.close()
  expect(reported.filter((text) => text.includes('binlog_format'))).toHaveLength(count)
})

it('is not delayed by the dead connections of a pool', async () => {
  const silent = await FaultProxy.to(primary.address)
  const front = await FaultProxy.to(silent.address)
  const pool = createPool({ uri: urlOf(front.address), connectionLimit: 10 })
  onTestFinished(async () => void (await Promise.all([pool.end(), silent.close(), front.close()])))
  await Promise.all([1, 2, 3, 4].map(() => pool.query('SELECT sleep(0.1)')))
  silent.blackHole()
  front.redirect(primary.address, { keepsOpen: true })
  const open = await sourceOf(pool).connect({ signal: AbortSignal.timeout(60_000), lost: () => undefined })
  expect(await open.query('SELECT 1 AS one')).toEqual([{ one: '1' }])
  await open.close()
})

it('a privileged leader does not renew at a primary that was made read-only', async () => {
  const [election, operator] = [candidate('privileged'), await primary.client()]
  const leadership = await election.campaign()
  await operator.query('SET GLOBAL read_only = 1')
  expect(await leadership.lost).toBe('expired')
  await operator.query('SET GLOBAL read_only = 0')
  await election.close()
})

it.each(['resign', 'proclaim', 'join', 'make', 'memo', 'quiet'] as const)(
  'a privileged process writes nothing to a primary that was made read-only: %s',
  async (write) => {
    const [own, operator] = [backend(), await primary.client()]
    const election = (name: string, id: string = write) =>
      createElection({ name, backend: own, candidate: { id } })
    const leadership = await election(write).campaign()
    if (write === 'quiet') await operator.query("UPDATE mandate_store SET server = 'promoted'")
    await operator.query('SET GLOBAL read_only = 1')
    onTestFinished(async () => void (await operator.query('SET GLOBAL read_only = 0')))
    const stored = async () =>
      (
        await operator.query(
          `SELECT (SELECT group_concat(id) FROM mandate_session), o.*, e.* FROM mandate_store o, mandate_election e`,
        )
      )[0]
    const before = await stored()
    const o = { signal: AbortSignal.timeout(300) }
    const writes = {
      resign: () => leadership.resign(),
      proclaim: () => leadership.proclaim({ state: 'late' }),
      join: () => election('late', 'late').campaign(o),
      make: () => election('late').campaign(o),
      quiet: () => election('late').campaign(o),
      memo: () => own.memo!.write(write, { from: null, to: '{}', token: leadership.token }, o),
    }
    await writes[write]().catch(() => undefined)
    await own.close()
    expect(await stored()).toEqual(before)
  },
)

it('an observer leaves a primary that was made read-only, although it writes nothing', async () => {
  const [observer, next] = [candidate('demoted'), candidate('demoted')]
  expect(await observer.current()).toMatchObject({ type: 'vacant' })
  await copyTables(primary, replica)
  await (await primary.client()).query('SET GLOBAL read_only = 1')
  address.redirect(replica.address, { keepsOpen: true })
  await next.campaign()
  await expect.poll(() => observer.current(), { timeout: 60_000 }).toMatchObject({ type: 'led' })
  await Promise.all([observer.close(), next.close()])
})
