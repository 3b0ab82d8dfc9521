/** Locks over each kind of connection. Only a direct one is tuned, and serializable isolation fails no call on any. */
import pg from 'pg'
import postgresJs from 'postgres'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createMandate, type Lock } from '../../../src/app/index.ts'
import { postgres, type PostgresDatabase } from '../../../src/backends/postgres.ts'
import { PostgresTable } from '../../../src/backends/postgres/table.ts'
import { oldest } from '../oldest-client.ts'
import { PgBouncer } from '../pgbouncer.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ default_transaction_isolation: 'serializable' })
})
afterAll(() => server.close())

const CLIENTS: Record<string, (url: string) => PostgresDatabase> = {
  'a URL': (url) => url,
  'a Pool': (connectionString) => new pg.Pool({ connectionString }),
  'the oldest pg': (connectionString) => new (oldest<typeof pg>('pg').Pool)({ connectionString }),
  'Postgres.js': (url) => postgresJs(url),
}

const SETTINGS = `SELECT current_setting('plan_cache_mode') AS plans, current_setting('enable_seqscan') AS scans,
  current_setting('jit') AS jit, current_setting('default_transaction_isolation') AS isolation`

/** What the next clients of the pooler find in each of its sessions. */
async function settingsBehind(url: string): Promise<unknown[]> {
  const clients = Array.from({ length: 8 }, () => new pg.Client(url))
  for (const client of clients) await client.connect()
  const answers = await Promise.all(clients.map((client) => client.query(`BEGIN; ${SETTINGS}`)))
  await Promise.all(clients.map((client) => client.end()))
  return answers.map((answer) => [answer].flat().at(-1)!.rows)
}

describe.each(['direct', 'session', 'transaction'] as const)('over a %s connection', (mode) => {
  it.each(Object.keys(CLIENTS))('%s takes many locks at once', async (client) => {
    // This pooler passes on whatever a client has left in its session.
    const settings = 'server_reset_query ='
    const pooler = mode === 'direct' ? undefined : await PgBouncer.before(server.address, mode, { settings })
    onTestFinished(() => pooler?.close())
    const { url } = pooler ?? server
    const prefix = `${mode}_${client.replaceAll(/\W/g, '').toLowerCase()}`
    const backends = [0, 1, 2].map(() =>
      postgres({ database: CLIENTS[client]!(url), prefix, onBackgroundFailure() {} }),
    )
    const shops = backends.map((backend) => createMandate({ name: 'shop', backend, logger: false }))
    let counter = 0
    const tokens: bigint[] = []
    const add = async (lock: Lock): Promise<void> => {
      const before = counter
      // Every second holder is fenced, so that the next one needs a higher token.
      if (before % 2 === 0) tokens.push(lock.token)
      await new Promise((resolve) => setTimeout(resolve, 1))
      counter = before + 1
    }
    const serve = async (shop: (typeof shops)[number], caller: string): Promise<void> => {
      await shop.lock('counter', add, { waitMs: 60_000 })
      for (let order = 0; order < 4; order++) await shop.lock(`it's $1 ${caller}:${order}`, () => undefined)
    }
    await Promise.all(
      shops.flatMap((shop, at) => Array.from({ length: 12 }, (_, n) => serve(shop, `${at}-${n}`))),
    )
    expect(counter).toBe(36)
    expect(tokens.filter((token, index) => token <= (tokens[index - 1] ?? 0n))).toEqual([])
    await Promise.all(shops.map((shop) => shop.close()))
    await Promise.all(backends.map((backend) => backend.close()))
    const { rows: untouched } = await server.run(SETTINGS)
    for (const found of await settingsBehind(url)) expect(found).toEqual(untouched)
  })
})

it.for([
  ['a URL', 'direct', true],
  ['a Pool', 'direct', true],
  ['Postgres.js', 'direct', true],
  ['the oldest pg', 'direct', false],
  ['a URL', 'session', false],
  ['Postgres.js', 'session', false],
] as const)('%s over a %s connection uses a pipeline: %s', async ([client, mode, isPipelined]) => {
  const pooler = mode === 'direct' ? undefined : await PgBouncer.before(server.address, mode)
  onTestFinished(() => pooler?.close())
  const asked = vi.spyOn(PostgresTable.prototype, 'isPipelined', 'get')
  onTestFinished(() => asked.mockRestore())
  const backend = postgres({ database: CLIENTS[client]!((pooler ?? server).url) })
  onTestFinished(() => backend.close())
  await using shop = createMandate({ name: 'shop', backend })
  await shop.lock('order:1', () => undefined)
  expect(asked).toHaveLastReturnedWith(isPipelined)
})

it('announces the release of a lock, but not its win, whose commit would hold up all others', async () => {
  const listener = await server.client()
  const heard: string[] = []
  listener.on('notification', ({ payload = '' }) => void heard.push(payload))
  await listener.query('LISTEN heard')
  await using shop = createMandate({
    name: 'shop',
    backend: postgres({ database: server.url, prefix: 'heard' }),
  })
  const name = await shop.lock('order:1', ({ electionName }) => electionName)
  await expect
    .poll(() => heard.filter((each) => each.endsWith(name)))
    .toEqual([expect.stringMatching(/^\d+ /)])
})
