import { describe, expect, it } from 'vitest'
import type { ModelProcess } from '../../../test/support/database/model-process.ts'
import { LEASE_MS, scene, twoProcesses } from '../../../test/support/database/scene.ts'
import type { View } from './election-table.ts'
import { isElection } from './row-names.ts'

const signal = new AbortController().signal
const names = (count: number): string[] => Array.from({ length: count }, (_, n) => `job-${n}`)
const campaigns = (process: ModelProcess, count: number) =>
  Promise.all(names(count).map((name) => process.election(name).campaign()))

describe('a session', () => {
  it('is opened again under the same id if the first answer was lost', async () => {
    const { start, within } = scene()
    const a = start('a')
    a.fate = (operation) => ({ losesReply: operation === 'join' })
    await expect(within(50, a.backend.share({ candidateId: 'a' }, {}))).rejects.toMatchObject({
      code: 'BACKEND_UNAVAILABLE',
    })
    a.fate = () => ({})
    await within(50, a.backend.share({ candidateId: 'a' }, {}))
  })

  it('is opened when a silent database answers again', async () => {
    const { clock, start, within } = scene()
    const a = start('a')
    a.cut()
    const working = a.election('job').lead(() => 'done')
    await clock.advanceAsync(5000)
    a.heal()
    expect(await within(5000, working)).toBe('done')
    expect(a.reports).toMatchObject([{ error: { code: 'TIMEOUT' } }])
  })

  it('with a second lease of one candidate is reported, and opens when the first one is closed', async () => {
    const { clock, start, within } = scene()
    const { backend, reports } = start('a')
    const first = await within(50, backend.share({ candidateId: 'a', leaseMs: 600_000 }, {}))
    const second = backend.share({ candidateId: 'a' }, {})
    await clock.advanceAsync(50)
    expect(reports).toMatchObject([{ error: { details: { option: 'leaseMs' } } }])
    await within(LEASE_MS, Promise.all([first.leave({}), second]))
  })

  it("is not taken for a duplicate because a dead process's last renewal arrives late", async () => {
    const { clock, start, lead } = scene()
    const dead = start('a')
    await lead(dead)
    dead.fate = () => ({ requestMs: 300 })
    await clock.advanceAsync(400)
    dead.cut()
    expect((await lead(start('a'))).isValid()).toBe(true)
  })
})

describe('requests', () => {
  it('carry the wins, memos and releases of 500 elections in batches', async () => {
    const { start, within, lead } = scene()
    const a = start('a')
    await lead(a)
    a.requests.length = 0
    const run = async (name: string): Promise<void> => {
      const leadership = await a.election(name).campaign()
      const from = await a.backend.memo!.read(name, { signal })
      await a.backend.memo!.write(name, { from, to: 'done', token: leadership.token }, { signal })
      await leadership.resign()
    }
    await within(100, Promise.all(names(500).map(run)))
    expect(a.requests.length).toBeLessThanOrEqual(12)
  })

  it('of a standby are fewer than two per lease, however many elections it waits for', async () => {
    const { clock, start, within } = scene()
    const b = start('b')
    await within(100, campaigns(start('a'), 300))
    void campaigns(b, 300)
    await clock.advanceAsync(2 * LEASE_MS)
    b.requests.length = 0
    await clock.advanceAsync(6 * LEASE_MS)
    expect(b.requests.length).toBeLessThan(12)
  })

  it('of a handover are one release and one bid', async () => {
    const { clock, start, within, lead } = scene()
    const [a, b] = [start('a'), start('b')]
    const first = await lead(a)
    const next = b
      .election('job')
      .campaign()
      .then(() => [...b.requests])
    await clock.advanceAsync(100)
    a.requests.length = b.requests.length = 0
    await within(5, Promise.all([first.resign(), next]))
    // The successor removes its standby row after it has begun to lead.
    expect(await next).toEqual(['sync'])
    await clock.advanceAsync(5)
    expect([a.requests, b.requests]).toEqual([['free'], ['sync', 'remove']])
  })

  it('that only read create nothing, and are shared', async () => {
    const { server, start, within } = scene()
    const a = start('a')
    const election = a.election('job')
    const states = await within(50, Promise.all(names(50).map(() => election.current())))
    expect(states.at(-1)).toEqual({ type: 'vacant' })
    expect(a.requests.length).toBeLessThan(5)
    expect(await within(50, a.backend.memo!.read('job', { signal }))).toBeNull()
    expect(server.hasExisted).toBe(false)
  })
})

describe('a leader that resigns and campaigns again where standbys poll', () => {
  it('leaves the election to a standby', async () => {
    const { clock, start, within } = scene({ hasNotifications: false })
    const elections = ['a', 'b'].map((id) => start(id, 30_000).election('job'))
    let leadership = await within(50, elections[0]!.campaign())
    let next = elections[1]!.campaign()
    for (let turn = 0; turn < 4; turn++) {
      await clock.advanceAsync(5000)
      await within(50, leadership.resign())
      const again = elections[turn % 2]!.campaign()
      leadership = await within(3100, next)
      next = again
    }
    expect(elections.map(({ isLeader }) => isLeader)).toEqual([true, false])
  })

  it('leads again without waiting for a poll if nobody else waits', async () => {
    const { clock, start, within } = scene({ hasNotifications: false })
    const election = start('a', 30_000).election('job')
    const leadership = await within(50, election.campaign())
    await clock.advanceAsync(5000)
    await within(50, leadership.resign())
    expect((await within(150, election.campaign())).isValid()).toBe(true)
  })
})

