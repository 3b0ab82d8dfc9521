import { expect, test } from 'vitest'

import {
  Acceptors,
  acceptorNames,
  heartbeatMs,
  leaseMs,
} from '../../../../../test/support/paxos/acceptors.ts'
import { beat, campaign, createProposer, leave, received, wake, type ProposerEffect } from './proposer.ts'

const instance = 'e:x'
const stepMs = 10

/** p owns the instance at all three acceptors. */
function holder() {
  const stage = new Acceptors()
  const proposer = createProposer<number>({
    session: 'p',
    id: 'p',
    leaseMs,
    heartbeatMs,
    stepMs,
    unansweredMax: 100,
    quietMs: 2 * leaseMs,
    configuration: { voters: acceptorNames },
  })
  const moment = () => ({ now: stage.now, lapsed: false })
  const carry = (effects: readonly ProposerEffect[]): ProposerEffect[] =>
    effects.flatMap((effect) => {
      if (effect.type !== 'send') return [effect]
      const replies = acceptorNames
        .filter((name) => effect.to === null || effect.to === name)
        .flatMap((name) => {
          const reply = stage.ask(name, 'p', effect.request)
          return reply === undefined ? [] : carry(received(proposer, name, reply, moment()))
        })
      return [effect, ...replies]
    })
  const beats = () => carry(beat(proposer, { instant: stage.now, ...moment() }))
  const stands = () =>
    carry(campaign(proposer, { instance, exclusivity: 'token', priority: 0, metadata: {} }, stage.now))
  beats()
  stands()
  return {
    beats,
    stands,
    leaves: () => carry(leave(proposer, instance)),
    wakes: () => carry(wake(proposer, instance, moment())),
  }
}

const types = (effects: readonly ProposerEffect[]) => effects.map(({ type }) => type)

test('a leader that leaves and campaigns again at once begins three steps late', () => {
  const p = holder()
  expect(types(p.leaves())).toContain('left')
  expect(p.stands()).toEqual([{ type: 'arm', instance, minMs: 3 * stepMs, maxMs: 4 * stepMs }])
  expect(types(p.wakes())).toContain('won')
})

test('two heartbeats after it left, it campaigns without a delay', () => {
  const p = holder()
  p.leaves()
  p.beats()
  p.beats()
  expect(types(p.stands())).toContain('won')
})

test('a candidate that left without having led campaigns without a delay', () => {
  const p = holder()
  p.leaves()
  p.stands()
  p.beats()
  p.beats()
  p.leaves()
  expect(types(p.stands())).toContain('won')
})
