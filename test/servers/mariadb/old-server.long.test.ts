/** A server whose `uuid_short()` has carried into its start time. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { DataLossTracker } from '../../../src/backends/database/data-loss-tracker.ts'
import { DATA_LOSS_MARKER } from '../../../src/backends/database/row-names.ts'
import { sourceOf } from '../../../src/backends/mysql/clients.ts'
import { mysql } from '../../../src/backends/mysql.ts'
import { createElection } from '../../../src/index.ts'
import { MysqlTable } from '../../../src/backends/mysql/table.ts'
import { manualClock } from '../../../src/testing/manual-clock.ts'
import { MysqlServer, urlOf } from '../mysql.ts'
import { FaultProxy } from '../proxy.ts'
import { call, sessionIn, tableEnv } from '../table-rules.ts'

const LEASE_MS = 1000

let server: MysqlServer
beforeAll(async () => {
  server = await MysqlServer.start()
  const operator = await server.client()
  await operator.query('CREATE USER plain')
  await operator.query('GRANT SELECT, INSERT, UPDATE, DELETE, CREATE ON app.* TO plain')
})
afterAll(() => server.close())

/** A process with no privilege outside its database. `look()` reads the store, and gives the reason for any wait. */
async function processIn(prefix: string, id: string) {
  const table = new MysqlTable(
    sourceOf(urlOf(server.address).replace('mandate@', 'plain@')),
    prefix,
    tableEnv(),
  )
  onTestFinished(() => table.close())
  if (!(await table.prepare(call))) await table.create(undefined, call)
  const clock = manualClock()
  const tracker = new DataLossTracker(clock, LEASE_MS)
  const session = await sessionIn(table, id)
  const view = () => session.view([DATA_LOSS_MARKER])
  await tracker.writeFirstMarker(await view(), table, call)
  const look = async (): Promise<string | undefined> => {
    // The first request after a restart may still meet the old connection.
    const seen = await view().catch(view)
    await tracker.askIfRestarted(seen, table, call)
    tracker.serverClock.saw(seen.nowUs)
    tracker.checkForSigns(seen)
    await tracker.warnOthers(table, call)
    return tracker.workFromMs({ leaseMs: LEASE_MS }) > clock.monotonicMs()
      ? tracker.explain({ leaseMs: LEASE_MS })
      : undefined
  }
  return { look, view, table }
}

it('nobody waits after a carry, neither a running process nor a new one', async () => {
  const running = await processIn('carry', 'running')
  const before = (await running.view()).identity!
  expect(await running.look()).toBeUndefined()
  await server.age()
  const identity = (await running.view()).identity!
  const continues = await running.table.continuationOf(identity, call)
  expect(identity).not.toBe(before)
  const secondBeforeTheStart = before.replace(/\d+$/, (start) => String(Number(start) - 1))
  expect([before, secondBeforeTheStart].map(continues)).toEqual([true, false])
  expect(await running.look()).toBeUndefined()
  await server.age()
  expect(await (await processIn('carry', 'new')).look()).toBeUndefined()
})

/** A candidate behind a proxy that drops the connection at each question about the uptime. */
async function candidateWithoutUptime(prefix: string) {
  const proxy = await FaultProxy.to(server.address)
  onTestFinished(() => proxy.close())
  const seen = { questions: 0 }
  const cutAtQuestion = (): void =>
    proxy.loseReply((piece) => {
      if (!piece.includes('Uptime')) return false
      seen.questions++
      setImmediate(cutAtQuestion)
      return true
    })
  cutAtQuestion()
  const options = { prefix, leaseMs: 3000, onBackgroundFailure: () => undefined }
  const election = createElection({
    name: 'billing',
    backend: mysql({ ...options, database: urlOf(proxy.address) }),
  })
  onTestFinished(() => election.close())
  return { election, seen }
}

it('a candidate asks for the uptime only after a change, and leads even if it gets no answer', async () => {
  const before = await candidateWithoutUptime('unanswered')
  expect(await before.election.lead(() => 'led')).toBe('led')
  expect(before.seen.questions).toBe(0)
  await before.election.close()
  await server.age()
  const after = await candidateWithoutUptime('unanswered')
  expect(await after.election.lead(() => 'led')).toBe('led')
  expect(after.seen.questions).toBe(1)
})

it.each(['running', 'new'])('a %s process waits after a restart, even if a carry follows', async (kind) => {
  const prefix = `restart_${kind}`
  const running = await processIn(prefix, 'running')
  expect(await running.look()).toBeUndefined()
  // The start time is in seconds, and the carries of this test have taken less than the usual weeks.
  await sleep(3000)
  await server.restart()
  await server.age()
  const first = kind === 'running' ? running : await processIn(prefix, 'new')
  expect(await first.look()).toContain('restarted or replaced')
})
