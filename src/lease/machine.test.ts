import { describe, expect, it } from 'vitest'
import { isMandateError } from '../errors.ts'
import { freeing, leftBehind } from './leaving.ts'
import {
  armed,
  foreign,
  free,
  leading,
  machine,
  own,
  SILENCE_MS,
  the,
  types,
  VALIDITY_MS,
} from '../../test/support/lease-machine.ts'

describe('a candidate', () => {
  it('creates a missing record with one read and one write', () => {
    const m = machine()
    expect(m.input({ type: 'start' })).toEqual([{ type: 'read', request: 1, timeoutMs: 300 }])
    expect(m.sees(null, 0)).toEqual([
      {
        type: 'write',
        request: 2,
        expect: 0,
        timeoutMs: 300,
        next: {
          holder: 'a',
          incarnation: 'a1',
          leaseMs: 1_000,
          transitions: 1,
          exclusivity: 'time',
          metadata: { url: 'x' },
        },
      },
    ])
    m.at(40)
    const effects = m.applied(7, 10)
    expect(types(effects)).toEqual(['won', 'arm', 'arm'])
    expect(the(effects, 'won')).toMatchObject({ token: 7n, leaseMs: 1_000, sentAt: { monotonicMs: 10 } })
  })

  it('counts its deadline and its next renewal from before the request, not from the answer', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.at(200)
    const effects = m.applied(1, 50)
    expect(armed(effects, 'deadline')).toEqual([VALIDITY_MS - 150, VALIDITY_MS - 150])
    expect(armed(effects, 'renew')).toEqual([150, 150])
  })

  it('does not win by an answer after the deadline, and takes its own record again', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.at(VALIDITY_MS)
    expect(types(m.applied(1, 0))).toEqual(['read'])
    const again = the(m.sees({ ...own, transitions: 1 }, 1), 'write')
    expect(again).toMatchObject({ expect: 1, next: { transitions: 2 } })
  })

  it('takes a released record at once, even after another holder', () => {
    const m = machine()
    m.input({ type: 'start' })
    expect(the(m.sees(free, 9), 'write')).toMatchObject({ expect: 9, next: { transitions: 5 } })
  })

  it('waits while another holder renews, reads in intervals, and reports once that it waits', () => {
    const m = machine()
    m.input({ type: 'start' })
    const effects = m.sees(foreign, 5)
    expect(types(effects)).toEqual(['waiting', 'arm'])
    expect(armed(effects, 'look')).toEqual([240, 360])
    m.at(300)
    expect(types(m.timer('look'))).toEqual(['read'])
    expect(types(m.sees(foreign, 5))).toEqual(['arm'])
  })

  it('replaces exactly the version that stayed unchanged for a lease, and no earlier', () => {
    const m = machine()
    m.at(500)
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.at(500 + SILENCE_MS - 0.001)
    expect(types(m.timer('look'))).toEqual(['read'])
    expect(armed(m.sees(foreign, 5), 'look')[1]).toBeCloseTo(0.001, 6)
    m.at(500 + SILENCE_MS)
    expect(the(m.timer('look'), 'write')).toMatchObject({ expect: 5, next: { transitions: 5 } })
  })

  it.each([
    ['its own', own],
    ['a released one', free],
  ])('waits for the lease of the last holder if an earlier record is restored: %s', (_, earlier) => {
    const m = machine()
    const sees = (version: number) =>
      m.hint({ record: { ...earlier, transitions: 3 }, version, token: BigInt(version) })
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.at(500)
    expect(types(sees(6))).toEqual(['arm'])
    m.at(500 + SILENCE_MS - 1)
    expect(types(sees(7))).toEqual(['arm'])
    m.at(500 + SILENCE_MS)
    expect(the(m.timer('look'), 'write')).toMatchObject({ expect: 7 })
  })

  it('takes a released record at once, even after a read of an earlier one', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.hint({ record: { ...free, transitions: 3 }, version: 4, token: 4n })
    expect(types(m.hint({ record: free, version: 6, token: 6n }))).toContain('write')
  })

  it('does not wait after a restore if the record that it overwrote was released', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees({ ...free, preferred: 'c' }, 5)
    expect(types(m.hint({ record: { ...free, transitions: 3 }, version: 6, token: 6n }))).toEqual(['write'])
  })

  it('waits for the lease in the record, not for its own', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees({ ...foreign, leaseMs: 5_000 }, 5)
    m.at(5_000)
    expect(types(m.timer('look'))).toEqual(['read'])
    m.sees({ ...foreign, leaseMs: 5_000 }, 5)
    m.at(5_051)
    expect(types(m.timer('look'))).toEqual(['write'])
  })

  it('starts to count again with every version', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.at(1_000)
    m.timer('look')
    m.sees(foreign, 6)
    m.at(1_000 + SILENCE_MS - 1)
    expect(types(m.timer('look'))).toEqual(['read'])
  })

  it.each([Number.NaN, 0, -1, Infinity])(
    'waits for its own lease if the record has a lease of %d',
    (leaseMs) => {
      const m = machine()
      m.input({ type: 'start' })
      m.sees({ ...foreign, leaseMs }, 5)
      m.at(SILENCE_MS - 1)
      expect(types(m.timer('look'))).toEqual(['read'])
      m.sees({ ...foreign, leaseMs }, 5)
      m.at(SILENCE_MS)
      expect(types(m.timer('look'))).toEqual(['write'])
    },
  )

  it('reads again at once when a watch hints at a change', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    expect(types(m.input({ type: 'hint' }))).toEqual(['read'])
    expect(types(m.input({ type: 'hint' }))).toEqual([])
  })

  it('reads after a conflict, and waits for the faster candidate', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    expect(types(m.written('conflict'))).toEqual(['read'])
    expect(types(m.sees(foreign, 5))).toEqual(['waiting', 'arm'])
  })

  it('reads after a lost reply, and writes again if the write had no effect', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    expect(types(m.written('unknown'))).toEqual(['read'])
    expect(the(m.sees(null, 0), 'write').expect).toBe(0)
    // The attempts keep failing. The driver pauses, and a read still comes before the next write.
    expect(types(m.written('unknown'))).toEqual(['failed'])
    expect(types(m.input({ type: 'start' }))).toEqual(['read'])
  })

  it('takes its own record again with a new token if only a read confirms the win', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.written('unknown')
    const effects = m.sees({ ...own, transitions: 1 }, 1)
    expect(the(effects, 'write')).toMatchObject({ expect: 1, next: { transitions: 2 } })
    expect(the(m.applied(2), 'won').token).toBe(2n)
  })

  it('stops after a failed read, and continues to count the same version when it is restarted', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.timer('look')
    const error = new Error('down')
    expect(m.readFails(error)).toEqual([{ type: 'failed', error }])
    expect(m.input({ type: 'hint' })).toEqual([])
    m.at(SILENCE_MS)
    m.input({ type: 'start' })
    expect(the(m.sees(foreign, 5), 'write').expect).toBe(5)
  })

  it('waits like any successor if another incarnation has its own id', () => {
    const m = machine()
    m.input({ type: 'start' })
    expect(types(m.sees({ ...own, incarnation: 'a0' }, 5))).toEqual(['waiting', 'arm'])
    m.at(SILENCE_MS)
    expect(the(m.timer('look'), 'write')).toMatchObject({ next: { transitions: 5, incarnation: 'a1' } })
  })

  it('is refused if another incarnation with its own id renews twice', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees({ ...own, incarnation: 'a0' }, 5)
    m.timer('look')
    expect(types(m.sees({ ...own, incarnation: 'a0' }, 6))).toEqual(['arm'])
    m.timer('look')
    const { error } = the(m.sees({ ...own, incarnation: 'a0' }, 7), 'failed')
    expect(isMandateError(error, 'DUPLICATE_ID')).toBe(true)
  })

  it('is refused by an election of the other exclusivity, naming both', () => {
    const m = machine()
    m.input({ type: 'start' })
    const { error } = the(m.sees({ ...free, exclusivity: 'token' }, 5), 'failed')
    expect(isMandateError(error, 'INVALID_OPTIONS') && error.details).toEqual({
      option: 'exclusivity',
      value: 'time',
      expected: 'token',
    })
  })

  it('leaves a released record to the preferred candidate for a while, then takes it', () => {
    const m = machine()
    m.input({ type: 'start' })
    expect(armed(m.sees({ ...free, preferred: 'c' }, 5), 'look')).toEqual([240, 300])
    m.at(300)
    expect(types(m.timer('look'))).toEqual(['write'])
    const preferred = machine()
    preferred.input({ type: 'start' })
    expect(types(preferred.sees({ ...free, preferred: 'a' }, 5))).toEqual(['write'])
  })

  it('stops if the store rejects its write', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    expect(m.rejected('quota')).toEqual([{ type: 'failed', error: 'quota' }])
  })
})

