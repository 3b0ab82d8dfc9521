/** One scenario for each rule that prevents two leaders after the store has lost data. */
import { describe, expect, it } from 'vitest'
import { createElection } from '../../election/election.ts'
import type { ServerKind } from '../../../test/support/database/model-server.ts'
import { LEASE_MS, scene, twoProcesses } from '../../../test/support/database/scene.ts'
import { simulate } from '../../../test/support/database/simulation.ts'
import { DATA_LOSS_MARKER } from './row-names.ts'

describe('a new process', () => {
  it.each([true, false])(
    'leads immediately in tables that it creates (identity: %s)',
    async (hasIdentity) => {
      const { start, within } = scene({ hasIdentity })
      expect((await within(50, start('a').election('job').campaign())).isValid()).toBe(true)
    },
  )

  it('waits a lease in an emptied store, says why, and spares later processes the wait', async () => {
    const { server, start, within, lead } = scene()
    const [a, b] = [start('a', 3000), start('b', 3000)]
    const forgotten = await lead(a)
    a.cut()
    server.wipe()
    expect((await lead(b)).token).toBeGreaterThan(forgotten.token)
    expect(forgotten.isValid()).toBe(false)
    expect(b.reports).toMatchObject([{ activity: 'await-lease' }])
    await within(50, start('c').election('other').campaign())
  })

  it('waits a lease after finding a damaged marker, and replaces it for later processes', async () => {
    const { server, start, within, lead } = scene()
    await lead(start('a'), 'other')
    server.rows.set(DATA_LOSS_MARKER, { ...server.rows.get(DATA_LOSS_MARKER)!, metadata: '{"serial":' })
    const winning = start('b').election('job').campaign()
    await expect(within(0.9 * LEASE_MS, winning)).rejects.toThrow('nothing happened')
    await within(LEASE_MS, winning)
    await within(50, start('c').election('third').campaign())
  })

  it('does not trust its own first marker if the store was emptied before the write arrived', async () => {
    const { server, start, within, lead } = scene()
    const [slow, b] = [start('slow'), start('b')]
    const lateNote = slow.next('swap', { requestMs: 300 })
    const firstTry = slow.election('job').campaign()
    await within(50, lateNote)
    const forgotten = await lead(b)
    b.cut()
    server.wipe()
    await expect(within(LEASE_MS, firstTry)).rejects.toMatchObject({ code: 'BACKEND_UNAVAILABLE' })
    await lead(slow)
    expect(forgotten.isValid()).toBe(false)
  })

  it.each([true, false])(
    'waits for a leader that a failover has lost (identity: %s)',
    async (hasIdentity) => {
      const { clock, server, start, within, lead } = scene({ hasIdentity })
      const a = start('a')
      await within(50, (await lead(a, 'other')).resign())
      await clock.advanceAsync(3 * LEASE_MS)
      const forgotten = await lead(a)
      a.cut()
      server.promote(100)
      await lead(start('b'))
      expect(forgotten.isValid()).toBe(false)
    },
  )

  it('does not wait for an unrelated long lease just because the server has no identity', async () => {
    const { start, within, lead } = scene({ hasIdentity: false })
    await lead(start('a', 600_000), 'other')
    expect((await within(1.1 * LEASE_MS, start('b').election('job').campaign())).isValid()).toBe(true)
  })

  it('delays only the new session, and not those that have been watching a server without an identity', async () => {
    const { clock, within, a } = await twoProcesses({ hasIdentity: false })
    const startMs = clock.monotonicMs()
    const lock = createElection({ name: 'lock', backend: a.backend, candidate: { id: 'new' }, logger: false })
    const locking = lock.campaign()
    await clock.advanceAsync(100)
    expect((await within(50, a.election('job').campaign())).isValid()).toBe(true)
    await within(LEASE_MS, locking)
    expect(clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(LEASE_MS)
  })

  it('waits for the longest lease that the store knows, and a later process logs whose lease it is', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a', 5000)
    await lead(a, 'other')
    await clock.advanceAsync(200)
    const forgotten = await lead(a)
    a.cut()
    server.promote(100)
    await within(50, start('b').backend.share({ candidateId: 'b' }, {}))
    const c = start('c')
    await lead(c)
    expect(forgotten.isValid()).toBe(false)
    expect(String(c.reports[0]?.error)).toContain("the candidate 'a' has the longest lease")
  })
})

