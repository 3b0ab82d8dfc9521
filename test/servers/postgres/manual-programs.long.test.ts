/** Runs the programs of the README, the tutorial and the guides as they are printed, each in several processes. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../src/system/free-ports.ts'
import { postgresGuard } from '../../../src/fencing/index.ts'
import { Stage } from '../../cli/processes.ts'
import { documentedCode } from '../../conformance/documented-example.ts'
import { startReplicas } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'

const root = resolve(import.meta.dirname, '../../..')
const SLOWLY = { timeout: 60_000, interval: 200 }
let server: PostgresServer

beforeAll(async () => void (server = await PostgresServer.start()))
afterAll(() => server.close())
beforeEach(async () => {
  await server.run(`DROP SCHEMA IF EXISTS ops, public CASCADE; CREATE SCHEMA public;
    CREATE TABLE invoices AS SELECT false AS overdue, now() - interval '3 days' AS due`)
})

/** The file lies inside the package, so that it can import `mandate`. */
function saved(name: string, code: string): string {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/manual-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, name), code)
  return join(folder, name)
}

function mandate(...args: string[]) {
  const stage = new Stage()
  onTestFinished(() => stage.close())
  return stage.finish(args, { MANDATE_BACKEND: `${server.url}?prefix=ops.mandate` })
}

const countOf = async (rows: string) => (await server.run(`SELECT FROM ${rows}`)).rowCount
const readme = [...readFileSync(join(root, 'README.md'), 'utf8').matchAll(/^```ts\n(.*?)^```/gms)].map(
  ([, code = '']) => code,
)
const tutorial = (heading: string) => documentedCode('start/getting-started', heading)

it('the README has two programs, and the tutorial begins with the second, which the smoke test runs', () => {
  expect(readme).toEqual([expect.any(String), tutorial('## Run a loop on one replica')])
})

const readmeProgram = `import pg from 'pg'
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true })
  async function relayOutbox(signal) {
    console.log('relaying')
    await new Promise((resolve) => signal.addEventListener('abort', resolve))
  }
  const refreshToken = () => console.log('refreshed')
  ${readme[0]}`

it("one replica of the README's program runs its loop, and each gets the lock", async () => {
  const replicas = startReplicas(saved('shop.mjs', readmeProgram), 2, { DATABASE_URL: server.url })
  await expect.poll(() => replicas.lines().toSorted(), SLOWLY).toEqual(['refreshed', 'refreshed', 'relaying'])
  await replicas.stop()
})

it.each([
  ['the README', readmeProgram],
  ['the tutorial', tutorial('## Run a nightly job on PostgreSQL') + tutorial("## Protect the job's writes")],
])('the fenced job of %s commits, and its replicas exit after SIGTERM', async (_page, code) => {
  const replicas = startReplicas(saved('nightly.mjs', code), 2, { DATABASE_URL: server.url })
  await expect.poll(() => countOf('ops.mandate_session'), SLOWLY).toBe(2)
  const trigger = () => mandate('job', 'trigger', 'shop', 'overdue')
  await expect.poll(trigger, SLOWLY).toMatchObject({ code: 0 })
  expect(await countOf('invoices WHERE overdue')).toBe(1)
  await replicas.stop()
})

const service = `${documentedCode('start/service', '# A complete service')}
async function publish(id) {
  console.log('published', id)
  await sleep(20)
}
function userOf(request) {
  return request.headers.cookie === 'user=ada' ? { email: 'ada@shop.example', isAdmin: true } : undefined
}`

