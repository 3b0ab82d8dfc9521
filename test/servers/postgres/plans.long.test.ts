/**
 * A service that takes 100 different locks a second keeps about 10,000 free rows. These tests count the rows that each
 * statement then reads, which does not depend on the machine's load.
 */
import type { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { postgresSchema } from '../../../src/backends/postgres.ts'
import { statementFor } from '../../../src/backends/postgres/frozen-transactions.ts'
import type { TableLocation } from '../../../src/backends/postgres/location.ts'
import { applySettings } from '../../../src/backends/postgres/session-settings.ts'
import { statementsFor, type Statements } from '../../../src/backends/postgres/statements.ts'
import { postgresGuard } from '../../../src/fencing/postgres-guard.ts'
import { PostgresServer } from '../postgres.ts'

const FREE_LOCKS = 10_000
const EXPIRES_US = 4_000_000_000_000_000

const json = JSON.stringify
const [held, free] = [
  { name: 'held', token: 5 },
  { name: 'free', token: 5 },
]
const afterRelease = { ...free, unlessAny: ['place 0', 'place 1'] }
const bids = [afterRelease, { name: 'new', token: 0 }].map((row) => ({
  ...row,
  above: 5,
  exclusivity: 'time',
}))
const renewal = [json(['held', 'free', 'new']), 'a', 'session', EXPIRES_US, 10_000]

/**
 * Each statement needs values here, or a reason to read all rows. No index leads from a session to its elections,
 * because every win and release would have to maintain it.
 */
const VALUES: Record<keyof Statements | 'frozen', readonly unknown[] | string> = {
  read: renewal.slice(0, 2),
  renew: renewal,
  bid: [...renewal, json(bids)],
  join: ['b', 'other', 10_000, 10_000],
  free: ['session', json([held, free, { name: 'new', token: 0 }])],
  resigned: ['session', json([held])],
  publish: ['session', json([{ ...held, metadata: '{}' }])],
  swap: [json({ memo: 'new', other: 'new' }), json({ memo: 'old', other: 'old' }), json({ memo: 'notice' })],
  swapIfVacant: ['free', 'memo', 'old', 'new', 'notice'],
  put: [json([free])],
  remove: [json([free])],
  purge: [0],
  frozen: [json([{ ...held, over_ms: 60_000 }]), 'session'],
  leave: 'it announces the elections of a session, once in its life',
  list: 'it serves the sweep and the status, which look at all rows',
}

const ROWS_READ = `SELECT (pg_stat_get_xact_tuples_returned('mandate_election'::regclass)
  + pg_stat_get_xact_tuples_returned('mandate_election_pkey'::regclass))::int AS count`

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ autovacuum: 'off' })
})
afterAll(() => server.close())

/** Undoes what `run` has written. */
async function rowsReadBy(client: Client, run: () => Promise<unknown>): Promise<number> {
  const count = async (): Promise<number> => (await client.query<{ count: number }>(ROWS_READ)).rows[0]!.count
  await client.query('BEGIN')
  const before = await count()
  await run()
  const after = await count()
  await client.query('ROLLBACK')
  return after - before
}

describe.for(['a direct connection', 'a pooler'])('through %s', (way) => {
  it.for(['was analyzed while it was small', 'was never analyzed', 'was just analyzed'])(
    'no statement reads the rows of all locks, if the table %s',
    async (statistics, { onTestFinished }) => {
      const client = await server.client()
      onTestFinished(
        async () =>
          void (await client.query('ROLLBACK; DROP TABLE mandate_store, mandate_session, mandate_election')),
      )
      await client.query(`${postgresSchema()};
        UPDATE mandate_store SET scope = 'store';
        INSERT INTO mandate_session VALUES ('a', 'session', to_timestamp(${EXPIRES_US / 1e6}), '10 s');
        INSERT INTO mandate_election (name, token, session, metadata)
          VALUES ('held', 5, 'session', '{}'), ('free', 5, NULL, NULL), ('memo', 0, NULL, 'old')`)
      const isDirect = way === 'a direct connection'
      const query = async (text: string) => [await client.query(text)].flat().at(-1)!.rows
      const connection = { query, close: async () => undefined, loginPid: Reflect.get(client, 'processID') }
      if (isDirect) expect(await applySettings(connection, 5000)).toBe(true)

      const features = { identity: true, timeline: true, notifies: true, locks: true }
      const location = { sql: 'mandate', channel: 'mandate' } as TableLocation
      const texts = { ...statementsFor(location, features), frozen: statementFor('mandate') }
      const guard = postgresGuard({ elections: 'mandate' })
      async function rowsRead(): Promise<[string, number][]> {
        const fence = { election: 'held', scope: 'postgres:store', token: 5n }
        const counts: [string, number][] = [
          ['guard', await rowsReadBy(client, () => guard.check(client, fence))],
        ]
        for (const [name, values] of Object.entries(VALUES)) {
          if (typeof values === 'string') continue
          const statement = { text: texts[name as keyof typeof texts], ...(isDirect && { name }) }
          counts.push([name, await rowsReadBy(client, () => client.query(statement, [...values]))])
        }
        return counts
      }

      if (statistics === 'was analyzed while it was small') await client.query('ANALYZE')
      // A direct connection keeps the plans that it makes now.
      await rowsRead()
      await client.query(`INSERT INTO mandate_election (name, token)
        SELECT 'shop.lock.' || md5(n::text), n FROM generate_series(1, ${FREE_LOCKS}) n`)
      if (statistics === 'was just analyzed') await client.query('ANALYZE')
      expect((await rowsRead()).filter(([, count]) => count > 100)).toEqual([])
    },
  )
})
