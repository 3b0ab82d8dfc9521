/** Runs examples/customer-schedules/. Where a test needs slow or failing customers, only their `download()` differs. */
import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Pool } from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { startReplicas, type Replica } from '../../examples/replicas.ts'
import { PostgresServer } from '../postgres.ts'
import { FaultProxy } from '../proxy.ts'

const root = resolve(import.meta.dirname, '../../..')
const example = join(root, 'examples/customer-schedules')
const { saveSchedule } = (await import(join(example, 'save-schedule.js'))) as {
  saveSchedule: (pool: Pool, customer: { id: string; cron: string; timezone: string }) => Promise<Date | null>
}
const AT_ONCE = 30
const FAR_AHEAD = '0 0 0 1 1 * 2999'
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 90_000, interval: 100 })

/** The copy lies inside the package, so that it can import `mandate`. */
function copyWithOddCustomers(): string {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/schedules-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(example, folder, { recursive: true })
  renameSync(join(folder, 'sync.js'), join(folder, 'printed-sync.js'))
  cpSync(join(root, 'test/examples/fixtures/customers-sync.mjs'), join(folder, 'sync.js'))
  return folder
}

async function newShop(folder: string, timeType = 'timestamptz') {
  const server = await PostgresServer.start()
  const pool = new Pool({ connectionString: server.url }).on('error', () => undefined)
  onTestFinished(async () => {
    await pool.end()
    await server.close()
  })
  const schema = readFileSync(join(example, 'schema.sql'), 'utf8')
  await pool.query(schema.replaceAll('_at timestamptz', `_at ${timeType}`))
  const mandate = (...args: string[]) =>
    new Promise<string>((done) => {
      const all = [join(root, 'bin/mandate.js'), ...args, '--backend', `${server.url}?prefix=ops.mandate`]
      execFile(process.execPath, all, (_, stdout, stderr) => done(stdout + stderr))
    })
  const count = async (rows: string) => (await server.run(`SELECT FROM ${rows}`)).rowCount ?? 0
  return {
    server,
    pool,
    count,
    syncsOf: (pattern: string) => count(`syncs WHERE customer LIKE '${pattern}'`),
    start: (url = server.url) =>
      startReplicas(join(folder, 'main.js'), 1, { DATABASE_URL: url, TZ: 'America/St_Johns' }).all[0]!,
    /** Adds customers whose tick is that long overdue. */
    addDue: (ids: readonly string[], { cron = FAR_AHEAD, overdue = '0 s' } = {}) =>
      pool.query(
        `INSERT INTO customers (id, cron, timezone, next_run_at) SELECT unnest($1::text[]), $2, 'UTC', now() - $3::interval`,
        [ids, cron, overdue],
      ),
    finish: (id: string) => writeFileSync(join(folder, id), ''),
    mandate,
    status: () => mandate('status'),
  }
}

const numbered = (prefix: string, length: number) => Array.from({ length }, (_, at) => `${prefix}${at}`)
const begun = (replica: Replica, id: string) =>
  replica.lines().filter((line) => line.includes(`begins ${id} `))

it('additions, edits and deletions take effect, and an invalid or ended schedule harms no other', async () => {
  const { pool, count, syncsOf, start, addDue } = await newShop(example)
  const save = (id: string, cron: string) => saveSchedule(pool, { id, cron, timezone: 'Asia/Tokyo' })
  await addDue(['invalid'], { cron: 'every day' })
  await addDue(['ending'], { cron: '0 0 0 1 1 * 2020' })
  await addDue(['behind'], { cron: '0 0 0 * * * 2020-2025,2999', overdue: '5 years' })
  await expect(save('refused', '0 25 * * *')).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
  expect(await save('ended', '0 0 0 1 1 * 2020')).toBeNull()
  await save('edited', FAR_AHEAD)
  start()
  await eventually(() => syncsOf('behind')).toBe(1)

  for (const id of ['added', 'edited', 'deleted']) await save(id, '* * * * * *')
  for (const id of ['added', 'edited', 'deleted']) await eventually(() => syncsOf(id)).toBeGreaterThan(0)
  await save('edited', FAR_AHEAD)
  await pool.query(`DELETE FROM customers WHERE id = 'deleted'`)
  const { rows } = await pool.query<{ now: Date }>('SELECT now()')
  const since = `syncs WHERE tick > '${rows[0]!.now.toISOString()}'`
  await eventually(() => count(since)).toBeGreaterThan(2)
  expect(await count(`${since} AND customer <> 'added'`)).toBe(0)
  expect(await Promise.all(['invalid', 'ending', 'ended', 'behind'].map(syncsOf))).toEqual([0, 1, 0, 1])
  expect(await count(`customers WHERE id = 'invalid' AND error LIKE '%expected a cron expression%'`)).toBe(1)
})

it('a slow customer holds up no other, a failing one backs off, and status names those in trouble', async () => {
  const { pool, syncsOf, start, addDue, finish, status } = await newShop(copyWithOddCustomers())
  await addDue(['slow'], { overdue: '1 hour' })
  await addDue(numbered('c', 200), { overdue: '1 s' })
  await addDue(['failing'])
  const replica = start()
  await eventually(() => syncsOf('c%')).toBe(200)
  expect(Math.max(...replica.lines().map((line) => Number(line.split(' ').at(-1))))).toBe(AT_ONCE)

  await eventually(status).toContain('2 failing or late, such as slow (late), failing (Error: no such shop)')
  await pool.query(`UPDATE customers SET failures = 6, retry_at = now() WHERE id = 'failing'`)
  const backedOff = `SELECT FROM customers WHERE failures = 7 AND retry_at > now() + interval '200 s'`
  await eventually(async () => (await pool.query(backedOff)).rowCount).toBe(1)

  // An edit during a sync wins, and the sync is still stored.
  const next = await saveSchedule(pool, { id: 'slow', cron: '0 0 0 1 1 * 2998', timezone: 'UTC' })
  finish('slow')
  await eventually(() => syncsOf('slow')).toBe(1)
  const { rows } = await pool.query(`SELECT next_run_at FROM customers WHERE id = 'slow'`)
  expect(rows).toEqual([{ next_run_at: next }])
})

