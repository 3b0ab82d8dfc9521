import { afterEach, describe, expect, it, vi } from 'vitest'
import { raftWorld, campaign, type RaftWorld, type Recorded } from '../../../../test/support/raft-world.ts'

let world: RaftWorld
afterEach(() => world.close())

const led = (record: { readonly token: bigint | null }) => (): boolean => record.token !== null

describe('three peers', () => {
  it('elect one candidate and queue the others', async () => {
    world = raftWorld()
    await world.start()
    const [a, b] = ['a', 'b'].map((id) => campaign(world.session(id, id), 'job'))
    await world.until(() => a!.token !== null || b!.token !== null, 'a winner', 1000)
    expect([a!.token, b!.token].filter((token) => token !== null)).toHaveLength(1)
    await world.until(() => [...a!.events, ...b!.events].includes('waiting'), 'a waiter')
  })

  it("relay keepalives only for this cluster's sessions, not for one from before a reinitialization", async () => {
    world = raftWorld()
    await world.start()
    await world.until(led(campaign(world.session('a', 'a'), 'job')), 'a leads')
    const heard = vi.spyOn(world.eventsOf('b')!, 'peerMessage')
    for (const epoch of [1, 1000])
      world.eventsOf('a')?.clientMessage(1, { type: 'keepalive', session: 'old', epoch, sequence: 1 })
    await world.advance(100)
    expect(heard.mock.calls.length).toBeGreaterThan(0)
    const relayed = heard.mock.calls.filter(([, message]) => message.kind === 'support')
    expect(relayed).not.toContainEqual([
      'a',
      { kind: 'support', message: expect.objectContaining({ session: 'old' }) },
    ])
  })

  it('take an election away from a follower whose disk hangs, and report that', async () => {
    world = raftWorld()
    await world.start()
    const { holder } = await holderOn('leader', 'time')
    const [sick = '', sound = ''] = ['a', 'b', 'c'].filter((id) => id !== holder.id)
    const first = campaign(world.session('first', holder.id), 'report')
    await world.until(led(first), 'the first leads')
    const stalled = campaign(world.session('stalled', sick), 'report')
    await world.until(() => stalled.events.includes('waiting'), 'the second waits')
    const third = campaign(world.session('third', sound), 'report')
    world.disks.get(sick)!.hold()
    for (let count = 0; count < 20; count++)
      await world.until(led(campaign(world.session(`other-${count}`, sound), `other-${count}`)), 'an entry')
    void first.candidacy.leave({})
    await world.until(led(third), 'the third leads', 30_000)
    expect(stalled.token).toBeNull()
    expect(world.failures.filter(({ error }) => String(error).includes('has hung'))).toHaveLength(1)
    world.disks.get(sick)!.release()
  })

  it('hand over on resign without waiting for the lease', async () => {
    world = raftWorld()
    await world.start()
    const a = campaign(world.session('a', 'a'), 'job')
    await world.until(led(a), 'a leads')
    const b = campaign(world.session('b', 'b'), 'job')
    await world.until(() => b.events.includes('waiting'), 'b waits')
    const first = a.token as bigint
    const before = world.clock.trueMs()
    void a.candidacy.leave({})
    await world.until(led(b), 'b leads')
    expect(world.clock.trueMs() - before).toBeLessThan(10)
    expect(b.token).toBeGreaterThan(first)
  })

  for (const victim of ['leader', 'follower'] as const) {
    it(`replace a holder that was killed, token mode, the Raft ${victim}`, async () => {
      world = raftWorld()
      await world.start()
      const { holder, next } = await holderOn(victim, 'token')
      await world.advance(500)
      const before = world.clock.trueMs()
      world.crash(holder.id)
      await world.until(() => next.some((other) => other.token !== null), 'a successor')
      expect(world.clock.trueMs() - before).toBeLessThan(25)
      expect(next.find((other) => other.token !== null)!.token).toBeGreaterThan(holder.record.token as bigint)
    })

    it(`replace a holder that was killed, time mode, never before its deadline, the Raft ${victim}`, async () => {
      world = raftWorld()
      await world.start()
      const { holder, next } = await holderOn(victim, 'time')
      await world.advance(523)
      const { monotonicMs } = holder.record.renewal!.sentAt
      world.crash(holder.id)
      await world.until(() => next.some((other) => other.token !== null), 'a successor')
      const after = world.clock.monotonicMs() - monotonicMs
      expect(after).toBeGreaterThan(world.timing.leaseMs)
      expect(after).toBeLessThan(world.timing.leaseMs + 2 * world.timing.heartbeatMs)
    })
  }

  it('keep a leader without writing log entries as long as nothing fails', async () => {
    world = raftWorld()
    await world.start()
    const a = campaign(world.session('a', 'a'), 'job')
    await world.until(led(a), 'a leads')
    const records = world.disks.get('a')!.records.length
    await world.advance(60_000)
    expect(a.events).toEqual(['waiting', 'won'])
    expect(world.disks.get('a')!.records.length).toBe(records)
  })

  it('renew all leaderships of a session in one call, once the session has a listener', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    const held = Array.from({ length: 50 }, (_, index) => campaign(session, `job-${index}`))
    await world.until(() => held.every((each) => each.token !== null), 'all are led')
    const won = held.map((each) => each.renewal)
    let heard = 0
    session.onRenewed(() => (heard += 1))
    await world.advance(10 * world.timing.heartbeatMs)
    expect(heard).toBeGreaterThanOrEqual(9)
    expect(heard).toBeLessThanOrEqual(11)
    expect(held.map((each) => each.renewal)).toEqual(won)
    await world.advance(20 * world.timing.leaseMs)
    expect(held.every((each) => each.ended === null)).toBe(true)
  })

  it('send heartbeats together, so an idle cluster sends hardly anything at other moments', async () => {
    world = raftWorld({ timing: 'default', delayMs: [0, 0] })
    await world.start()
    await world.advance(37)
    const records: Recorded[] = []
    for (const id of ['a', 'b', 'c']) {
      records.push(campaign(world.session(id, id), 'job'))
      await world.advance(41)
    }
    await world.until(() => records.some((each) => each.token !== null), 'a winner', 2000)
    await world.advance(3000)
    const moments = new Set<number>()
    for (const id of ['a', 'b', 'c']) {
      const events = world.eventsOf(id)!
      const { peerMessage } = events
      events.peerMessage = (from, message) => {
        moments.add(world.clock.trueMs())
        peerMessage(from, message)
      }
    }
    await world.advance(9600)
    const beats = 9600 / (world.timing.heartbeatMs * (15 / 16))
    expect(moments.size).toBeGreaterThanOrEqual(beats - 1)
    expect(moments.size).toBeLessThanOrEqual(beats * 1.1)
  })

  it('keep a waiting session alive indefinitely, and let it lead as soon as it is granted', async () => {
    world = raftWorld()
    await world.start()
    const a = campaign(world.session('a', 'a'), 'job')
    await world.until(led(a), 'a leads')
    const b = campaign(world.session('b', 'b'), 'job')
    await world.advance(30_000)
    expect(b.events).toEqual(['waiting'])
    const before = world.clock.trueMs()
    void a.candidacy.leave({})
    await world.until(led(b), 'b leads')
    expect(world.clock.trueMs() - before).toBeLessThan(10)
    await world.advance(30_000)
    expect(b.ended).toBe(null)
  })

  it('let one connection observe ten thousand elections, and refuse more with a reason', async () => {
    world = raftWorld({ peers: ['a'] })
    await world.start()
    const errors: string[] = []
    const link = world.peers.get('a')!.attach({
      message: (message) => void (message.type === 'error' && errors.push(message.error.code)),
    })
    for (let id = 0; id < 10_001; id += 1) link.send({ type: 'observe', id, election: `e${id}` })
    await world.advance(1)
    expect(errors).toEqual(['LIMIT_EXCEEDED'])
    link.close()
  })

  it('refuse a client a lease that would block its elections long after it has left', async () => {
    world = raftWorld()
    await world.start()
    const refused = world.session('far too long', undefined, 1e9).opened({})
    const answer = refused.catch((error: unknown) => (error as { code: string }).code)
    await world.advance(1000)
    expect(await answer).toBe('LIMIT_EXCEEDED')
  })

  it('refuse a second process with the same candidate id while the first one is alive', async () => {
    world = raftWorld()
    await world.start()
    const first = campaign(world.session('same', 'a'), 'job')
    await world.until(led(first), 'the first leads')
    const second = world.session('same', 'b')
    const refused = second.opened({}).then(
      () => 'opened',
      (error: unknown) => (error as { code: string }).code,
    )
    await world.advance(1000)
    expect(await refused).toBe('DUPLICATE_ID')
    expect(first.token).not.toBeNull()
  })

  it('let a restarted process with the same id wait like any other candidate, with a new token', async () => {
    world = raftWorld()
    await world.start()
    const first = campaign(world.session('a', 'a'), 'job')
    await world.until(led(first), 'the first leads')
    const { token } = first
    world.crash('a')
    await world.start('a')
    const second = campaign(world.session('a', 'a'), 'job')
    await world.until(led(second), 'the second leads')
    expect(second.token).toBeGreaterThan(token as bigint)
  })

  it('refuse another exclusivity while a leader is alive, and admit it once a dead leader has expired', async () => {
    world = raftWorld()
    await world.start()
    await world.until(led(campaign(world.session('a', 'a'), 'job')), 'a leads')
    const refused = campaign(world.session('b', 'b'), 'job', { exclusivity: 'token' })
    await world.until(() => refused.ended !== null, 'the refusal', 1000)
    expect(String(refused.cause)).toContain("has exclusivity 'time'")
    for (const id of ['a', 'b', 'c']) world.crash(id)
    await world.start()
    const session = world.session('c', 'c')
    const next = campaign(session, 'job', { exclusivity: 'token' })
    await world.until(led(campaign(session, 'other')), 'c leads another election')
    expect(next).toMatchObject({ token: null, ended: null })
    await world.until(led(next), 'c leads', 5 * world.timing.leaseMs)
  })

  it('admit time mode only after the lease of a partitioned token-mode leader', async () => {
    world = raftWorld({ timing: 'default' })
    await world.start()
    const old = campaign(world.session('old', undefined, 10_000), 'job', { exclusivity: 'token' })
    await world.until(led(old), 'the client leads')
    const standby = campaign(world.session('a', 'a'), 'job', { exclusivity: 'token' })
    for (const id of ['a', 'b', 'c']) {
      world.network.cut('client', id)
      world.network.cut(id, 'client')
    }
    await world.until(led(standby), 'the standby takes over', 1000)
    void standby.candidacy.leave({})
    await world.advance(100)
    // The next Raft leader knows of the client only from the log.
    const leader = await raftLeader()
    world.crash(leader)
    await world.start(leader)
    const session = world.session('b', 'b')
    const next = campaign(session, 'job')
    await world.until(led(campaign(session, 'other')), 'b leads another election', 3000)
    await world.until(led(next), 'b leads', 30_000)
    expect(world.clock.elapsedMs(old.renewal!.sentAt)).toBeGreaterThan(10_000)
  })

  it('serve a client through any peer, and move it when its gateway dies', async () => {
    world = raftWorld()
    await world.start()
    const client = campaign(world.session('client', undefined), 'job')
    await world.until(led(client), 'the client leads')
    for (const id of ['a', 'b', 'c']) {
      world.crash(id)
      await world.advance(400)
      await world.start(id)
      await world.advance(600)
    }
    expect(client.token).not.toBeNull()
    expect(world.clock.elapsedMs(client.renewal!.sentAt)).toBeLessThan(world.timing.leaseMs)
  })

  it('notify observers of the current state, of every change, and when the state is unknown', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    const seen: string[] = []
    world.session('watcher', 'c').observe('job', {
      led: ({ id }) => seen.push(`led ${id}`),
      vacant: () => seen.push('vacant'),
      unknown: () => seen.push('unknown'),
    })
    await world.until(() => seen.length > 0, 'a first state')
    const a = campaign(session, 'job')
    await world.until(led(a), 'a leads')
    await world.advance(10)
    void a.candidacy.leave({})
    await world.advance(10)
    world.crash('a')
    world.crash('b')
    await world.advance(2000)
    expect(seen).toEqual(['vacant', 'led a', 'vacant', 'unknown'])
    await world.start('a')
    await world.until(() => seen.at(-1) === 'vacant', 'known again')
  })

  it('do not trust a client that claims to run inside a peer, or that sends a turn-away', async () => {
    world = raftWorld()
    await world.start()
    await world.advance(1000)
    const errors: string[] = []
    const { connectClient } = world.network
    const connecting = connectClient({
      address: 'a',
      events: {
        message: (message) => message.type === 'error' && errors.push(message.error.code),
        closed: () => undefined,
      },
    })
    await world.advance(10)
    const client = await connecting
    const host = { peer: 'b', incarnation: 0 }
    client.send({ type: 'open', reattach: false, request: { session: 's', id: 's', leaseMs: 1000, host } })
    await world.advance(50)
    const campaign = {
      type: 'campaign',
      election: 'job',
      exclusivity: 'token',
      priority: 0,
      metadata: {},
    } as const
    client.send({ type: 'batch', session: 's', number: 1, requests: [campaign] })
    await world.advance(50)
    // If the claim were believed, its outdated incarnation of b would count as evidence of death.
    expect(world.failures).toEqual([])
    client.send({
      type: 'batch',
      session: 's',
      number: 2,
      requests: [{ type: 'turn-away', election: 'job', code: 'LIMIT_EXCEEDED', message: '' }],
    })
    await world.advance(50)
    expect(errors).toEqual(['PROTOCOL_ERROR'])
  })

  it('refuse new campaigns while the log is too large, with the fix', async () => {
    world = raftWorld({ logBytesMax: 1 })
    await world.start()
    const a = campaign(world.session('a', 'a'), 'job')
    await world.until(() => a.ended !== null, 'refused')
    expect(a.cause).toMatchObject({
      code: 'LIMIT_EXCEEDED',
      message: expect.stringContaining('raise logBytesMax'),
    })
  })

  it('do not let refused candidates make the log grow', async () => {
    world = raftWorld({ peers: ['a'], logBytesMax: 1 })
    await world.start()
    await world.advance(1000)
    const sizes = new Set<number>()
    for (let at = 0; at < 5; at += 1) {
      const stood = campaign(world.session('a', `candidate-${at}`), 'job')
      await world.until(() => stood.ended !== null, 'refused')
      await world.advance(1000)
      sizes.add(world.disks.get('a')!.records.length)
    }
    expect(sizes.size).toBe(1)
  })

  it('warn about the size of their log well before the limit, once per threshold', async () => {
    world = raftWorld({ peers: ['a'], logBytesMax: 40 })
    await world.start()
    const session = world.session('a', 'a')
    const reported = () => world.failures.filter(({ during }) => during === 'looking at the size of the log')
    let won = 0
    while (reported().length === 0) {
      const a = campaign(session, `job-${won}`)
      await world.until(led(a), 'a leads')
      won += 1
    }
    expect(won).toBeGreaterThan(1)
    expect(reported()).toMatchObject([{ error: { code: 'LIMIT_EXCEEDED', details: { max: 40 } } }])
  })

  it('never let a cancelled campaign win later', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    void session.opened({})
    await world.advance(1000)
    for (let at = 0; at < 30; at++) {
      const a = campaign(session, `job-${at}`)
      await world.clock.advanceAsync(at / 10)
      const left = a.candidacy.leave({})
      await world.advance(50)
      expect(await left).not.toBe('unknown')
      const count = a.events.length
      await world.advance(200)
      expect(a.events.length).toBe(count)
    }
    const b = campaign(world.session('b', 'b'), 'job-3')
    await world.until(led(b), 'the election is free', 50)
  })

  it('shut down cleanly even if a session releases elections with waiting candidates during the handover of the Raft leader', async () => {
    world = raftWorld()
    await world.start()
    await world.advance(1000)
    const leader = await raftLeader()
    const session = world.session(leader, leader)
    await world.until(led(campaign(session, 'job')), 'the holder leads')
    const next = ['a', 'b', 'c']
      .filter((id) => id !== leader)
      .map((id) => campaign(world.session(id, id), 'job'))
    await world.advance(100)
    failAfterReadings(leader, 100_000)
    void session.close({})
    let closed = false
    void world.peers
      .get(leader)!
      .close()
      .then(() => (closed = true))
    await world.until(() => next.some((other) => other.token !== null), 'a successor', 1000)
    await world.until(() => closed, 'the peer closed', 1000)
    expect(world.failures).toEqual([])
  })

  it('give an observer the current state again once an unreachable leader can be reached', async () => {
    world = raftWorld()
    await world.start()
    await world.advance(1000)
    const leader = await raftLeader()
    const follower = ['a', 'b', 'c'].find((id) => id !== leader)!
    const seen: string[] = []
    world.network.cut(follower, leader)
    world.session('watcher', follower).observe('job', {
      led: ({ id }) => seen.push(`led ${id}`),
      vacant: () => seen.push('vacant'),
      unknown: () => seen.push('unknown'),
    })
    await world.advance(5000)
    expect(seen).toEqual(['unknown'])
    world.network.heal()
    await world.until(() => seen.at(-1) === 'vacant', 'known again', 1000)
  })

  it('let a client campaign again if its grant came and went while it was unreachable', async () => {
    world = raftWorld({ timing: 'default' })
    await world.start()
    const holder = campaign(world.session('a', 'a'), 'job', { exclusivity: 'token' })
    await world.until(led(holder), 'a leads')
    const client = campaign(world.session('client', undefined), 'job', { exclusivity: 'token' })
    await world.until(() => client.events.includes('waiting'), 'the client waits')
    for (const id of ['a', 'b', 'c']) {
      world.network.cut('client', id)
      world.network.cut(id, 'client')
    }
    void holder.candidacy.leave({})
    // The client is granted the election immediately, is suspected after 2.5 heartbeats, and changes its gateway after
    // 4. Its session survives.
    await world.advance(600)
    world.network.heal()
    await world.until(led(client), 'the client leads', 2000)
  })

  it('notify the sessions in their process when they stop because of an error, and can be closed meanwhile', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    const leads = campaign(session, 'led by a')
    await world.until(led(leads), 'a leads')
    await world.until(led(campaign(world.session('b', 'b'), 'led by b')), 'b leads')
    const waits = campaign(world.session('a2', 'a'), 'led by b')
    await world.until(() => waits.events.includes('waiting'), 'another candidate waits')
    const full = new Error('the disk is full')
    world.disks.get('a')!.fail(full)
    // Whatever has to be written next makes it stop.
    campaign(world.session('c', 'c'), 'third')
    await world.until(() => leads.ended !== null, 'the leader is told')
    expect(leads).toMatchObject({ ended: 'session-lost', cause: { code: 'CLOSED', cause: full } })
    await world.until(() => waits.ended === 'session-lost', 'the waiter is told')
    const late = campaign(session, 'too late')
    await world.until(() => late.ended === 'session-lost', 'a late one is told')
    let closed = false
    void world.peers
      .get('a')!
      .close()
      .then(() => (closed = true))
    await world.until(() => closed, 'it closes')
  })

  it("end a client's session that had ended unnoticed and was opened again by a delayed duplicate", async () => {
    world = raftWorld()
    await world.start()
    const holder = campaign(world.session('a', 'a'), 'job')
    await world.until(led(holder), 'a leads')
    const session = world.session('client', undefined)
    const client = campaign(session, 'job')
    await world.until(() => client.events.includes('waiting'), 'the client waits')
    const leader = await raftLeader()
    const other = leader === 'a' ? 'b' : 'a'
    for (const id of ['a', 'b', 'c']) {
      world.network.cut('client', id)
      world.network.cut(id, 'client')
    }
    await world.advance(1000)
    const request = { ...session.ticket(), id: 'client', leaseMs: world.timing.leaseMs, host: null }
    world.eventsOf(leader)!.peerMessage(other, { kind: 'propose', proposal: { type: 'open', request } })
    world.network.heal()
    await world.until(() => client.ended === 'session-lost', 'the client is told', 1000)
    const next = campaign(world.session('client', undefined), 'job')
    await world.until(() => next.events.includes('waiting'), 'its next session waits')
    void holder.candidacy.leave({})
    await world.until(led(next), 'its next session leads', 1000)
  })

  it('let a leader campaign again at once if its successor has left during the handover', async () => {
    world = raftWorld({ delayMs: [5, 5], timing: 'default' })
    await world.start()
    await world.advance(2000)
    const follower = (await raftLeader()) === 'a' ? 'b' : 'a'
    const session = world.session(follower, follower)
    const target = world.session('target', 'c')
    const unserved: number[] = []
    const handOvers: { outcome: string; ended: string | null; events: readonly string[] }[] = []
    for (let at = 0; at < 60; at += 2) {
      const holder = campaign(session, `job-${at}`)
      await world.until(led(holder), 'the holder leads')
      const successor = campaign(target, `job-${at}`)
      await world.until(() => successor.events.length > 0, 'the successor waits')
      const { events } = successor
      void holder.candidacy
        .transfer('target', {})
        .then((outcome) => handOvers.push({ outcome, ended: holder.ended, events }))
      let again: Recorded | null = null
      for (let passed = 0; passed < 300; passed++) {
        await world.advance(1)
        // At the end, the successor leaves as well.
        if (passed === at || passed === 200) void successor.candidacy.leave({})
        if (holder.ended !== null) again ??= campaign(session, `job-${at}`)
      }
      if (again !== null && !led(again)()) unserved.push(at)
    }
    expect(unserved).toEqual([])
    const refused = handOvers.filter(({ outcome }) => outcome === 'refused')
    expect(refused.filter(({ events }) => events.includes('won'))).toEqual([])
    // The successor left after the check and before the handover. This must happen in some of the runs.
    expect(refused.map(({ ended }) => ended)).toContain('transferred')
    expect(handOvers.map(({ outcome }) => outcome)).toContain('done')
  })

  it('keep an admitted session, whatever an earlier arbiter answered', async () => {
    world = raftWorld()
    await world.start()
    const a = campaign(world.session('a', 'a'), 'job')
    await world.until(led(a), 'a leads')
    const session = world.session('client', 'a')
    const client = campaign(session, 'other')
    await world.until(led(client), 'the client leads')
    const error = { code: 'DUPLICATE_ID', message: 'late', details: { id: 'client', sinceMs: 1 } } as const
    world.eventsOf('a')!.peerMessage('b', { kind: 'turned-away', session: session.ticket().session, error })
    await world.advance(100)
    expect(client.ended).toBeNull()
  })

  it('free elections of a session whose gateway reaches the voters but not the leader', async () => {
    world = raftWorld()
    await world.start()
    const leader = await raftLeader()
    const [cutOff, other] = ['a', 'b', 'c'].filter((id) => id !== leader) as [string, string]
    const holder = campaign(world.session(cutOff, cutOff), 'job')
    await world.until(led(holder), 'it leads')
    const successor = campaign(world.session(other, other), 'job')
    await world.until(() => successor.events.includes('waiting'), 'somebody waits')
    world.network.cut(cutOff, leader)
    world.network.cut(leader, cutOff)
    // The leader never receives it, and the two others keep the session alive.
    void holder.candidacy.leave({})
    await world.until(led(successor), 'the successor leads', 3000)
  })

  it('number the reads of each process differently, so an answer to an earlier process is ignored', async () => {
    world = raftWorld()
    await world.start()
    await world.advance(1000)
    const leader = await raftLeader()
    const follower = ['a', 'b', 'c'].find((id) => id !== leader)!
    const asked: number[] = []
    const events = world.eventsOf(leader)!
    const { peerMessage } = events
    events.peerMessage = (from, message) => {
      if (message.kind === 'read-index') asked.push(message.id)
      peerMessage(from, message)
    }
    const read = async (): Promise<void> => {
      let known = false
      world.session('watcher', follower).observe('job', {
        led: () => undefined,
        vacant: () => (known = true),
        unknown: () => undefined,
      })
      await world.until(() => known, 'the state is known', 1000)
    }
    await read()
    world.crash(follower)
    await world.start(follower)
    await read()
    await read()
    expect(asked.length).toBeGreaterThan(2)
    expect(new Set(asked).size).toBe(asked.length)
  })

  it('keep a client whose answers take longer than it waits for a gateway', async () => {
    world = raftWorld({
      timing: { heartbeatMs: 50, electionTimeoutMs: [2000, 3000], leaseMs: 3000 },
      delayMs: [120, 125],
    })
    await world.start()
    const client = campaign(world.session('client', undefined), 'job')
    await world.until(led(client), 'the client leads', 20_000)
    await world.advance(10_000)
    expect(client.ended).toBeNull()
    expect(world.clockOf('client').elapsedMs(client.renewal!.sentAt)).toBeLessThan(2000)
  })

  it('notify a session that another caller closes through the same peer', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    const first = campaign(session, 'job')
    await world.until(led(first), 'a leads')
    const heard: string[] = []
    const link = world.peers.get('a')!.attach({ message: (message) => heard.push(message.type) })
    link.send({ type: 'close', ...session.ticket() })
    await world.until(() => first.ended !== null, 'the holder is told', 50)
    expect(first.ended).toBe('revoked')
    expect(heard).toEqual(['session-ended'])
    await world.until(led(campaign(world.session('a', 'a'), 'job')), 'its next session leads', 1000)
  })

  it('hold many elections on one session and lose all of them together', async () => {
    world = raftWorld()
    await world.start()
    const session = world.session('a', 'a')
    const records = Array.from({ length: 300 }, (_, at) => campaign(session, `job-${at}`))
    await world.until(() => records.every((record) => record.token !== null), 'all are held')
    const other = campaign(world.session('b', 'b'), 'job-5')
    await world.advance(100)
    world.crash('a')
    await world.until(led(other), 'the successor')
  })
})

