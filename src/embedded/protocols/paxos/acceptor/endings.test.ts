import { expect, test } from 'vitest'
import {
  instance,
  leaseMs,
  overLeaseMs,
  prepareOf,
  Acceptors,
} from '../../../../../test/support/paxos/acceptors.ts'
import type { Ending, PaxosRequest } from '../types.ts'

const release: PaxosRequest = { type: 'release', instance, ballot: 9, to: null, stays: false }

function owned(exclusivity: 'time' | 'token' = 'time'): Acceptors {
  const stage = new Acceptors()
  stage.prepare('a', 'p', 1)
  stage.propose('a', 'p', 1, { exclusivity })
  return stage
}

const reported: readonly (readonly [why: Ending | null, how: string, stage: () => Acceptors])[] = [
  ['released', 'its owner released it', () => asked(owned(), { ...release, why: 'released' })],
  ['transferred', 'its owner handed over', () => asked(owned(), { ...release, why: 'transferred' })],
  ['expired', 'its owner gave up after its deadline', () => asked(owned(), { ...release, why: 'expired' })],
  ['closed', "its owner's session ended", () => asked(owned(), { type: 'close' })],
  [null, 'a failed attempt was released', () => asked(owned(), { ...release, stays: true })],
  [null, 'another session sent the release', () => asked(owned(), { ...release, why: 'released' }, 'q')],
]

function asked(stage: Acceptors, request: PaxosRequest, session = 'p'): Acceptors {
  stage.ask('a', session, request)
  return stage
}

for (const [why, how, stage] of reported)
  test(`an acceptor records the reason '${why}' if ${how}`, () => {
    expect(stage().acceptor('a').entries.get(instance)?.lastEnding).toBe(why)
  })

test("an acceptor records 'expired' for a silent owner, and 'suspected' after evidence of death", () => {
  const silent = owned()
  silent.now = overLeaseMs
  silent.wake('a')
  expect(silent.acceptor('a').entries.get(instance)?.lastEnding).toBe('expired')
  const dead = owned('token')
  dead.step('a', { type: 'evidence', peer: 'p', incarnation: 1 })
  expect(dead.acceptor('a').entries.get(instance)?.lastEnding).toBe('suspected')
  expect(overLeaseMs).toBeGreaterThan(leaseMs)
})

test('a handover goes to the newest session of an id, because the earlier process has crashed', () => {
  const stage = owned()
  for (const session of ['crashed', 'restarted'])
    stage.ask('a', session, { ...prepareOf(session, 2), id: 'b' } as PaxosRequest)
  asked(stage, { ...release, to: 'b', why: 'transferred' })
  expect(stage.acceptor('a').entries.get(instance)?.reservedFor).toBe('restarted')
})
