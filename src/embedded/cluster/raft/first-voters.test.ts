import { expect, it } from 'vitest'
import type { Command } from '../../protocols/registry/types.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import { firstVoters } from './first-voters.ts'

/** The cluster began with a, b and c, and `self` is a. */
function first(listed: readonly string[], records: readonly LogRecord[] = [], change?: Command) {
  const peers = Object.fromEntries(listed.map((id) => [id, `${id}:1`]))
  const abc = ['a', 'b', 'c']
  const firstAmong = (ids: readonly string[]) => (abc.every((id) => ids.includes(id)) ? abc : undefined)
  const entries = change === undefined ? [] : [{ index: 1, term: 1, data: change }]
  const options = { self: 'a', peers, listed: peers, firstAmong } as unknown as PeerOptions
  return firstVoters(options, false, { snapshot: undefined, entries }, records)
}

const seen = (peer: string): LogRecord => ({
  type: 'peer',
  peer,
  storageId: peer,
  incarnation: 1,
  run: peer,
})

it('are those of the list, if it has all with which the cluster began', () => {
  expect(first(['c', 'b', 'a'])).toEqual(['a', 'b', 'c'])
  expect(first(['a', 'b', 'c', 'd'])).toEqual(['a', 'b', 'c'])
})

it('are among this peer and those that it has seen, if its list lacks some', () => {
  expect(first(['a', 'b', 'd'], [seen('c'), seen('b')])).toEqual(['a', 'b', 'c'])
})

it('are those before the first change in the log', () => {
  const joint = { type: 'members', voters: ['a', 'd'], outgoing: ['a', 'b', 'c'] } as const
  expect(first(['a', 'd'], [], joint)).toEqual(['a', 'b', 'c'])
  expect(first(['a', 'd'], [], { type: 'members', voters: ['a', 'b', 'c'], learners: ['d'] })).toEqual([
    'a',
    'b',
    'c',
  ])
})

it('must be known before this peer votes', () => {
  expect(() => first(['a', 'b', 'd'], [seen('b')])).toThrow(/start it with that list/)
})
