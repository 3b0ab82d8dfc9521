import { describe, expect, it } from 'vitest'
import { ZooKeeperError } from './error-codes.ts'
import { JuteReader, JuteWriter } from './jute.ts'
import { SessionMachine } from './session-machine.ts'
import type { Effect, Now, Request, SessionMachineOptions } from './session-types.ts'
import { seededRandom } from '../../testing/seeded-random.ts'

const timeoutMs = 1600
const password = Buffer.alloc(16, 7)
const sessionId = 0x100a0b0c0d0e0f10n

function now(ms: number): Now {
  return { at: { monotonicMs: ms, wallMs: ms, bootMs: ms }, ms }
}

/** Runs a machine, and collects its effects by their kind. */
class Stage {
  readonly machine: SessionMachine
  readonly effects: Effect[] = []
  #connection = 0

  constructor(options: Partial<SessionMachineOptions> = {}) {
    this.machine = new SessionMachine({
      servers: ['one:2181', 'two:2181', 'three:2181'],
      random: seededRandom(1),
      timeoutMs,
      connectMs: 5000,
      watched: () => [],
      ...options,
    })
  }

  do(act: (machine: SessionMachine) => void): readonly Effect[] {
    act(this.machine)
    const effects = this.machine.drain()
    this.effects.push(...effects)
    for (const effect of effects) if (effect.is === 'dial') this.#connection = effect.connection
    return effects
  }

  all<Is extends Effect['is']>(is: Is): Extract<Effect, { is: Is }>[] {
    return this.effects.filter((effect): effect is Extract<Effect, { is: Is }> => effect.is === is)
  }