describe('a holder', () => {
  it('renews a third into its lease, keeping acquisition and token', () => {
    const m = leading()
    m.at(300)
    const sent = the(m.timer('renew'), 'write')
    expect(sent).toMatchObject({ expect: 1, next: { transitions: 1, holder: 'a' } })
    m.at(350)
    const effects = m.applied(2, 300)
    expect(types(effects)).toEqual(['renewed', 'arm', 'arm'])
    expect(armed(effects, 'deadline')).toEqual([VALIDITY_MS - 50, VALIDITY_MS - 50])
  })

  it('ends at its deadline, even if the answer to a renewal arrives at that moment', () => {
    const m = leading()
    m.at(900)
    m.timer('renew')
    m.at(VALIDITY_MS)
    expect(the(m.applied(2, 900), 'lost').reason).toBe('expired')
    expect(m.state().phase.is).toBe('idle')
  })

  it('rearms the deadline timer if it fires early', () => {
    const m = leading()
    m.at(VALIDITY_MS - 3)
    expect(armed(m.timer('deadline'), 'deadline')).toEqual([3, 3])
    m.at(VALIDITY_MS)
    expect(the(m.timer('deadline'), 'lost').reason).toBe('expired')
  })

  it("limits a request's timeout to the time left until the deadline", () => {
    const m = leading()
    m.at(VALIDITY_MS - 40)
    expect(the(m.timer('renew'), 'write').timeoutMs).toBe(40)
  })

  it('reads after a conflict, and renews if the record is still its own', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    expect(types(m.written('conflict'))).toEqual(['read'])
    const effects = m.sees({ ...own, transitions: 1, metadata: { label: 'by an operator' } }, 8)
    expect(the(effects, 'write').expect).toBe(8)
  })

  it('does not move its deadline by a renewal whose reply was lost, even if it took effect', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    m.at(600)
    expect(types(m.written('unknown'))).toEqual(['read'])
    expect(types(m.sees({ ...own, transitions: 1 }, 2))).toEqual(['write'])
    m.at(VALIDITY_MS)
    expect(the(m.timer('deadline'), 'lost').reason).toBe('expired')
  })

  it.each([
    ['another holder', foreign],
    ['nobody', null],
    ['a release by an operator', { ...free, transitions: 1 }],
    ['its own id after a later acquisition', { ...own, transitions: 2 }],
    ['its own id with another incarnation', { ...own, incarnation: 'a2', transitions: 1 }],
  ])('ends at once when the record shows %s', (_name, record) => {
    const m = leading()
    m.at(100)
    m.input({ type: 'hint' })
    expect(m.sees(record, 9)).toEqual([{ type: 'lost', reason: 'revoked', cause: record }])
  })

  it('takes its own record again with a new acquisition after its leadership has expired', () => {
    const m = leading()
    m.at(VALIDITY_MS)
    expect(m.timer('deadline')).toStrictEqual([{ type: 'lost', reason: 'expired' }])
    m.input({ type: 'start' })
    expect(the(m.sees({ ...own, transitions: 1 }, 1), 'write').next.transitions).toBe(2)
  })

  it('ends after a suspend, whichever input comes first afterwards', () => {
    const m = machine()
    m.at(60_000)
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.applied(1)
    m.sleep(VALIDITY_MS)
    expect(the(m.timer('renew'), 'lost').reason).toBe('suspended')
  })

  it('reads after a hint, and still renews in time', () => {
    const m = leading()
    m.at(100)
    expect(types(m.input({ type: 'hint' }))).toEqual(['read'])
    m.at(120)
    expect(armed(m.sees({ ...own, transitions: 1 }, 1), 'renew')).toEqual([180, 180])
  })

  it('renews at once if the renewal became due during a read', () => {
    const m = leading()
    m.at(290)
    m.input({ type: 'hint' })
    m.at(310)
    expect(m.timer('renew')).toEqual([])
    expect(armed(m.sees({ ...own, transitions: 1 }, 1), 'renew')).toEqual([0, 0])
  })

  it('repeats rejected renewals until the deadline', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    const effects = m.rejected()
    expect(the(effects, 'report').during).toBe('renewal')
    expect(armed(effects, 'renew')).toEqual([18.75, 37.5])
    expect(types(m.timer('renew'))).toEqual(['write'])
  })

  it('doubles the pause after each failure, up to the retry interval', () => {
    const m = leading()
    const pauseMs = () => (m.timer('renew'), armed(m.rejected(), 'renew')[1])
    expect(Array.from({ length: 5 }, pauseMs)).toEqual([37.5, 75, 150, 300, 300])
  })

  it.each([
    [
      'reports the error',
      'timeout',
      [{ type: 'report', during: 'renewal', error: 'timeout' }, { type: 'arm' }],
    ],
    ['has nothing to report without an error', undefined, [{ type: 'arm' }]],
  ])('reads at once after a lost reply, but after a second one it pauses and %s', (_, error, effects) => {
    const m = leading()
    m.timer('renew')
    expect(types(m.written('unknown', error))).toEqual(['read'])
    m.sees({ ...own, transitions: 1 }, 1)
    expect(m.written('unknown', error)).toMatchObject(effects)
  })

  it('reads before each write while reads fail', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    m.written('unknown')
    expect(types(m.readFails())).toEqual(['report', 'arm'])
    expect(types(m.timer('renew'))).toEqual(['read'])
  })

  it('writes new metadata at once, and reports which metadata each renewal published', () => {
    const m = leading()
    const [first, second] = [{ v: '1' }, { v: '2' }]
    m.at(10)
    const sent = the(m.input({ type: 'proclaim', metadata: first }), 'write')
    expect(sent.next).toMatchObject({ metadata: first, transitions: 1 })
    expect(m.input({ type: 'proclaim', metadata: second })).toEqual([])
    const effects = m.applied(2, 10)
    expect(the(effects, 'renewed').metadata).toBe(first)
    expect(armed(effects, 'deadline')).toEqual([VALIDITY_MS, VALIDITY_MS])
    expect(the(effects, 'write').next.metadata).toBe(second)
    expect(the(m.applied(3, 10), 'renewed').metadata).toBe(second)
  })

  it('writes new metadata as soon as a running read is answered', () => {
    const m = leading()
    m.input({ type: 'hint' })
    m.input({ type: 'proclaim', metadata: { v: '1' } })
    expect(the(m.sees({ ...own, transitions: 1 }, 1), 'write').next.metadata).toEqual({ v: '1' })
  })
})

