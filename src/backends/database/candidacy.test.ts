/** What one candidacy hears from the driver, and what it leaves in the store. */
import { describe, expect, it } from 'vitest'
import { recording, type ModelProcess } from '../../../test/support/database/model-process.ts'
import type { ServerKind } from '../../../test/support/database/model-server.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import type { EndingSession, SyncRequest } from './election-table.ts'
import type { Notifier } from './notifier.ts'

/**
 * A scene in which a process can enter `job` through the backend's contract, which reports more than an election does.
 */
function contractScene(kind: ServerKind = {}) {
  const stage = scene(kind)
  const enter = async ({ id, backend }: ModelProcess) => {
    const { session } = await stage.within(50, backend.share({ candidateId: id }, {}))
    const events: string[] = []
    const candidacy = session.enter(
      { election: 'job', exclusivity: 'time', priority: 0, metadata: {} },
      {
        waiting: () => events.push('waiting'),
        rivalIsAlive: (leader) => events.push(`${leader.id} has won`),
        won: () => events.push('won'),
        renewed: () => undefined,
        ended: ({ reason }) => events.push(reason),
      },
    )
    // One read and one bid take 4 ms.
    await stage.clock.advanceAsync(5)
    return { session, candidacy, events }
  }
  return { ...stage, enter }
}

describe('a candidate', () => {
  it('wins a vacant election with one read and one bid, and never reports that it is waiting', async () => {
    const { start, enter } = contractScene()
    expect((await enter(start('a'))).events).toEqual(['won'])
  })

  it('hears of a rival that wins while it waits, but not of the leader that it found', async () => {
    const { clock, start, within, lead, enter } = contractScene({ hasNotifications: false })
    const first = await lead(start('a'))
    const { events } = await enter(start('b'))
    await clock.advanceAsync(0.22 * LEASE_MS)
    expect(events).toEqual(['waiting'])
    await within(10, first.resign())
    const second = await lead(start('c'))
    await clock.advanceAsync(0.2 * LEASE_MS)
    await within(10, second.resign())
    await clock.advanceAsync(0.2 * LEASE_MS)
    expect(events).toEqual(['waiting', 'c has won', 'won'])
  })

  it('that gives up waiting removes its standby row, and releases nothing', async () => {
    const { start, within, lead, enter } = contractScene()
    await lead(start('a'))
    const b = start('b')
    const { candidacy } = await enter(b)
    b.requests.length = 0
    expect(await within(10, candidacy.leave({}))).toBe('left')
    expect([b.requests, b.reports]).toEqual([['remove'], []])
  })

  it('whose unanswered bid has lost is renewed as a standby again', async () => {
    const { clock, server, start, within, lead } = scene()
    const syncs: SyncRequest[] = []
    const a = start('a', LEASE_MS, recording(syncs))
    await within(50, a.backend.share({ candidateId: 'a' }, {}))
    const bid = a.next('sync', { requestMs: 100, losesReply: true }, { skip: 1 })
    void a.election('job').campaign()
    await within(50, bid)
    await lead(start('b'))
    await clock.advanceAsync(LEASE_MS)
    expect([server.read('job').holder, syncs.at(-1)?.renewal?.forMs]).toEqual(['b', 3 * LEASE_MS])
  })

  it('gets a higher token even if the row of its previous win is restored during its bid', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a')
    const first = await lead(a)
    const won = server.rows.get('job')!
    await within(10, first.resign())
    await clock.advanceAsync(110)
    server.rows.delete('job')
    void a.next('sync', {}, { skip: 1 }).then(() => server.rows.set('job', won))
    expect((await lead(a)).token).toBeGreaterThan(first.token)
    expect(a.reports).toEqual([])
  })

  it("outbids a leader that it has only heard of, although the server's clock was set back", async () => {
    const { clock, start, within, lead } = scene()
    const first = await lead(start('a'))
    const slow = start('slow')
    const read = slow.next('sync', { replyMs: 100 }, { skip: 1 })
    const third = slow.election('job').campaign()
    await within(50, read)
    await clock.advanceAsync(2)
    clock.stepWall(-3_600_000)
    await within(10, first.resign())
    const second = await within(50, start('b').election('job').campaign())
    await within(10, second.resign())
    expect((await within(100, third)).token).toBeGreaterThan(second.token)
  })

  it('holds back its bid only once, although its process loses another session meanwhile', async () => {
    const { clock, server, start, within } = scene()
    let unreachable = 'nobody'
    const a = start('a', LEASE_MS, (table) => ({
      sync: (request, call) =>
        request.session?.candidateId === unreachable
          ? Promise.reject(new Error())
          : table.sync(request, call),
    }))
    for (const candidateId of ['a', 'second']) await within(50, a.backend.share({ candidateId }, {}))
    await a.clock.stallAsync(3.1 * LEASE_MS)
    server.sessions.clear()
    unreachable = 'second'
    await clock.advanceAsync(10)
    void a.election('job').campaign()
    await clock.advanceAsync(LEASE_MS / 2)
    expect(server.read('job').holder).toBeNull()
    unreachable = 'nobody'
    await clock.advanceAsync(0.6 * LEASE_MS)
    expect(server.read('job').holder).toBe('a')
  })

  it('no longer asks for notifications when it has won', async () => {
    const { clock, start, within, lead } = scene()
    const first = await lead(start('a'))
    let notifier: Notifier | undefined
    const b = start('b', LEASE_MS, (table, env) => {
      notifier = env.notifier
      return table
    })
    const next = b.election('job').campaign()
    await clock.advanceAsync(50)
    expect(notifier?.areAwaited).toBe(true)
    await within(10, Promise.all([first.resign(), next]))
    expect(notifier?.areAwaited).toBe(false)
  })
})