  /** Grants the session on the newest connection. */
  attach(ms: number, grantedMs = timeoutMs): readonly Effect[] {
    this.do((machine) => machine.dialled(this.#connection, now(ms)))
    const granted = new JuteWriter().int(0).int(grantedMs)
    granted.long(grantedMs > 0 ? sessionId : 0n).buffer(password)
    return this.receive(granted.frame(), ms)
  }

  receive(frame: Buffer, ms: number): readonly Effect[] {
    return this.do((machine) => machine.received(this.#connection, { bytes: frame.subarray(4) }, now(ms)))
  }

  reply(xid: number, ms: number, o: { zxid?: bigint; error?: number } = {}): readonly Effect[] {
    const header = new JuteWriter()
      .int(xid)
      .long(o.zxid ?? 1n)
      .int(o.error ?? 0)
    return this.receive(header.frame(), ms)
  }

  lose(ms: number): readonly Effect[] {
    return this.do((machine) => machine.lost(this.#connection, 'cut', now(ms)))
  }

  submit(id: number, ms: number, repeat = false): readonly Effect[] {
    const request: Request = { id, operation: { op: 'delete', path: `/${id}`, version: -1 }, repeat }
    return this.do((machine) => machine.submit(request, now(ms)))
  }

  /** The ids and operation codes of the newest requests. */
  sent(): readonly (readonly [xid: number, code: number])[] {
    return this.all('send').flatMap(({ bytes }) => {
      const reader = new JuteReader(bytes.subarray(4))
      return [[reader.int(), reader.int()] as const]
    })
  }
}

const started = (options: Partial<SessionMachineOptions> = {}): Stage => {
  const stage = new Stage(options)
  stage.do((machine) => machine.start(now(0)))
  return stage
}
const attached = (options: Partial<SessionMachineOptions> = {}): Stage => {
  const stage = started(options)
  stage.attach(1)
  return stage
}

describe('a session', () => {
  it('counts its timeout from before the request, as granted by the server', () => {
    const stage = started()
    stage.do((machine) => machine.dialled(1, now(7)))
    const effects = stage.receive(
      new JuteWriter().int(0).int(9000).long(sessionId).buffer(password).frame(),
      20,
    )
    expect(effects).toEqual([{ is: 'attached' }, { is: 'renewed', sentAt: now(7).at }])
    expect(stage.machine.identity).toEqual({ id: sessionId, password })
  })

  it('continues at the next server after a loss, with its id, password and newest zxid', () => {
    const stage = attached()
    stage.submit(1, 10)
    stage.reply(1, 12, { zxid: 0x500000007n })
    expect(stage.lose(20).map(({ is }) => is)).toEqual(['hang-up', 'detached', 'dial'])
    const dials = stage.all('dial')
    expect(dials[0]?.server).not.toBe(dials[1]?.server)
    stage.do((machine) => machine.dialled(2, now(21)))
    const connect = new JuteReader(stage.all('send').at(-1)!.bytes.subarray(4))
    connect.int()
    expect(connect.long()).toBe(0x500000007n)
    expect(connect.int()).toBe(timeoutMs)
    expect(connect.long()).toBe(sessionId)
    expect(connect.buffer()).toEqual(password)
    expect(stage.all('ended')).toEqual([])
  })

  it('restores watches from the zxid of the last reply, because some events of a transaction may be lost', () => {
    const stage = attached({ watched: () => [{ data: [], exist: [], child: ['/a', '/b'] }] })
    stage.submit(1, 10)
    stage.reply(1, 12, { zxid: 7n })
    // ZooKeeper 3.9 reports that the children of /a changed. The event for /b of the same transaction is lost with the
    // connection.
    const event = new JuteWriter().int(-1).long(8n).int(0).int(4).int(3).text('/a')
    expect(stage.receive(event.frame(), 13)).toMatchObject([{ is: 'watch', event: { path: '/a' } }])
    stage.lose(20)
    stage.attach(21)
    const setWatches = new JuteReader(stage.all('send').at(-1)!.bytes.subarray(4))
    expect([setWatches.int(), setWatches.int(), setWatches.long()]).toEqual([-8, 101, 7n])
  })

  it('expires when a server says that it has expired', () => {
    const stage = attached()
    stage.lose(20)
    stage.do((machine) => machine.wake(now(100)))
    stage.attach(101, 0)
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'expired' } }])
    stage.submit(9, 102)
    expect(stage.all('answered').at(-1)?.answer).toMatchObject({ code: 'SESSIONEXPIRED' })
  })

  it('expires by its own clock if the servers only close the connection, as after a loss of data', () => {
    const stage = attached()
    stage.reply(-8, 20)
    stage.lose(20)
    const goneMs = 20 + (timeoutMs * 4) / 3
    for (let ms = 30; ms < goneMs; ms += 10) {
      stage.do((machine) => machine.wake(now(ms)))
      stage.lose(ms)
    }
    expect(stage.all('ended')).toEqual([])
    stage.do((machine) => machine.wake(now(goneMs)))
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'expired' } }])
  })

  it('expires if servers accept it but answer no request', () => {
    const stage = attached()
    for (let ms = 100; ms < 3 * timeoutMs && stage.all('ended').length === 0; ms += 100) {
      stage.do((machine) => machine.wake(now(ms)))
      stage.lose(ms)
      stage.attach(ms + 50)
    }
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'expired' } }])
  })

  it('ends if the servers require authentication', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    stage.reply(1, 11, { error: -124 })
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'auth-required' } }])
  })

  it('gives slow servers more time in each round, however many there are', () => {
    const stage = started({ connectMs: 60_000 })
    const waited: number[] = []
    for (let ms = 0; waited.length < 9;) {
      stage.do((machine) => machine.dialled(stage.all('dial').length, now(ms)))
      const { dueMs = 0 } = stage.machine
      waited.push(dueMs - ms)
      stage.do((machine) => machine.wake(now(dueMs)))
      ms = stage.machine.dueMs ?? 0
      if (stage.all('dial').length === waited.length) stage.do((machine) => machine.wake(now(ms)))
    }
    expect(waited[3]).toBe(2 * (waited[0] ?? 0))
    expect(waited[6]).toBe(4 * (waited[0] ?? 0))
  })

  it("gives up in time if no server accepts it, and reports each server's error", () => {
    const stage = started()
    for (let ms = 0; ms < 6000 && stage.all('ended').length === 0; ms += 10) {
      stage.lose(ms)
      stage.do((machine) => machine.wake(now(ms)))
    }
    const [ended] = stage.all('ended')
    expect(ended?.end.why).toBe('unreachable')
    const tried = ended?.end.why === 'unreachable' ? ended.end.tried : []
    expect(tried.map(({ target }) => target).toSorted()).toEqual(['one:2181', 'three:2181', 'two:2181'])
    expect(tried.map(({ reason }) => reason)).toEqual(['cut', 'cut', 'cut'])
    // There are pauses between the rounds, so three servers are not asked a thousand times.
    expect(stage.all('dial').length).toBeLessThan(60)
  })

  it('names the server that was being tried when time ran out', () => {
    const stage = started({ connectMs: 300 })
    stage.do((machine) => machine.wake(now(300)))
    const [dial] = stage.all('dial')
    expect(stage.all('ended')).toEqual([
      {
        is: 'ended',
        end: { why: 'unreachable', tried: [{ target: dial?.server, reason: 'no answer in time' }] },
      },
    ])
  })

  it('waits for a silent server only for a part of the timeout', () => {
    const stage = started()
    stage.do((machine) => machine.dialled(1, now(0)))
    const { dueMs } = stage.machine
    expect(dueMs).toBeLessThanOrEqual(timeoutMs / 2)
    stage.do((machine) => machine.wake(now(dueMs ?? 0)))
    expect(stage.all('dial')).toHaveLength(2)
  })

  it('authenticates and restores its watches before other requests on a new connection', () => {
    const stage = started({
      auth: 'u:p',
      watched: () => [{ data: ['/a'], exist: [], child: [] }],
    })
    stage.submit(1, 0)
    stage.attach(1)
    expect(stage.sent().slice(1)).toEqual([
      [-4, 100],
      [-8, 101],
      [1, 2],
    ])
    stage.reply(-4, 2, { error: -115 })
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'auth-failed' } }])
  })
})

