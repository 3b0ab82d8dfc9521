/** One story for each rule that keeps a store with lost data from making two leaders. */
import { describe, expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { simulate } from '../../../test/support/database/simulation.ts'
import { HISTORY_NOTE } from './row-names.ts'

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

  it('does not wait for an unrelated long lease only because the server has no identity', async () => {
    const { start, within, lead } = scene({ hasIdentity: false })
    await lead(start('a', 600_000), 'other')
    expect((await within(1.1 * LEASE_MS, start('b').election('job').campaign())).isValid()).toBe(true)
  })

  it('waits for the longest lease that the store knows, and so does a later one', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a', 5000)
    await lead(a, 'other')
    await clock.advanceAsync(200)
    const forgotten = await lead(a)
    a.cut()
    server.promote(100)
    await within(50, start('b').backend.share({ candidateId: 'b' }, {}))
    await lead(start('c'))
    expect(forgotten.isValid()).toBe(false)
  })
})

describe('a running process', () => {
  /** Both have a session, and have had no doubt for some leases. */
  async function twoProcesses(hasIdentity: boolean) {
    const stage = scene({ hasIdentity })
    const [a, b] = [stage.start('a'), stage.start('b')]
    await stage.lead(b, 'other')
    await stage.lead(a, 'third')
    await stage.clock.advanceAsync(3 * LEASE_MS)
    return { ...stage, a, b }
  }

  it('notices a restore by its own row, and warns newcomers', async () => {
    const { clock, server, start, lead, a, b } = await twoProcesses(true)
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

  it('doubts a server without an identity after a gap, although its own row is intact', async () => {
    const { clock, server, lead, a, b } = await twoProcesses(false)
    b.cut()
    await clock.advanceAsync(250)
    const forgotten = await lead(a)
    a.cut()
    server.promote(100)
    b.heal()
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('doubts a former primary, whose old note matches its identity', async () => {
    const { clock, server, lead, a, b } = await twoProcesses(true)
    const note = server.rows.get(HISTORY_NOTE)!
    server.promote(0)
    await clock.advanceAsync(3 * LEASE_MS)
    const forgotten = await lead(a)
    a.cut()
    server.promote(0)
    server.rows.delete('job')
    server.rows.set(HISTORY_NOTE, { ...note, metadata: note.metadata!.replace('server-1', server.identity!) })
    await lead(b)
    expect(forgotten.isValid()).toBe(false)
  })

  it('waits for a leader whose row was deleted', async () => {
    const { clock, server, within, lead, a, b } = await twoProcesses(true)
    const forgotten = await lead(a)
    const next = b.election('job').campaign()
    await clock.advanceAsync(700)
    a.cut()
    server.rows.delete('job')
    await within(3 * LEASE_MS, next)
    expect(forgotten.isValid()).toBe(false)
  })

  it.each([600, 60_000])("ends no lease early when the server's clock jumps by %i ms", async (ms) => {
    const { clock, lead, a, b } = await twoProcesses(true)
    const first = await lead(a)
    a.cut()
    clock.stepWall(ms)
    await lead(b)
    expect(first.isValid()).toBe(false)
  })

  it("replaces a dead leader with a greater token when the server's clock is set back", async () => {
    const { clock, lead, a, b } = await twoProcesses(true)
    const first = await lead(a)
    a.cut()
    clock.stepWall(-3_600_000)
    expect((await lead(b)).token).toBeGreaterThan(first.token)
    expect(first.isValid()).toBe(false)
  })

  it('comes to lead although it has constant doubts', async () => {
    const { lead, b } = await twoProcesses(false)
    b.fate = () => ({ replyMs: 110 })
    expect((await lead(b)).isValid()).toBe(true)
  })
})

describe('a leader', () => {
  it('notices that its row is gone', async () => {
    const { server, start, within, lead } = scene()
    const leadership = await lead(start('a'))
    server.rows.delete('job')
    expect(await within(LEASE_MS / 2, leadership.lost)).toBe('revoked')
  })

  it('checks all its elections after a failover, and keeps those that the new server knows', async () => {
    const { clock, server, start, within } = scene()
    const a = start('a')
    const all = await within(
      100,
      Promise.all(Array.from({ length: 200 }, (_, n) => a.election(`job-${n}`).campaign())),
    )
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