describe('a leader', () => {
  it('that leaves is told whether the election was still its own, and frees no other', async () => {
    const { server, start, within, enter } = contractScene({ hasNotifications: false })
    const first = await enter(start('a'))
    server.sessions.delete('a')
    const second = await enter(start('b'))
    expect(await within(10, first.candidacy.leave({}))).toBe('was-not-holder')
    expect(server.read('job').holder).toBe('b')
    expect(await within(10, second.candidacy.leave({}))).toBe('left')
  })

  it('stops as soon as it hears that another process has won', async () => {
    const { server, start, lead, clock } = scene()
    const first = await lead(start('a'))
    server.rows.delete('job')
    await lead(start('b'))
    await clock.advanceAsync(5)
    expect(first.isValid()).toBe(false)
  })

  it('stops and warns the others if another session has its token', async () => {
    const { clock, server, start, within, lead } = scene()
    const leadership = await lead(start('a'))
    server.rows.set('job', { ...server.rows.get('job')!, session: 'other', holder: 'b' })
    await within(LEASE_MS / 2, leadership.lost)
    await clock.advanceAsync(LEASE_MS)
    const newcomer = start('c').election('other')
    const campaign = newcomer.campaign()
    await clock.advanceAsync(50)
    expect(newcomer.isLeader).toBe(false)
    await within(LEASE_MS, campaign)
  })

  it('no longer reads its row when its session has ended', async () => {
    const { clock, server, start, within, lead } = scene()
    const a = start('a')
    await within(50, a.backend.share({ candidateId: 'keeps the connection' }, {}))
    const leadership = await lead(a)
    server.sessions.delete('a')
    await within(LEASE_MS / 2, leadership.lost)
    await clock.advanceAsync(20)
    a.requests.length = 0
    server.announce('-', 'successor', 'job')
    await clock.advanceAsync(10)
    expect(a.requests).toEqual([])
  })

  it('does not read its row because of its own proclamation', async () => {
    const { clock, start, lead } = scene()
    const a = start('a')
    const leadership = await lead(a)
    a.requests.length = 0
    void leadership.proclaim({ url: 'new' })
    await clock.advanceAsync(20)
    expect(a.requests).toEqual(['publish'])
  })

  it("can be ended by another process that has its session's ticket", async () => {
    const { server, start, within, enter } = contractScene()
    const { session } = await enter(start('a'))
    await within(50, start('supervisor').backend.releaseSession!(session.ticket!(), {}))
    expect(server.read('job').sessionRow).toBeNull()
  })

  it('gives up its elections at exit, if the table can write without waiting', async () => {
    const { server, start, enter } = contractScene()
    const ended: EndingSession[] = []
    const a = start('a', LEASE_MS, () => ({ leaveNow: (session) => void ended.push(session) }))
    const { session } = await enter(a)
    session.releaseAtExit?.()
    expect(ended).toEqual([{ id: server.read('job').session, candidateId: 'a', elections: ['job'] }])
    expect((await enter(start('b'))).session.releaseAtExit).toBeUndefined()
  })
})

describe('in token mode', () => {
  const token = { exclusivity: 'token' } as const

  it('a process makes its death detectable before it bids, once for simultaneous campaigns', async () => {
    const { server, start, within, lead } = scene()
    const heldAtProofs: string[][] = []
    const held = (): string[] => ['first', 'second', 'third'].filter((name) => server.rows.has(name))
    const a = start('a', LEASE_MS, () => ({ takeLivenessLock: async () => void heldAtProofs.push(held()) }))
    await lead(a, 'in time mode')
    await within(50, Promise.all(['first', 'second'].map((name) => a.election(name, token).campaign())))
    await within(50, a.election('third', token).campaign())
    expect(heldAtProofs).toEqual([[], ['first', 'second']])
  })

  it('a leader that the server has freed is superseded at once, and nobody suspects a loss of data', async () => {
    const { clock, server, start, within } = scene()
    const a = start('a')
    const leadership = await within(50, a.election('job', token).campaign())
    server.disconnect('a')
    expect(await within(10, leadership.lost)).toBe('superseded')
    await clock.advanceAsync(LEASE_MS / 2)
    expect((await within(50, a.election('job', token).campaign())).isValid()).toBe(true)
  })

  it('a candidate is refused while the leader is in time mode', async () => {
    const { start, within, lead } = scene()
    await lead(start('a'))
    const refused = within(50, start('b').election('job', token).campaign())
    await expect(refused).rejects.toMatchObject({ details: { option: 'exclusivity' } })
  })

  it("a candidate waits out such a leader if the server's clock says that it has expired", async () => {
    const { clock, start, within, lead } = scene()
    const [a, b] = [start('a'), start('b')]
    const first = await lead(a)
    a.cut()
    clock.stepWall(2 * LEASE_MS)
    await within(2 * LEASE_MS, b.election('job', token).campaign())
    expect(first.isValid()).toBe(false)
  })
})