describe('requests', () => {
  it('are sent without waiting for answers, and answered in order', () => {
    const stage = attached()
    stage.submit(1, 10)
    stage.submit(2, 10)
    expect(stage.sent().slice(1)).toEqual([
      [1, 2],
      [2, 2],
    ])
    stage.reply(1, 11)
    stage.reply(2, 11, { error: -101 })
    expect(stage.all('answered').map(({ request }) => request)).toEqual([1, 2])
    expect(stage.all('answered')[1]?.answer).toMatchObject({ code: 'NONODE', path: '/2' })
  })

  it('are throttled in a burst, so that a heartbeat does not wait behind all of them', () => {
    const stage = attached()
    for (let id = 1; id <= 500; id += 1) stage.submit(id, 10)
    expect(stage.sent().length - 1).toBe(64)
    stage.do((machine) => machine.wake(now(102)))
    expect(stage.sent().at(-1)).toEqual([65, 9])
    for (let xid = 1; stage.all('answered').length < 500; xid += 1) stage.reply(xid, 103)
    expect(stage.all('answered').map(({ request }) => request)).toEqual(
      Array.from({ length: 500 }, (_, index) => index + 1),
    )
  })

  it('are retried after a connection loss if that is safe, and are otherwise rejected', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    stage.submit(2, 10, false)
    stage.submit(3, 10, true)
    stage.lose(11)
    stage.submit(4, 12)
    expect(stage.all('answered')).toEqual([
      { is: 'answered', request: 2, answer: new ZooKeeperError('CONNECTIONLOSS') },
    ])
    const before = stage.sent().length
    stage.attach(13)
    expect(stage.sent().slice(before + 1)).toHaveLength(3)
    for (const xid of [3, 4, 5].map((each) => each + 1)) stage.reply(xid, 14)
    expect(stage.all('answered').map(({ request }) => request)).toEqual([2, 1, 3, 4])
  })

  it('are eventually rejected if they break every connection', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    for (let tries = 0; tries < 20 && stage.all('answered').length === 0; tries += 1) {
      stage.lose(100 * tries)
      stage.do((machine) => machine.wake(now(100 * tries + 90)))
      stage.attach(100 * tries + 95)
    }
    expect(stage.all('answered')).toMatchObject([{ request: 1, answer: { code: 'CONNECTIONLOSS' } }])
  })

  it('drop the connection but keep the session if a reply is wrong or incomplete', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    stage.reply(7, 11)
    expect(stage.all('detached')).toHaveLength(1)
    expect(stage.all('ended')).toEqual([])
    const late = stage.do((machine) => machine.received(1, { bytes: Buffer.alloc(16) }, now(12)))
    expect(late).toEqual([])
  })

  it('are repeated on the new connection after the session moved', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    stage.reply(1, 11, { error: -118 })
    expect(stage.all('detached')).toHaveLength(1)
    stage.attach(12)
    stage.reply(2, 13)
    expect(stage.all('answered')).toMatchObject([{ request: 1 }])
  })

  it('end the session if the answer is that it has expired', () => {
    const stage = attached()
    stage.submit(1, 10, true)
    stage.reply(1, 11, { error: -112 })
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'expired' } }])
    expect(stage.all('answered')).toMatchObject([{ request: 1, answer: { code: 'SESSIONEXPIRED' } }])
  })
})