it.each(['timestamptz', 'timestamp', 'timestamp(3)'])(
  'a tick in a column of %s is synced once',
  async (type) => {
    const { pool, syncsOf, start } = await newShop(example, type)
    // An ORM writes UTC into a column without a zone.
    await pool.query(`INSERT INTO customers VALUES ('once', $1, 'UTC', '2020-01-01 12:00:00.123456+00')`, [
      FAR_AHEAD,
    ])
    await saveSchedule(pool, { id: 'often', cron: '* * * * * *', timezone: 'UTC' })
    start()
    await eventually(() => syncsOf('often')).toBeGreaterThan(2)
    const { rows } = await pool.query(`SELECT tick, extract(epoch FROM next_run_at)::float8 * 1000 AS next
    FROM syncs JOIN customers ON id = customer WHERE id = 'once'`)
    expect(rows).toEqual([{ tick: new Date('2020-01-01T12:00:00.123Z'), next: Date.UTC(2999, 0) }])
  },
)

it('a repaired customer does not wait out its delay after a deploy, a retry or a save', async () => {
  const { pool, syncsOf, start, addDue, status, mandate } = await newShop(example)
  const addDelayed = async (id: string) => {
    await addDue([id], { overdue: '-1 day' })
    const delay = `next_run_at = now(), failures = 9, error = 'no', retry_at = now() + interval '1 hour'`
    await pool.query(`UPDATE customers SET ${delay} WHERE id = $1`, [id])
  }
  await addDelayed('deployed')
  start()
  await eventually(() => syncsOf('deployed')).toBe(1)

  await addDelayed('saved')
  await saveSchedule(pool, { id: 'saved', cron: FAR_AHEAD, timezone: 'UTC' })
  await eventually(() => syncsOf('saved')).toBe(1)

  await addDelayed('retried')
  await eventually(status).toMatch(/retried \(no\)[^]*mandate job retry shop customers/)
  // The request lapses if the next check is due just then.
  await eventually(() => mandate('job', 'retry', 'shop', 'customers')).toContain("job 'customers' succeeded")
  expect(await syncsOf('retried')).toBe(1)
})

it("the syncs go on when the leader's open connections fall silent", async () => {
  const { server, count, start, addDue } = await newShop(example)
  const proxy = await FaultProxy.to(server.address)
  onTestFinished(() => proxy.close())
  await addDue(numbered('c', 5), { cron: '* * * * * *' })
  start(server.url.replace(server.address, proxy.address))
  await eventually(() => count('syncs')).toBeGreaterThan(9)
  proxy.silenceOpen()
  const silentAt = new Date(Date.now() + 2000).toISOString()
  await eventually(() => count(`syncs WHERE tick > '${silentAt}' GROUP BY customer`)).toBe(5)
  expect(await count('syncs GROUP BY customer, tick HAVING count(*) > 1')).toBe(0)
})

it('three deploys, a kill -9 and a restart of the database lose and double no tick', async () => {
  const { server, count, syncsOf, start, addDue, finish } = await newShop(copyWithOddCustomers())
  const replicas = [start(), start()]
  const faults = ['deploy', 'deploy', 'deploy', 'kill', 'restart']
  for (const [round, fault] of faults.entries()) {
    const slow = `slow${round}`
    await addDue([slow], { overdue: '1 s' })
    await addDue(numbered(`c${round}-`, 300))
    const runner = () => replicas.find((each) => begun(each, slow).length > 0)
    await eventually(runner).toBeDefined()
    const leader = runner()!
    // If the leader polled between the two inserts, it knows only the slow customer. A stopping leader starts no new
    // syncs, so wait until it has started the others.
    await eventually(() => leader.output).toContain(`begins c${round}-`)
    if (fault === 'restart') await server.restart()
    else {
      leader.process.kill(fault === 'kill' ? 'SIGKILL' : 'SIGTERM')
      replicas.push(start())
    }
    await eventually(() => syncsOf(`c${round}-%`)).toBeGreaterThan(0)
    finish(slow)
    await eventually(() => count('customers WHERE next_run_at <= now()')).toBe(0)
    if (fault !== 'deploy') continue
    expect(await leader.ended, leader.output).toBe(0)
    const starts = replicas.flatMap((each) => each.lines().filter((line) => line.startsWith('begins')))
    expect(starts).toHaveLength((round + 1) * 301)
  }
  expect(await count('syncs')).toBe(faults.length * 301)
  expect(await count('syncs GROUP BY customer')).toBe(faults.length * 301)
}, 240_000)

it('a sync stops when the lease is lost, and the next leader runs its tick', async () => {
  const { server, syncsOf, start, addDue, finish } = await newShop(copyWithOddCustomers())
  const proxy = await FaultProxy.to(server.address)
  onTestFinished(() => proxy.close())
  await addDue(['slow'])
  const cutOff = start(server.url.replace(server.address, proxy.address))
  await eventually(() => begun(cutOff, 'slow')).toHaveLength(1)
  const next = start()
  proxy.blackHole()
  await eventually(() => cutOff.lines()).toContain('stops slow')
  await eventually(() => begun(next, 'slow')).toHaveLength(1)
  finish('slow')
  await eventually(() => syncsOf('slow')).toBe(1)
})
