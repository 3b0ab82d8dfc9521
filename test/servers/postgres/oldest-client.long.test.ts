import type * as Pg from 'pg'
import { it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { oldest, playElectionAndJob } from '../oldest-client.ts'
import { PostgresServer } from '../postgres.ts'

it('runs an election and a job on the oldest pg', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const database = new (oldest<typeof Pg>('pg').Pool)({ connectionString: server.url })
  await playElectionAndJob(() => postgres({ database }))
})