describe('heartbeats', () => {
  it('are a sixteenth of the timeout apart, however many requests there are', () => {
    const stage = attached()
    const before = stage.sent().length
    let answered = before
    for (let ms = 1; ms <= 1601; ms += 10) {
      stage.do((machine) => machine.wake(now(ms)))
      for (const [xid] of stage.sent().slice(answered)) {
        answered += 1
        stage.reply(xid, ms)
      }
    }
    const beats = stage.sent().length - before
    expect(beats).toBeGreaterThanOrEqual(14)
    expect(beats).toBeLessThanOrEqual(16)
    const renewals = stage.all('renewed').map(({ sentAt }) => sentAt.monotonicMs)
    expect(renewals.length).toBeGreaterThan(5)
    expect(renewals).toEqual(renewals.toSorted((a, b) => a - b))
  })

  it('drop a connection that has not answered for a third of the timeout', () => {
    const stage = attached()
    for (let ms = 1; ms < 700 && stage.all('detached').length === 0; ms += 10)
      stage.do((m) => m.wake(now(ms)))
    expect(stage.all('detached')).toEqual([{ is: 'detached', reason: 'it stopped responding' }])
  })

  it('renew the session only after several answers', () => {
    const stage = attached()
    stage.do((machine) => machine.wake(now(102)))
    stage.reply(1, 103)
    expect(stage.all('renewed')).toHaveLength(1)
  })
})