describe('a release', () => {
  it.each(['promote', 'restore'] as const)('is retried if the server has lost it (%s)', async (loss) => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a')
    await lead(a, 'other')
    const first = await lead(a)
    await clock.advanceAsync(100)
    await within(50, first.resign())
    server[loss](50)
    expect((await within(12 * LEASE_MS, start('b').election('job').campaign())).token).toBeGreaterThan(
      first.token,
    )
  })

  it('is repeated by the next campaign of its process if the server has lost it', async () => {
    const { clock, server, within, lead, a } = await twoProcesses()
    const first = await lead(a)
    await clock.advanceAsync(100)
    await within(50, first.resign())
    server.promote(20)
    expect((await within(2 * LEASE_MS, a.election('job').campaign())).token).toBeGreaterThan(first.token)
  })

  it('that the server has lost does not let a bid lead with the old token', async () => {
    const { clock, server, within, lead, a, b } = await twoProcesses()
    const first = await lead(a)
    await clock.advanceAsync(100)
    const backupMs = clock.trueMs() - 10
    await within(50, first.resign())
    const second = await lead(b)
    const third = a.election('job').campaign()
    await clock.advanceAsync(150)
    void second.resign()
    await within(50, a.next('sync', { requestMs: 20 }))
    b.cut()
    server.promote(clock.trueMs() - backupMs)
    expect((await within(5 * LEASE_MS, third)).token).toBeGreaterThan(second.token)
  })

  it('makes a late bid fail although the row was read between the bid and the cancellation', async () => {
    const { clock, within, a, b } = await twoProcesses()
    const stop = new AbortController()
    const lateBid = a.next('sync', { requestMs: 0.9 * LEASE_MS }, { skip: 1 })
    const cancelled = a.election('job').campaign({ signal: stop.signal })
    await within(50, lateBid)
    a.answered = (operation, answer) => {
      // A renewal would read both of its elections.
      const read = operation === 'sync' ? (answer as View).rows.filter(({ name }) => isElection(name)) : []
      if (read.length === 1 && read[0]?.name === 'job') clock.setTimer(0, () => stop.abort())
    }
    await expect(within(LEASE_MS, cancelled)).rejects.toMatchObject({ code: 'CANCELLED' })
    await clock.advanceAsync(LEASE_MS)
    expect((await within(50, b.election('job').campaign())).isValid()).toBe(true)
  })

  it('frees the win of a cancelled campaign whose bid arrives late', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a', 10_000)
    await lead(a, 'other')
    const stop = new AbortController()
    let requests = 0
    a.fate = () =>
      ++requests === 2 ? { requestMs: 4500 } : requests === 3 ? { requestMs: 60_000, losesReply: true } : {}
    const cancelled = a.election('job').campaign({ signal: stop.signal })
    await clock.advanceAsync(10)
    stop.abort()
    await expect(within(5000, cancelled)).rejects.toMatchObject({ code: 'CANCELLED' })
    await clock.advanceAsync(5500)
    expect(server.read('job')).toMatchObject({ session: null })
    expect(server.read('job').token).toBeGreaterThan(0n)
  })
})

it('deletes elections ten leases after their release, keeps memos, and keeps tokens growing', async () => {
  const { clock, server, start, within, lead } = scene()
  const a = start('a')
  const standing = await lead(a)
  const all = await within(100, campaigns(a, 300))
  await within(50, a.backend.memo!.write('job-0', { from: null, to: 'kept', token: 1n }, { signal }))
  await within(100, Promise.all(all.map((each) => each.resign())))
  const elections = (): string[] => [...server.rows.keys()].filter(isElection)
  await clock.advanceAsync(9 * LEASE_MS)
  expect(elections()).toHaveLength(301)
  await clock.advanceAsync(5 * LEASE_MS)
  expect([elections(), standing.isValid()]).toEqual([['job'], true])
  expect(await within(50, a.backend.memo!.read('job-0', { signal }))).toBe('kept')
  clock.stepWall(-3_600_000)
  expect((await lead(start('b'), 'job-0')).token).toBeGreaterThan(all[0]!.token)
})

it('reports the vacancy to an observer after the row of a dead leader was deleted', async () => {
  const { server, start, within, lead } = scene()
  const a = start('a')
  const leadership = await lead(a)
  const states = start('b').election('job').observe()[Symbol.asyncIterator]()
  expect((await within(50, states.next())).value).toMatchObject({ type: 'led' })
  a.cut()
  server.rows.delete('job')
  expect((await within(3 * LEASE_MS, states.next())).value).toEqual({ type: 'vacant' })
  expect(leadership.isValid()).toBe(false)
})

it('keeps an election for ten leases from the end of its session, not from its win', async () => {
  const { clock, server, start, lead } = scene()
  const a = start('a')
  await lead(a)
  await clock.advanceAsync(15 * LEASE_MS)
  a.cut()
  server.sessions.delete('a')
  await lead(start('b'), 'other')
  await clock.advanceAsync(9 * LEASE_MS)
  expect(server.rows.has('job')).toBe(true)
  await clock.advanceAsync(60 * LEASE_MS)
  expect(server.rows.has('job')).toBe(false)
})
