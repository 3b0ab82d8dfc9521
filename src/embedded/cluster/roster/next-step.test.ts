import { expect, it } from 'vitest'
import { nextStep, type Health, type Situation } from './next-step.ts'

/** The voters are a, b and c, and a leads. `roster` lists the members oldest first, with stopping ones in capitals. */
function situation(roster: string, health: Record<string, Health> = {}, expected = 3): Situation {
  const replicas = roster.split('').map((letter) => {
    const id = letter.toLowerCase()
    return {
      id,
      storageId: id,
      address: id,
      hasDisk: false,
      expect: expected,
      leaseMs: 0,
      isStopping: id !== letter,
    }
  })
  const healthOf = (peer: string): Health => health[peer] ?? 'current'
  return { self: 'a', voters: ['a', 'b', 'c'], replicas, handover: undefined, copiedBy: [], healthOf }
}

it.each<[string, Situation, string]>([
  ['the newest learner replaces a voter that stops', situation('abCde'), 'abe'],
  ['one change replaces all voters that stop', situation('aBCde'), 'ade'],
  ['a learner that lacks the log gets no vote', situation('abCde', { e: 'behind' }), 'abd'],
  ['announced stops shrink the cluster', situation('aBC'), 'a'],
  ['a stop beside a dead voter leaves a majority', situation('aBc', { c: 'dead' }), 'a'],
  ['a learner replaces a dead voter', situation('abcd', { c: 'dead' }), 'abd'],
  ['a lost log loses its vote', situation('abc', { c: 'superseded' }), 'ab'],
  ['a higher expect adds voters', situation('abcde', {}, 5), 'abcde'],
  ['a leader that stops with all voters first promotes its successors', situation('ABCde'), 'ade'],
])('%s', (_, given, voters) => {
  expect(nextStep(given)).toEqual({ type: 'prepare', voters: voters.split('') })
})

it.each<[string, Situation]>([
  ['newer replicas join', situation('abcde')],
  ['a voter is silent, and no learner can replace it', situation('abc', { c: 'dead' })],
  ['a voter has only missed some heartbeats', situation('abcd', { c: 'quiet' })],
  ['all replicas stop', situation('ABC')],
])('the voters stay while %s', (_, given) => {
  expect(nextStep(given)).toEqual({ type: 'stay' })
})

it('a leader that stops hands over to a voter that stays', () => {
  expect(nextStep(situation('AbCd'))).toEqual({ type: 'transfer', to: 'b' })
})

it('the voters change once a majority of them has copied its memos to the next ones', () => {
  const given = { ...situation('abCd'), handover: { id: '1.9', voters: ['a', 'b', 'd'] } }
  const steps = [['a'], ['a', 'c']].map((copiedBy) => nextStep({ ...given, copiedBy }).type)
  expect(steps).toEqual(['prepare', 'change-voters'])
})
