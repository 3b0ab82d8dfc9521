/** Once a connection has accepted a token, it sends only prepared queries. They must keep every promise of the full check. */
import { Pool, type PoolClient } from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { postgres } from '../../../src/backends/postgres.ts'
import { createElection } from '../../../src/election/election.ts'
import { fenceOf, postgresGuard, type Fence } from '../../../src/fencing/index.ts'
import { PostgresServer } from '../postgres.ts'

let server: PostgresServer
let elections = 0

beforeAll(async () => {
  server = await PostgresServer.start()
  await server.run(`${postgresGuard().schema}; CREATE ROLE writer LOGIN IN ROLE mandate`)
})
afterAll(() => server.close())

const BESIDE = { elections: 'mandate' }
const WITH_TABLE = { table: 'mandate_fence' }
const LOST = { code: 'LEADERSHIP_LOST' }
/** The full check has about ten times as many. */
const SHORT_BYTES = 1200
const WAITING = 'SELECT FROM pg_locks WHERE NOT granted'
const PATIENCE = { timeout: 30_000 }

type Work = (client: PoolClient) => unknown
type Options = { elections?: string; table?: string; idleMs?: number }
const nothing: Work = () => undefined

function candidate(name: string, leaseMs = 600_000) {
  const backend = postgres({ database: server.url, leaseMs, onBackgroundFailure: () => undefined })
  onTestFinished(() => backend.close())
  return createElection({ name, backend, logger: false })
}

/** A pool of one connection, which records its requests and the errors that the server has logged for it. */
async function writer(how: 'transaction()' | 'check()', options: Options, username = 'mandate') {
  const pool = new Pool({ connectionString: Object.assign(new URL(server.url), { username }).href, max: 1 })
  onTestFinished(() => pool.end())
  const guard = postgresGuard({ ...options, pool })
  const client = await pool.connect()
  client.release()
  const errors: unknown[] = []
  client.connection.on('errorMessage', ({ code }) => errors.push(code))
  const query = vi.spyOn(client, 'query')

  async function write(fence: Fence, work = nothing): Promise<unknown> {
    if (how === 'transaction()') return guard.transaction(fence, work)
    await client.query('BEGIN')
    try {
      await guard.check(client, fence)
      return await work(client)
    } finally {
      await client.query('COMMIT')
    }
  }
  async function requestsOf(fence: Fence): Promise<string[]> {
    query.mockClear()
    await write(fence)
    return query.mock.calls.map(([text]) => text)
  }
  async function warmUp(fence: Fence): Promise<void> {
    for (let round = 0; round < 3; round++) await write(fence)
    expect((await requestsOf(fence)).join('').length).toBeLessThan(SHORT_BYTES)
  }
  return { guard, client, errors, write, requestsOf, warmUp }
}

