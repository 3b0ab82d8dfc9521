import { describe, expect, it } from 'vitest'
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
} from '../../test/support/lease-machine.ts'

const seen = (record: typeof foreign | null, version: number) => ({ record, version, token: BigInt(version) })

describe('a candidate with a watch that includes the new record', () => {
  it('takes a released record without a read, by the reported version', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    const effects = m.hint(seen(free, 6))
    expect(types(effects)).toEqual(['write'])
    expect(the(effects, 'write').expect).toBe(6)
  })

  it('waits again after a renewal, counted from its report', () => {
    const m = machine({ pollMs: 100_000 })
    m.input({ type: 'start' })
    m.sees(foreign, 5)
    m.at(1_000)
    expect(types(m.hint(seen(foreign, 6)))).toEqual(['arm'])
    m.at(1_000 + SILENCE_MS - 1)
    expect(types(m.timer('look'))).toEqual(['read'])
  })

  it('reads again if the answer may be older than a change that was reported during the read', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.hint(seen(free, 6))
    expect(types(m.sees(foreign, 5))).toEqual(['read'])
    expect(the(m.sees(free, 6), 'write').expect).toBe(6)
  })

  it('does not read again if the answer includes the reported change', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.hint(seen(foreign, 5))
    expect(types(m.sees(foreign, 5))).toEqual(['waiting', 'arm'])
  })

  it('reads again after a hint without a record, but takes a free record first', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.hint()
    expect(types(m.sees(foreign, 5))).toEqual(['read'])
    m.hint()
    expect(types(m.sees(free, 6))).toEqual(['write'])
  })

  it('reads at once if another holder was reported while its own write was in flight', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.hint(seen(foreign, 2))
    expect(types(m.applied(1))).toEqual(['won', 'arm', 'arm', 'read'])
    expect(the(m.sees(foreign, 2), 'lost').reason).toBe('revoked')
  })

  it('wins without another read if a hint without a record arrives during its write', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.hint()
    expect(types(m.applied(1))).toEqual(['won', 'arm', 'arm'])
  })

  it('recognises the report of its own win', () => {
    const m = machine()
    m.input({ type: 'start' })
    m.sees(null, 0)
    m.hint(seen({ ...own, transitions: 1 }, 1))
    expect(types(m.applied(1))).toEqual(['won', 'arm', 'arm'])
  })
})

describe('a holder with a watch that includes the new record', () => {
  it('ends at once when the record has another holder, even during a renewal', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    expect(the(m.hint(seen(foreign, 9)), 'lost').reason).toBe('revoked')
    expect(m.applied(10)).toEqual([])
  })

  it('ignores the report of its own renewal', () => {
    const m = leading()
    m.at(300)
    m.timer('renew')
    expect(m.hint(seen({ ...own, transitions: 1 }, 2))).toEqual([])
    expect(types(m.applied(2))).toContain('renewed')
  })

  it('writes again immediately, on the reported version, if its record was edited', () => {
    const m = leading()
    m.at(100)
    expect(armed(m.hint(seen({ ...own, transitions: 1 }, 7)), 'renew')).toEqual([0, 0])
    expect(the(m.timer('renew'), 'write').expect).toBe(7)
  })

  it('does not race against a tool that undoes each write', () => {
    const m = leading()
    m.at(10)
    // An eighth of the 300 ms between two attempts, counted from the last write.
    expect(armed(m.hint(seen({ ...own, transitions: 1 }, 7)), 'renew')).toEqual([27.5, 27.5])
  })
})

describe('a renew deadline below the lease', () => {
  it('limits the leadership and its reported validity', () => {
    const m = machine({ renewDeadlineMs: 700 })
    m.input({ type: 'start' })
    m.sees(null, 0)
    expect(the(m.applied(1), 'won').leaseMs).toBe(700)
    // Calculated by hand: 700 x 0.99 - 1.
    m.at(691)
    expect(types(m.timer('deadline'))).toEqual(['arm'])
    m.at(692)
    expect(the(m.timer('deadline'), 'lost').reason).toBe('expired')
  })

  it('does not shorten the lease in the record, for which others wait', () => {
    const m = machine({ renewDeadlineMs: 700 })
    m.input({ type: 'start' })
    expect(the(m.sees(null, 0), 'write').next.leaseMs).toBe(1_000)
  })
})