describe('leaving', () => {
  const released = { ...free, transitions: 1, metadata: {} }

  it('releases the version that it holds, without a read', () => {
    const m = leading()
    const left = leftBehind(m.state())
    expect(left).toMatchObject({ version: 1 })
    expect(typeof left === 'string' ? left : freeing(m.state(), left, undefined)).toEqual({
      ...released,
      leaseMs: 1_000,
    })
  })

  it('writes the successor of a handover into the record', () => {
    const found = { record: { ...own, transitions: 1 }, version: 1 }
    expect(freeing(leading().state(), found, 'c')).toEqual({ ...released, preferred: 'c' })
  })

  it('never writes over another holder', () => {
    expect(freeing(leading().state(), { record: foreign, version: 9 }, undefined)).toBe(null)
  })

  it('sends no request if the store cannot contain any of its writes', () => {
    const waiting = machine()
    waiting.input({ type: 'start' })
    waiting.sees(foreign, 5)
    expect(leftBehind(waiting.state())).toBe('nothing')
    const beaten = machine()
    beaten.input({ type: 'start' })
    beaten.sees(null, 0)
    beaten.written('conflict')
    expect(leftBehind(beaten.state())).toBe('nothing')
  })

  it('reads first while the result of a renewal is unknown', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    m.written('unknown')
    expect(leftBehind(m.state())).toBe('look')
  })

  it('reads after a win whose reply was lost, even if a later write had a conflict', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.written('unknown')
    expect(leftBehind(m.state())).toBe('look')
    m.sees(null, 0)
    m.written('conflict')
    expect(leftBehind(m.state())).toBe('look')
    const found = { record: { ...own, transitions: 1 }, version: 1 }
    expect(freeing(m.state(), found, undefined)).toEqual(released)
  })

  it('has nothing to clean up after an unanswered write if a rival has taken the record since', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.written('unknown')
    m.sees(foreign, 5)
    expect(leftBehind(m.state())).toBe('nothing')
  })

  it('blocks an unanswered write by replacing the version that it expects with a released record', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.written('unknown')
    expect(freeing(m.state(), { record: null, version: 0 }, undefined)).toMatchObject({ holder: '' })
    expect(freeing(m.state(), { record: free, version: 3 }, undefined)).toBe(null)
  })

  it('releases a record that it took too late to lead', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.at(VALIDITY_MS)
    m.applied(1, 0)
    expect(leftBehind(m.state())).toBe('look')
  })
})
