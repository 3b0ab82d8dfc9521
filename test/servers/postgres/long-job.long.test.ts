/** Runs the guide's job that outlasts a deploy, as it is printed. */
import { Pool } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import type { Backend } from '../../../src/contract/backend.ts'
import { postgresGuard, type PostgresGuard } from '../../../src/fencing/index.ts'
import type { Jobs } from '../../../src/jobs/index.ts'
import { documentedCode, importWithSources } from '../../conformance/documented-example.ts'
import { PostgresServer } from '../postgres.ts'

const { start } = await importWithSources<{
  start: (backend: Backend, guard: PostgresGuard, signal: AbortSignal) => Jobs
}>(
  'long-job',
  `import { createJobs } from 'mandate/jobs'
  export function start(backend, guard, signal) {
    ${documentedCode('guides/jobs', '### Jobs that outlast a deploy')}
    return billing
  }`,
)

test('a job that is stopped by four deploys charges each account once', async () => {
  const server = await PostgresServer.start()
  const pool = new Pool({ connectionString: server.url })
  onTestFinished(() => pool.end().then(() => server.close()))
  // Accounts above `allowed.id` stay unchanged, so the run cannot end before the last deploy.
  await server.run(`
    CREATE TABLE accounts AS
      SELECT id, 10 AS balance, 1 AS fee, '2000-01-01'::timestamptz AS charged_for FROM generate_series(1, 1000) id;
    CREATE TABLE allowed AS SELECT 0 AS id;
    CREATE FUNCTION hold_back() RETURNS trigger LANGUAGE plpgsql AS
      'BEGIN RETURN CASE WHEN OLD.id <= (SELECT id FROM allowed) THEN NEW ELSE OLD END; END';
    CREATE TRIGGER hold_back BEFORE UPDATE ON accounts FOR EACH ROW EXECUTE FUNCTION hold_back()`)
  const charged = async () => (await server.run('SELECT FROM accounts WHERE balance = 9')).rows.length
  const guard = postgresGuard({ elections: 'mandate', pool })

  for (let deploys = 0; deploys <= 4; deploys++) {
    const backend = postgres({ database: server.url, onBackgroundFailure: () => undefined })
    const stop = new AbortController()
    const jobs = start(backend, guard, stop.signal)
    if (deploys === 0) await jobs.trigger('charge')
    await server.run(`UPDATE allowed SET id = ${200 * (deploys + 1)}`)
    await expect.poll(charged).toBe(200 * (deploys + 1))
    if (deploys === 4)
      await expect.poll(() => jobs.last('charge')).toMatchObject({ outcome: 'succeeded', attempt: 5 })
    stop.abort()
    await backend.close()
  }
  expect(await charged()).toBe(1000)
})

test('a job that fails half way charges each account once when it is retried', async () => {
  const server = await PostgresServer.start()
  const pool = new Pool({ connectionString: server.url })
  const backend = postgres({ database: server.url, onBackgroundFailure: () => undefined })
  onTestFinished(async () => {
    await backend.close()
    await pool.end()
    await server.close()
  })
  await server.run(`
    CREATE TABLE accounts AS SELECT id, CASE id WHEN 250 THEN 0 ELSE 10 END AS balance, 1 AS fee,
      '2000-01-01'::timestamptz AS charged_for FROM generate_series(1, 500) id;
    ALTER TABLE accounts ADD CHECK (balance >= 0)`)
  const charged = async () => (await server.run('SELECT FROM accounts WHERE balance = 9')).rows.length
  const jobs = start(backend, postgresGuard({ elections: 'mandate', pool }), new AbortController().signal)

  await jobs.trigger('charge')
  await expect.poll(() => jobs.last('charge')).toMatchObject({ outcome: 'failed' })
  expect(await charged()).toBe(200)
  await server.run('UPDATE accounts SET balance = 10 WHERE id = 250')
  await jobs.retry('charge')
  await expect.poll(() => jobs.last('charge')).toMatchObject({ outcome: 'succeeded', attempt: 2 })
  expect(await charged()).toBe(500)
})