/** Only the backend and the guard differ, as the page says. */
const serviceOnRaft =
  `import { postgresGuard } from 'mandate/fencing'\nimport { raft } from 'mandate/raft'\n${service}`
    .replace(/postgres\(\{.*/, "raft({ ...JSON.parse(process.env['PEER']), timing: { leaseMs: 3000 } }),")
    .replace('timezone:', 'guard: postgresGuard({ pool }), timezone:')

it.each([
  ['PostgreSQL', service],
  ['Raft', serviceOnRaft],
])(
  'the complete service on %s relays each message once through a deploy, and runs its job from the page',
  async (_backend, code) => {
    await server.run(`${postgresGuard().schema}; CREATE TABLE outbox AS SELECT id, 'hello' AS body FROM generate_series(1, 100000) AS id;
    ALTER TABLE outbox ADD PRIMARY KEY (id)`)
    const program = saved('main.ts', code)
    const ports = await freePorts(6)
    const peers = Object.fromEntries(
      ['a', 'b', 'c'].map((id, index) => [id, `127.0.0.1:${ports[3 + index]}`]),
    )
    const replicas = Object.keys(peers).map((self, index) => {
      const PEER = JSON.stringify({ self, peers, dataDir: resolve(program, '..', self) })
      const started = startReplicas(program, 1, { DATABASE_URL: server.url, PORT: `${ports[index]}`, PEER })
      const published = () => started.lines().filter((line) => line.startsWith('published'))
      return { ...started, published, url: `http://127.0.0.1:${ports[index]}/admin/mandate` }
    })
    const senders = () => replicas.filter(({ published }) => published().length > 5)
    await expect.poll(senders, SLOWLY).toHaveLength(1)
    const [leader] = senders()
    await leader!.stop()
    await expect.poll(senders, SLOWLY).toHaveLength(2)

    const { url } = senders().find((replica) => replica !== leader)!
    const headers = { cookie: 'user=ada', 'x-requested-with': 'test', origin: new URL(url).origin }
    const page = async () => (await fetch(url, { headers })).text()
    await expect.poll(page, SLOWLY).toMatch(/(?=[^]*relay)(?=[^]*overdue)/)
    expect((await fetch(url)).status).toBe(403)
    const [, query = ''] =
      /data-\w+="\??([^"]*action=trigger[^"]*)"/.exec(
        await (await fetch(`${url}?job=overdue&name=shop`, { headers })).text(),
      ) ?? []
    const answer = await fetch(`${url}?${query.replaceAll('&#38;', '&')}`, { method: 'POST', headers })
    expect(answer.status, await answer.text()).toBe(200)
    await expect.poll(() => countOf('invoices WHERE overdue'), SLOWLY).toBe(1)

    for (const replica of replicas) await replica.stop()
    const messages = replicas.flatMap(({ published }) => published())
    expect(messages).toEqual([...new Set(messages)])
  },
)

it("the guide's spread runs the keys that it loads, which move when their replica stops", async () => {
  const code = `${documentedCode('guides/spread', '# Spreading keys')}
    function loadTenantIds() { return ['shard-0', 'shard-1'] }
    async function consume(id, signal) {
      console.log('begins', id)
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
    }`
  const start = () => startReplicas(saved('spread.mjs', code), 1, { DATABASE_URL: server.url })
  const both = ['begins shard-0', 'begins shard-1']
  const first = start()
  await expect.poll(() => first.lines().toSorted(), SLOWLY).toEqual(both)
  const second = start()
  await first.stop()
  await expect.poll(() => second.lines().toSorted(), SLOWLY).toEqual(both)
  expect(await mandate('leader', 'shop', '--key', 'shard-0')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('Ask for one of its spreads: shop.keys.tenants'),
  })
  expect(await mandate('leader', 'shop.keys.tenants', '--key', 'shard-0')).toMatchObject({ code: 0 })
  await second.stop()
})

it('twenty callers in each of three scripts refresh a token once, and `await using` lets the scripts exit', async () => {
  await server.run('CREATE TABLE token (value uuid DEFAULT gen_random_uuid())')
  const code = `import { createMandate } from 'mandate/app'
    import { postgres } from 'mandate/postgres'
    import pg from 'pg'

    const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 4 })
    await using shop = createMandate({ name: 'shop', backend: postgres({ database: pool, prefix: 'ops.mandate' }) })
    const first = async (sql) => (await pool.query(sql)).rows[0]?.value
    const stored = () => first('SELECT value FROM token')
    const refresh = () => first('SELECT pg_sleep(0.2)').then(() => first('INSERT INTO token DEFAULT VALUES RETURNING value'))
    const token = async () => (await stored()) ?? shop.lock('token', async () => (await stored()) ?? refresh())

    console.log(...new Set(await Promise.all(Array.from({ length: 20 }, token))))
    await pool.end()`
  const replicas = startReplicas(saved('token.mjs', code), 3, { DATABASE_URL: server.url })
  expect(await Promise.all(replicas.all.map(({ ended }) => ended))).toEqual([0, 0, 0])
  const { rows } = await server.run('SELECT value FROM token')
  expect(replicas.lines().map((value) => [{ value }])).toEqual([rows, rows, rows])
})
