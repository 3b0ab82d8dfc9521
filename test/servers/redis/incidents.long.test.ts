import type { IncidentStore } from '../../support/incidents/scene.ts'
import { testIncidents } from '../../support/incidents/table.ts'
import { RedisServer } from '../redis.ts'

/** As on the backend's page. */
const ACL =
  'app on >secret ~{mandate}:* &{mandate}:* +@hash +eval +evalsha +publish +subscribe +time +info +select +ping'

async function start(): Promise<IncidentStore> {
  const server = await RedisServer.start(['--user', ...ACL.split(' ')])
  const env = { MANDATE_BACKEND: `redis://app:secret@${server.address}` }
  return {
    app: env,
    reader: env,
    canList: true,
    outage: { begin: () => server.process.kill('SIGKILL'), end: () => server.serve() },
    close: () => server.close(),
  }
}

testIncidents('Redis', start, { hasDatabaseRows: true })
