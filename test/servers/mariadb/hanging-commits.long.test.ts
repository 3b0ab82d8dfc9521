import { expect, it, onTestFinished } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { createElection } from '../../../src/index.ts'
import { MysqlServer, urlOf } from '../mysql.ts'

it('stops sending while commits wait for a replica, and leads afterwards', async () => {
  const server = await MysqlServer.start('--log-bin=b', '--server-id=1')
  onTestFinished(() => server.close())
  const admin = await server.client()
  // MariaDB has semi-synchronous replication built in. In MySQL it is a plugin, with other names.
  const [builtIn] = await admin.query("SHOW VARIABLES LIKE 'rpl_semi_sync_master_enabled'")
  const isBuiltIn = (builtIn as unknown[]).length > 0
  if (!isBuiltIn) await admin.query("INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'")
  const semiSync = isBuiltIn ? 'rpl_semi_sync_master' : 'rpl_semi_sync_source'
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
  await admin.query(`SET GLOBAL ${semiSync}_timeout = 1000000, ${semiSync}_enabled = 1`)
  await expect.poll(() => reports.join(), soon).toContain('still hang in the server')
  await admin.query(`SET GLOBAL ${semiSync}_enabled = 0`)
  await expect.poll(() => election.isLeader, soon).toBe(true)
})
