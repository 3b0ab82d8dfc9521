/** The recipes of docs/guides/fencing.md that store the token in PostgreSQL. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { postgresGuard } from '../../../src/fencing/index.ts'
import { createMandate } from '../../../src/index.ts'
import { documentedCode } from '../../conformance/documented-example.ts'
import { printedProgram, sellWithPause } from '../../support/fencing/paused-sale.ts'
import { FORMER, freshTables, NEWER, testFenceRow } from '../fence-row.ts'
import { PostgresServer } from '../postgres.ts'
import { programOf, requiredServer } from '../required-server.ts'

const execute = promisify(execFile)
const script = documentedCode('guides/fencing', '### A script under `mandate run`', 'sh')
const mandate = resolve(import.meta.dirname, '../../../bin/mandate.js')
const INVOICE = "INSERT INTO invoices VALUES ('script');"

let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.close())

testFenceRow('postgres', () => server.url)

it('with a table of its own, the guard refuses a holder that was paused after its read', async () => {
  const pool = new Pool({ connectionString: server.url })
  onTestFinished(() => pool.end())
  await pool.query(`${postgresGuard().schema}; CREATE TABLE sales (seat text, price int)`)
  const printed = documentedCode('guides/fencing', '### With another backend')

  const refusal = await sellWithPause(({ backend, pause }) =>
    printedProgram(printed, { createMandate, backend, pool, seat: '17', priceOf: pause }),
  )
  expect((await pool.query('SELECT seat FROM sales')).rows).toEqual([{ seat: '17' }])
  expect(refusal).toMatchObject({ code: 'LEADERSHIP_LOST' })
})

/** Returns the options for a process that runs the script on fresh tables. */
async function scriptOptions(invoices: string, env: NodeJS.ProcessEnv = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'mandate-script-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'invoices.sql'), invoices)
  await server.run(freshTables.join(';'))
  const PATH = [dirname(programOf(requiredServer('postgres'), 'postgres')), process.env['PATH']].join(
    delimiter,
  )
  return { cwd, env: { PATH, DATABASE_URL: server.url, ...env } }
}

const invoiceCount = async () => (await server.run('SELECT FROM invoices')).rowCount

it('the script writes twice under one leadership, and fails with that token once a successor has written', async () => {
  const options = await scriptOptions(INVOICE)
  const lead = (commands: string) =>
    execute(
      process.execPath,
      [mandate, 'run', 'billing', '--backend', server.url, '--', 'sh', '-ec', commands],
      options,
    )
  await lead(`${script}${script}echo $MANDATE_TOKEN > former`)
  await lead(script)
  const late = execute('sh', ['-c', `MANDATE_TOKEN=$(cat former)\n${script}`], options)
  await expect(late).rejects.toMatchObject({ stderr: expect.stringContaining('stale token') })
  expect(await invoiceCount()).toBe(3)
})

it('the script writes although that of the former leader is frozen in its transaction', async () => {
  // `psql` is silent while it waits for the shell command, which is the successor's script.
  const options = await scriptOptions(
    `${INVOICE}\n\\! cd successor && MANDATE_TOKEN=${NEWER} sh -c "$SCRIPT"\n`,
    {
      MANDATE_TOKEN: `${FORMER}`,
      SCRIPT: script,
    },
  )
  mkdirSync(join(options.cwd, 'successor'))
  writeFileSync(join(options.cwd, 'successor/invoices.sql'), "INSERT INTO invoices VALUES ('successor')")
  const frozen = execute('sh', ['-c', script.replace('20s', '3s')], options)
  await expect(frozen).rejects.toMatchObject({ stderr: expect.stringContaining('connection') })
  expect((await server.run('SELECT author FROM invoices')).rows).toEqual([{ author: 'successor' }])
})
