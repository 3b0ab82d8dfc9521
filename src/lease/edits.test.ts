/** In some stores the version also changes when another program edits the object, for example its labels. */
import { describe, expect, it } from 'vitest'
import type { LeaseRecord } from './record.ts'
import { foreign, free, machine, own, types } from '../../test/support/lease-machine.ts'

type Reading = readonly [atMs: number, record: LeaseRecord, version: number]

/** Lets a waiting candidate see these records, and lists its reports and failures. */
function complaints(...readings: Reading[]): string[] {
  const m = machine({ preferenceMs: 60_000 })
  m.input({ type: 'start' })
  return readings.flatMap(([atMs, record, version]) => {
    m.at(atMs)
    m.hint()
    return types(m.sees(record, version))
      .filter((type) => type === 'report' || type === 'failed')
      .map((type) => `${type} at ${atMs}`)
  })
}

/** A new version every 500 ms, for three leases. */
const versions = (record: (version: number) => LeaseRecord): Reading[] =>
  Array.from({ length: 7 }, (_, version) => [10_000 + 500 * version, record(version), version])

describe('edits that keep a candidate from taking over', () => {
  it('are reported once the record has changed twice after a whole lease without a renewal', () => {
    expect(complaints(...versions(() => ({ ...foreign, renewTime: 'noon' })))).toEqual(['report at 12000'])
  })

  it('are not reported again when the same version is read again', () => {
    const record = { ...foreign, renewTime: 'noon' }
    const readings = versions(() => record).slice(0, 5)
    expect(complaints(...readings, [12_100, record, 4])).toEqual(['report at 12000'])
  })

  it.each<[string, (version: number) => LeaseRecord]>([
    ['renewals', (version) => ({ ...foreign, renewTime: String(version) })],
    ['the renewals of a store without renewal times', () => foreign],
    ['edits of a released record', () => ({ ...free, preferred: 'c', renewTime: 'noon' })],
  ])('are not confused with %s', (_, record) => {
    expect(complaints(...versions(record))).toEqual([])
  })
})

describe("a record that names the candidate's own id with another incarnation", () => {
  const predecessor = { ...own, incarnation: 'a0' }

  it('is no proof of a duplicate id if it is only edited', () => {
    const edits = versions(() => ({ ...predecessor, renewTime: 'noon' })).slice(0, 3)
    expect(complaints(...edits)).toEqual([])
  })

  it('is no proof of a duplicate id if it is only read again', () => {
    expect(complaints([0, predecessor, 5], [100, predecessor, 5], [200, predecessor, 5])).toEqual([])
  })
})

it.each([
  ['another candidate', foreign],
  ['its own id', { ...own, incarnation: 'a0' }],
])('a candidate that found no record waits if %s has created it first', (_, record) => {
  const m = machine()
  m.input({ type: 'start' })
  m.sees(null, 0)
  m.written('conflict')
  expect(types(m.sees({ ...record, renewTime: 'noon' }, 1))).toEqual(['waiting', 'arm'])
})
