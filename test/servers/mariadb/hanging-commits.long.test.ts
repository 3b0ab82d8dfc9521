import { expect, it, onTestFinished } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { createElection } from '../../../src/index.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

it('stops sending while commits wait for a replica, and leads afterwards', async ({ skip }) => {
  const server = await MysqlServer.start('--log-bin=b', '--server-id=1')
  onTestFinished(() => server.close())
  const admin = await server.client()
  const [plugin] = await admin.query("SHOW VARIABLES LIKE 'rpl_semi_sync_master_enabled'")
  skip((plugin as unknown[]).length === 0, 'this server has no semi-synchronous replication')
  const reports: string[] = []
  const backend = mysql({
    database: urlOf(server.address),
    leaseMs: 2000,
    onBackgroundFailure: ({ error }) => void reports.push(String(error)),
  })
  onTestFinished(() => backend.close())
  const election = createElection({ name: 'billing', backend, logger: false })
  void election.lead(({ lost }) => lost)
  const soon = { timeout: 50_000 }
  await expect.poll(() => election.isLeader, soon).toBe(true)
  await admin.query('SET GLOBAL rpl_semi_sync_master_timeout = 1000000, rpl_semi_sync_master_enabled = 1')
  await expect.poll(() => reports.join(), soon).toContain('still hang in the server')
  await admin.query('SET GLOBAL rpl_semi_sync_master_enabled = 0')
  await expect.poll(() => election.isLeader, soon).toBe(true)
})