describe.each(['transaction()', 'check()'] as const)('the short path of %s', (how) => {
  async function scene(options: Options, username?: string) {
    const election = candidate(`election-${++elections}`)
    const leadership = await election.campaign()
    // The guard cannot ask a copy whether it is valid, so only the server decides.
    const fence = { ...fenceOf(leadership) }
    return { election, leadership, fence, ...(await writer(how, options, username)) }
  }

  describe.each([BESIDE, WITH_TABLE])('with %j', (options) => {
    const requests = how === 'transaction()' ? 2 : 3

    it('needs no further request, once the first transaction has shown that there is no pooler', async () => {
      const { fence, requestsOf, errors } = await scene(options)
      expect(await requestsOf(fence)).toHaveLength(3)
      for (let round = 0; round < 5; round++) expect(await requestsOf(fence)).toHaveLength(requests)
      expect(errors).toEqual([])
    })

    it('refuses a former leader and another scope, and accepts the successor', async () => {
      const { election, leadership, fence, write, warmUp } = await scene(options)
      await warmUp(fence)
      const foreign = write({ ...fence, scope: 'other' }, () => expect.unreachable())
      await expect(foreign).rejects.toMatchObject({ code: 'CLUSTER_MISMATCH' })
      await warmUp(fence)
      await leadership.resign()
      await warmUp(fenceOf(await election.campaign()))
      await expect(write(fence, () => expect.unreachable())).rejects.toMatchObject(LOST)
    })

    it('takes the same locks and sets the same idle limit as the full check', async () => {
      const { fence, write, warmUp, client } = await scene({ ...options, idleMs: 70_000 })
      const STATE = `SELECT classid, objid, mode, current_setting('idle_in_transaction_session_timeout') AS idle
        FROM pg_locks WHERE pid = pg_backend_pid() AND (locktype = 'advisory' OR mode = 'RowShareLock') ORDER BY 1, 2`
      const state = () => write(fence, async () => (await client.query(STATE)).rows)
      await write(fence)
      await client.query('DEALLOCATE ALL')
      const full = await state()
      expect(full).toContainEqual(expect.objectContaining({ idle: '70s' }))
      await warmUp(fence)
      expect(await state()).toEqual(full)
    })

    it('keeps a successor out until it ends a frozen transaction', async () => {
      const name = `election-${++elections}`
      const first = candidate(name, 5000)
      const fence = { ...fenceOf(await first.campaign()) }
      const [former, next] = [await writer(how, options), await writer(how, options)]
      await former.warmUp(fence)
      await next.client.query("SET lock_timeout = '4s'")
      const frozen = former.write(fence, async () => {
        await server.run(`DELETE FROM mandate_session WHERE candidate = '${first.candidateId}'
          AND id = (SELECT session FROM mandate_election WHERE name = '${name}')`)
        await next.write(
          fenceOf(await candidate(name, 2000).campaign({ signal: AbortSignal.timeout(30_000) })),
        )
        await former.client.query('SELECT 1')
      })
      await expect(frozen).rejects.toThrow()
      expect(former.errors).toEqual(['57P01'])
    })

    it('accepts the writes with which a leader finishes its work in a planned stop', async () => {
      const { guard, client, warmUp } = await writer(how, options)
      const stop = new AbortController()
      let hasFinished = false
      await candidate(`election-${++elections}`).lead(
        async (leadership) => {
          await warmUp(fenceOf(leadership))
          stop.abort()
          await expect.poll(() => leadership.signal.aborted).toBe(true)
          await warmUp(fenceOf(leadership))
          await guard.transaction(leadership, nothing)
          await client.query(`BEGIN; ${guard.sql(leadership)}; COMMIT`)
          hasFinished = true
        },
        { signal: stop.signal },
      )
      expect(hasFinished).toBe(true)
    })

    it('survives resets of its connection, with at most one error in the log', async () => {
      const { fence, write, warmUp, client, errors } = await scene(options)
      for (const reset of ['DISCARD ALL', 'DEALLOCATE ALL', 'DISCARD ALL']) {
        await warmUp(fence)
        await client.query(reset)
        await write(fence, () => expect.poll(() => client.getTransactionStatus()).toBe('T'))
      }
      expect(errors).toEqual(how === 'transaction()' ? ['26000'] : [])
    })

    it('is not tried on a connection that is reset after every transaction', async () => {
      const { fence, requestsOf, client, errors } = await scene(options)
      for (let round = 0; round < 5; round++) {
        expect(await requestsOf(fence)).toHaveLength(round === 0 ? 3 : requests)
        await client.query('DISCARD ALL')
      }
      expect(errors).toEqual([])
    })
  })

  it('refuses a leader whose session has expired, before a successor has won', async () => {
    const { election, fence, write, warmUp } = await scene(BESIDE)
    await warmUp(fence)
    await server.run(`UPDATE mandate_session SET expires_at = now()
      WHERE id = (SELECT session FROM mandate_election WHERE name = '${election.name}')`)
    await expect(write(fence)).rejects.toMatchObject(LOST)
  })

  it('sets an idle limit once the server forbids the marks', async () => {
    const { fence, write, warmUp, client, errors } = await scene(BESIDE, 'writer')
    await warmUp(fence)
    const privilege = 'EXECUTE ON FUNCTION pg_try_advisory_xact_lock_shared(int, int)'
    await server.run(`REVOKE ${privilege} FROM PUBLIC, mandate`)
    onTestFinished(async () => void (await server.run(`GRANT ${privilege} TO PUBLIC`)))
    const limit = async () => (await client.query('SHOW idle_in_transaction_session_timeout')).rows
    for (let round = 0; round < 4; round++)
      expect(await write(fence, limit)).toEqual([{ idle_in_transaction_session_timeout: '20min' }])
    expect(errors).toEqual(how === 'transaction()' ? ['42501'] : [])
  })

  it('does not overtake a successor that waits for an open transaction', async () => {
    const options = { ...WITH_TABLE, idleMs: 0 }
    const { fence, write, warmUp } = await scene(options)
    const [open, next] = [await writer(how, options), await writer(how, options)]
    await warmUp(fence)
    let raised: Promise<unknown> | undefined
    await open.write(fence, async () => {
      raised = next.write({ ...fence, token: fence.token + 1n })
      await expect.poll(async () => (await server.run(WAITING)).rows, PATIENCE).toHaveLength(1)
      await expect(write(fence)).rejects.toMatchObject(LOST)
    })
    await raised
  })

  it('refuses a token that is replaced between its read and its lock', async () => {
    const { fence, write, warmUp } = await scene(WITH_TABLE)
    await warmUp(fence)
    const other = await server.client()
    await other.query(
      `BEGIN; UPDATE mandate_fence SET token = token + 1 WHERE election = '${fence.election}'`,
    )
    const late = write(fence).catch((error: unknown) => error)
    await expect.poll(async () => (await server.run(WAITING)).rows, PATIENCE).toHaveLength(1)
    await other.query('COMMIT')
    expect(await late).toMatchObject(LOST)
  })
})

describe.each([BESIDE, WITH_TABLE])('check() with %j on the short path', (options) => {
  async function scene() {
    const fence = fenceOf(await candidate(`election-${++elections}`).campaign())
    const { guard, client, warmUp } = await writer('check()', options)
    await warmUp(fence)
    return { guard, client, fence }
  }

  it('still throws outside a transaction', async () => {
    const { guard, client, fence } = await scene()
    await expect(guard.check(client, fence)).rejects.toThrow('outside of a transaction')
  })

  it('does not reuse the verdict of an earlier check in its transaction', async () => {
    const { guard, client, fence } = await scene()
    await client.query('BEGIN')
    await guard.check(client, fence)
    const foreign = guard.check(client, { ...fence, scope: 'other' })
    await expect(foreign).rejects.toMatchObject({ code: 'CLUSTER_MISMATCH' })
  })
})