describe('a running process', () => {
  it('notices a restore by its own row, and warns newcomers', async () => {
    const { clock, server, start, lead, a, b } = await twoProcesses()
    const forgotten = [await lead(a), await lead(a, 'second')]
    a.cut()
    server.restore(LEASE_MS / 2)
    const winning = b.election('job')
    void winning.campaign()
    await clock.advanceAsync(50)
    expect(winning.isLeader).toBe(false)
    await lead(start('c'), 'second')
    expect(forgotten.map((each) => each.isValid())).toEqual([false, false])
  })

  it('notices a restore when its first request afterwards is a renewal', async () => {
    const { clock, server, within, lead, a, b } = await twoProcesses()
    const forgotten = await lead(a)
    a.cut()
    server.restore(LEASE_MS / 2)
    await within(LEASE_MS / 2, b.next('sync'))
    await clock.advanceAsync(10)
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('does not take a renewal whose answer was lost for a loss of data', async () => {
    const { clock, within, a } = await twoProcesses()
    await within(LEASE_MS / 2, a.next('sync', { losesReply: true }))
    await clock.advanceAsync(LEASE_MS / 2)
    expect((await within(50, a.election('job').campaign())).isValid()).toBe(true)
  })

  it('waits for a long lease whose session a failover has lost', async () => {
    const { clock, server, start, lead, b } = await twoProcesses()
    const slow = start('slow', 5 * LEASE_MS)
    const forgotten = await lead(slow)
    await clock.advanceAsync(400)
    slow.cut()
    server.promote(600)
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('heeds a warning from another node of the cluster, and does not overwrite it', async () => {
    const { clock, server, start, within, lead, a, b } = await twoProcesses()
    const elsewhere = start('elsewhere')
    elsewhere.node = 'second'
    await lead(elsewhere, 'fourth')
    await lead(elsewhere, 'fifth')
    await clock.advanceAsync(LEASE_MS)
    const forgotten = await lead(a)
    a.cut()
    for (const name of ['job', 'fourth']) server.rows.delete(name)
    b.requests.length = 0
    await within(0.8 * LEASE_MS, elsewhere.next('swap'))
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
    expect(b.requests).not.toContain('swap')
  })

  it('suspects data loss after a gap on a server without an identity, although its own row is intact', async () => {
    const { clock, server, lead, a, b } = await twoProcesses({ hasIdentity: false })
    b.cut()
    await clock.advanceAsync(250)
    const forgotten = await lead(a)
    a.cut()
    server.promote(100)
    b.heal()
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('suspects data loss on a former primary, although the old marker there matches its identity', async () => {
    const { clock, server, lead, a, b } = await twoProcesses()
    const marker = server.rows.get(DATA_LOSS_MARKER)!
    server.promote(0)
    await clock.advanceAsync(3 * LEASE_MS)
    const forgotten = await lead(a)
    a.cut()
    server.promote(0)
    server.rows.delete('job')
    server.rows.set(DATA_LOSS_MARKER, {
      ...marker,
      metadata: marker.metadata!.replace('server-1', server.identity!),
    })
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('waits for a leader whose row was deleted', async () => {
    const { clock, server, within, lead, a, b } = await twoProcesses()
    const forgotten = await lead(a)
    const next = b.election('job').campaign()
    await clock.advanceAsync(700)
    a.cut()
    server.rows.delete('job')
    await within(3 * LEASE_MS, next)
    expect(forgotten.isValid()).toBe(false)
  })

  it('counts that wait from its warning, because the leader may renew until it reads the warning', async () => {
    const { clock, server, start, within, leadMany } = scene({ hasNotifications: false })
    const [a, b] = [start('a'), start('b')]
    // Each renewal rereads 50 elections, so the leader is slow to miss the last of these.
    const forgotten = (await leadMany(a, 200)).at(-1)!
    const next = b.election(forgotten.electionName).campaign()
    await clock.advanceAsync(200)
    server.rows.delete(forgotten.electionName)
    await within(LEASE_MS, b.next('swap', { requestMs: 380 }))
    await clock.advanceAsync(370)
    a.cut()
    await within(5 * LEASE_MS, next)
    expect(forgotten.isValid()).toBe(false)
  })

  it.each([600, 60_000])("ends no lease early when the server's clock jumps by %i ms", async (ms) => {
    const { clock, lead, a, b } = await twoProcesses()
    const first = await lead(a)
    a.cut()
    clock.stepWall(ms)
    await lead(b)
    expect(first.isValid()).toBe(false)
  })

  it("replaces a dead leader with a greater token when the server's clock is set back", async () => {
    const { clock, lead, a, b } = await twoProcesses()
    const first = await lead(a)
    a.cut()
    clock.stepWall(-3_600_000)
    expect((await lead(b)).token).toBeGreaterThan(first.token)
    expect(first.isValid()).toBe(false)
  })

  it('eventually leads even though it keeps seeing signs of data loss', async () => {
    const { lead, b } = await twoProcesses({ hasIdentity: false })
    b.fate = () => ({ replyMs: 110 })
    expect((await lead(b)).isValid()).toBe(true)
  })
})

describe('a process that was away for more than ten leases', () => {
  /** `b` has deleted the session of `a`, and leads `job`. */
  async function afterAbsence(kind: ServerKind = {}, leases = 11) {
    const stage = scene(kind)
    const { clock, start, lead } = stage
    const a = start('a')
    await lead(a)
    a.cut()
    await clock.advanceAsync(leases * LEASE_MS)
    const b = start('b')
    const successor = await lead(b)
    /** Resolves with how long `a` needs for a free election. */
    const returns = async (name = 'free'): Promise<number> => {
      a.heal()
      await clock.advanceAsync(LEASE_MS / 2)
      const askedAtMs = clock.trueMs()
      await lead(a, name)
      return clock.trueMs() - askedAtMs
    }
    return { ...stage, a, b, successor, returns }
  }

  it('leads at once, as a new process does, but distrusts what it has read before', async () => {
    const { a, returns } = await afterAbsence()
    const returnedAt = a.clock.wallMs()
    expect(await returns()).toBeLessThan(50)
    expect(a.backend.memo!.lostAt!()).toBeGreaterThanOrEqual(Math.floor(returnedAt))
  })

  it('still waits after a shorter absence, and on a server without an identity', async () => {
    expect(await (await afterAbsence({}, 8)).returns()).toBeGreaterThan(LEASE_MS / 3)
    expect(await (await afterAbsence({ hasIdentity: false })).returns()).toBeGreaterThan(LEASE_MS / 3)
  })

  it.each(['a failover', 'an emptied store', 'a restore that another process has noticed'])(
    'still waits after %s',
    async (loss) => {
      const { clock, server, start, lead, within, b, successor, returns } = await afterAbsence()
      await within(50, successor.resign())
      const witness = start('witness')
      await lead(witness, 'other')
      await clock.advanceAsync(LEASE_MS)
      await lead(b)
      b.cut()
      if (loss === 'a failover') server.promote(0.6 * LEASE_MS)
      else if (loss === 'an emptied store') server.wipe()
      else {
        server.restore(0.6 * LEASE_MS)
        void witness.election('third').campaign()
        await within(LEASE_MS, witness.next('swap'))
      }
      expect(await returns()).toBeGreaterThan(LEASE_MS / 3)
    },
  )
})

describe('a process that has lost its session', () => {
  /** `a` returns from a partition, during which `b` has evicted it and led. A third process has a ten-minute lease. */
  async function afterCut() {
    const stage = scene()
    const { clock, start, within, lead } = stage
    const [a, b] = [start('a'), start('b')]
    await lead(start('yearly', 600_000), 'other')
    const lost = await lead(a)
    a.cut()
    const successor = await lead(b)
    await within(LEASE_MS, lost.lost)
    const campaign = a.election('job').campaign()
    a.heal()
    await clock.advanceAsync(LEASE_MS / 2)
    await within(50, successor.resign())
    return { ...stage, a, b, campaign }
  }

  it("waits for the backend's lease, and not for an unrelated long one", async () => {
    const { within, campaign } = await afterCut()
    expect((await within(2 * LEASE_MS, campaign)).isValid()).toBe(true)
  })

  it('leaves the election to a healthy rival while it waits', async () => {
    const { clock, start, within } = await afterCut()
    await clock.advanceAsync(200)
    expect((await within(50, start('c').election('job').campaign())).isValid()).toBe(true)
  })

  it('waits for a leader that a restore has lost while it was away', async () => {
    const { clock, server, start, lead } = scene()
    const [a, b] = [start('a'), start('b')]
    await lead(a, 'other')
    await clock.advanceAsync(3 * LEASE_MS)
    await lead(b, 'third')
    b.cut()
    await clock.advanceAsync(1.2 * LEASE_MS)
    const forgotten = await lead(a)
    a.cut()
    server.restore(2 * LEASE_MS)
    b.heal()
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('waits for the longest lease if the session cannot have expired, even after a lost answer', async () => {
    const { clock, server, start, lead } = scene()
    const [a, b] = [start('a', 5000), start('b')]
    const forgotten = await lead(a)
    await lead(b, 'other')
    a.cut()
    b.fate = () => ({ losesReply: true })
    await clock.advanceAsync(0.4 * LEASE_MS)
    b.fate = () => ({})
    server.rows.delete('job')
    server.sessions.delete('b')
    await clock.advanceAsync(0.3 * LEASE_MS)
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })
})

describe('a leader', () => {
  it('warns newcomers when its row has gone back to an older token', async () => {
    const { clock, server, start, within, lead } = scene()
    const [a, b] = [start('a'), start('b', 3 * LEASE_MS)]
    const [forgotten, first] = [await lead(b), await lead(a, 'other')]
    await lead(a, 'third')
    b.cut()
    for (const name of ['other', 'job']) server.rows.delete(name)
    await within(LEASE_MS, first.lost)
    await clock.advanceAsync(LEASE_MS)
    await lead(start('c'))
    expect(forgotten.isValid()).toBe(false)
  })

  it('notices that its row is gone', async () => {
    const { server, start, within, lead } = scene()
    const leadership = await lead(start('a'))
    server.rows.delete('job')
    expect(await within(LEASE_MS / 2, leadership.lost)).toBe('revoked')
  })

  it('stops when its row has gone back to an earlier win of its own', async () => {
    const { clock, server, within, lead, a } = await twoProcesses()
    const first = await lead(a)
    await clock.advanceAsync(10)
    const backupMs = clock.trueMs() - 1
    await within(50, first.resign())
    const second = await lead(a)
    server.promote(clock.trueMs() - backupMs)
    expect(server.read('job').token).toBe(first.token)
    expect(await within(LEASE_MS / 2, second.lost)).toBe('revoked')
  })

  it('survives a failover although the first check of its elections fails', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a')
    const leadership = await lead(a)
    server.promote(0)
    const failedCheck = a.next('swap').then(() => a.next('sync', { losesReply: true }))
    await within(LEASE_MS, failedCheck)
    await clock.advanceAsync(2 * LEASE_MS)
    expect(leadership.isValid()).toBe(true)
  })

  it('checks all its elections after a failover, and keeps those that the new server knows', async () => {
    const { clock, server, start, leadMany } = scene()
    const all = await leadMany(start('a'), 200)
    server.promote(0)
    server.rows.delete('job-199')
    await clock.advanceAsync(LEASE_MS / 2)
    expect(all.filter((each) => !each.isValid()).map((each) => each.electionName)).toEqual(['job-199'])
  })
})

it.each([7, 8, 9])('the simulation of seed %i finds no violation', async (seed) => {
  const { leaderships, violations } = await simulate(seed)
  expect(violations).toEqual([])
  expect(leaderships).toBeGreaterThan(0)
})