describe('a session that needs proof of its renewals', () => {
  const provenBy = '/app/.mandate'
  const committed = (xid: number): Buffer =>
    new JuteWriter().int(xid).long(1n).int(0).int(13).bool(false).int(0).int(-1).bool(true).int(-1).frame()

  it('sends an empty write in every third heartbeat, and relies only on heartbeats from before a committed one', () => {
    const stage = attached({ provenBy })
    stage.do((machine) => machine.prove(true, now(1)))
    let answered = 1
    for (let ms = 1; ms <= 3200; ms += 10) {
      stage.do((machine) => machine.wake(now(ms)))
      for (const [xid, code] of stage.sent().slice(answered)) {
        answered += 1
        // From 1.6 s on the ZooKeeper leader is cut off, and answers only requests that need no majority.
        if (code === 9) stage.reply(xid, ms)
        else if (ms < 1600) stage.receive(committed(xid), ms)
        else stage.reply(xid, ms, { error: -127 })
      }
    }
    expect(stage.all('detached')).toEqual([])
    const codes = stage.sent().map(([, code]) => code)
    expect(codes.slice(1, 8)).toEqual([14, 9, 9, 14, 9, 9, 14])
    const renewals = stage.all('renewed').map(({ sentAt }) => sentAt.monotonicMs)
    expect(renewals.length).toBeGreaterThan(3)
    expect(renewals.at(-1)).toBeGreaterThan(900)
    expect(renewals.at(-1)).toBeLessThan(1600)
  })

  it('sends no writes while no proof is needed, and reports no renewals then', () => {
    const stage = attached({ provenBy })
    let answered = 1
    /** Runs for one session timeout, answers every request, and returns their operation codes. */
    const beat = (fromMs: number): readonly number[] => {
      const from = answered
      for (let ms = fromMs; ms < fromMs + timeoutMs; ms += 100) {
        stage.do((machine) => machine.wake(now(ms)))
        for (const [xid, code] of stage.sent().slice(answered)) {
          answered += 1
          if (code === 14) stage.receive(committed(xid), ms)
          else stage.reply(xid, ms)
        }
      }
      return stage
        .sent()
        .slice(from)
        .map(([, code]) => code)
    }
    expect(beat(100)).not.toContain(14)
    expect(stage.all('renewed')).toHaveLength(1)
    stage.do((machine) => machine.prove(true, now(1700)))
    expect(beat(1700)).toContain(14)
    const renewals = stage.all('renewed').length
    expect(renewals).toBeGreaterThan(1)
    stage.do((machine) => machine.prove(false, now(3300)))
    expect(beat(3300)).not.toContain(14)
  })

  it('is renewed after a reconnect only when a majority has committed a write', () => {
    const stage = attached({ provenBy })
    stage.do((machine) => machine.prove(true, now(1)))
    for (const [ms, isCommitted] of [
      [20, false],
      [40, true],
    ] as const) {
      stage.lose(ms)
      stage.attach(ms + 1)
      expect(stage.all('renewed')).toHaveLength(1)
      const [xid = 0, code] = stage.sent().at(-1) ?? []
      expect(code).toBe(14)
      if (isCommitted) stage.receive(committed(xid), ms + 2)
      else stage.reply(xid, ms + 2, { error: -127 })
    }
    expect(stage.all('renewed').map(({ sentAt }) => sentAt.monotonicMs)).toEqual([1, 41])
  })

  it('counts from a reconnect while it was idle, once its first write has committed', () => {
    const stage = attached({ provenBy })
    const renewals = () => stage.all('renewed').map(({ sentAt }) => sentAt.monotonicMs)
    const newest = () => stage.sent().at(-1) ?? [0, 0]
    stage.lose(1000)
    stage.attach(1100)
    expect(stage.sent().map(([, code]) => code)).not.toContain(14)
    // A deposed ZooKeeper leader would answer this `sync` too.
    stage.do((machine) => machine.wake(now(1200)))
    stage.reply(newest()[0], 1201)
    stage.do((machine) => machine.prove(true, now(1250)))
    expect(renewals()).toEqual([1])
    stage.receive(committed(newest()[0]), 1251)
    expect(renewals()).toEqual([1, 1100])
  })
})

describe('close()', () => {
  it('is sent after earlier requests, and ends the session when it is answered', () => {
    const stage = attached()
    stage.submit(1, 10)
    stage.do((machine) => machine.close(now(11)))
    expect(stage.sent().at(-1)?.[1]).toBe(-11)
    stage.reply(1, 12)
    stage.reply(2, 12)
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'closed' } }])
  })

  it('is repeated on the next connection if this one breaks', () => {
    const stage = attached()
    stage.do((machine) => machine.close(now(11)))
    stage.lose(12)
    stage.attach(13)
    expect(stage.sent().at(-1)?.[1]).toBe(-11)
    stage.reply(2, 14)
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'closed' } }])
  })

  it('finishes in bounded time even if no answer arrives', () => {
    const stage = attached()
    stage.do((machine) => machine.close(now(11)))
    stage.do((machine) => machine.wake(now(11 + timeoutMs)))
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'closed' } }])
    expect(stage.machine.dueMs).toBeUndefined()
  })

  it('sends nothing if no session was granted', () => {
    const stage = started()
    stage.do((machine) => machine.close(now(1)))
    expect(stage.all('ended')).toEqual([{ is: 'ended', end: { why: 'closed' } }])
    expect(stage.all('hang-up')).toHaveLength(1)
  })
})
