import type * as Pg from 'pg'
import type postgresJs from 'postgres'
import { expect, it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { oldest, playElectionAndJob } from '../oldest-client.ts'
import { PostgresServer } from '../postgres.ts'

it('runs an election and a job on the oldest pg', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const database = new (oldest<typeof Pg>('pg').Pool)({ connectionString: server.url })
  await playElectionAndJob(() => postgres({ database }))
})

it('runs an election and a job on the oldest Postgres.js, over a connection of its own', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.close())
  const database = oldest<typeof postgresJs>('postgres')(server.url)
  const reports: unknown[] = []
  await playElectionAndJob(() =>
    postgres({ database, onBackgroundFailure: (each) => void reports.push(each) }),
  )
  expect(reports).toEqual([])
})
