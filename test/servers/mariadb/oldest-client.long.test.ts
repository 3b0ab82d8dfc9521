import type * as Mysql from 'mysql2/promise'
import { it, onTestFinished } from 'vitest'
import { mysql } from '../../../src/backends/mysql.ts'
import { MysqlServer, urlOf } from '../mysql.ts'
import { oldest, playElectionAndJob } from '../oldest-client.ts'

it('runs an election and a job on the oldest mysql2', async () => {
  const server = await MysqlServer.start()
  onTestFinished(() => server.close())
  const database = oldest<typeof Mysql>('mysql2', '/promise').createPool(urlOf(server.address))
  onTestFinished(() => database.end())
  await playElectionAndJob(() => mysql({ database }))
})