async function holderOn(
  victim: 'leader' | 'follower',
  exclusivity: 'time' | 'token',
): Promise<{
  holder: { id: string; record: Recorded }
  next: Recorded[]
}> {
  await world.advance(1000)
  const leader = await raftLeader()
  const id = victim === 'leader' ? leader : ['a', 'b', 'c'].find((other) => other !== leader)!
  const record = campaign(world.session(id, id), 'job', { exclusivity })
  await world.until(led(record), 'the holder leads')
  const others = ['a', 'b', 'c'].filter((other) => other !== id)
  const next = others.map((other) => campaign(world.session(other, other), 'job', { exclusivity }))
  await world.until(() => next.every((other) => other.events.includes('waiting')), 'both wait')
  return { holder: { id, record }, next }
}

/**
 * Makes a peer's clock fail after `max` readings, so that an endless event batch stops that peer instead of hanging the
 * run.
 */
function failAfterReadings(id: string, max: number): void {
  const clock = world.clockOf(id)
  const monotonicMs = clock.monotonicMs.bind(clock)
  let readings = 0
  clock.monotonicMs = () => {
    if (++readings > max) throw new Error(`the clock was read ${max} times`)
    return monotonicMs()
  }
}

async function raftLeader(): Promise<string> {
  let leader: string | null = null
  const link = world.peers.get('a')!.attach({
    message: (message) => {
      if (message.type === 'status') leader = message.status.leader
    },
  })
  link.send({ type: 'status', id: 1, election: null })
  await world.until(() => leader !== null, 'a status')
  link.close()
  return leader as unknown as string
}
