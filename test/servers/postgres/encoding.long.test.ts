import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { createJobs } from '../../../src/jobs/index.ts'
import { PostgresServer } from '../postgres.ts'

const TEXT = 'é → 請求書 🧾'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.run("CREATE DATABASE latin ENCODING 'LATIN1' TEMPLATE template0")
})
afterAll(() => server.close())

function inLatin1() {
  const backend = postgres({ database: server.url.replace(/postgres$/, 'latin') })
  onTestFinished(() => backend.close())
  return backend
}

it('a database in LATIN1 stores any metadata', async () => {
  const election = createElection({
    name: 'billing',
    backend: inLatin1(),
    candidate: { metadata: { at: TEXT } },
  })
  const observer = createElection({ name: 'billing', backend: inLatin1() })
  const leadership = await election.campaign()
  expect(await observer.current()).toMatchObject({ leader: { metadata: { at: TEXT } } })
  await leadership.proclaim({ now: TEXT })
  expect(await observer.current()).toMatchObject({ leader: { metadata: { now: TEXT } } })
})

it('a database in LATIN1 stores any error of a job, which then runs on', async () => {
  const jobs = createJobs({ name: 'jobs', backend: inLatin1(), logger: false })
  const tick = Date.now()
  await expect(jobs.run('import', tick - 1, () => Promise.reject(new Error(TEXT)))).rejects.toThrow(TEXT)
  await expect.poll(() => jobs.last('import')).toMatchObject({ outcome: 'failed', error: TEXT })
  expect(await jobs.run('import', tick, () => 'ran')).toBe('ran')
})
