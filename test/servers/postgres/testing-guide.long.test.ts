/** Runs the testing guide's test of a fenced job against the tutorial's own code. */
import { afterAll, beforeAll, expect, vi } from 'vitest'
import { documentedCode, importWithSources } from '../../conformance/documented-example.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.run(`CREATE TABLE invoices AS SELECT false AS overdue, now() - interval '1 day' AS due`)
  vi.stubEnv('TEST_DATABASE_URL', server.url)
})
afterAll(async () => {
  vi.unstubAllEnvs()
  const { rows } = await server.run('SELECT overdue FROM invoices')
  await server.close()
  expect(rows).toEqual([{ overdue: true }])
})

const tutorial = ['## Run a nightly job on PostgreSQL', "## Protect the job's writes"].flatMap((heading) =>
  documentedCode('start/getting-started', heading).split('\n'),
)
const imports = tutorial.filter((line) => line.startsWith('import '))
// The program without its address and its shutdown.
const body = tutorial.filter((line) => !/^(import|await|const database) /.test(line))

// The example registers its own test.
await importWithSources(
  'fenced-job',
  [
    ...imports,
    `function startJobs(database: string) {\n${body.join('\n')}\nreturn shop\n}`,
    documentedCode('guides/testing', '## Testing a fenced job'),
  ].join('\n'),
)
