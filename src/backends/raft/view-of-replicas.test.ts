import { expect, it } from 'vitest'
import { viewOfReplicas, withoutFormerVoter } from './view-of-replicas.ts'

it('names the replica that has a silent vote, and says so if that is not known', () => {
  const silent = ['a', 'b'].map((peer) => ({
    peer,
    address: `${peer}:1`,
    kind: 'unreachable' as const,
    reason: 'no answer',
  }))
  expect(viewOfReplicas({ answers: [], silent }, new Map([['a', 'd']])).silent).toEqual([
    { peer: 'd', address: 'a:1', kind: 'unreachable' as const, reason: 'no answer' },
    {
      peer: 'b',
      address: 'b:1',
      kind: 'unreachable' as const,
      reason: 'no answer; another replica may have taken over its vote',
    },
  ])
})

it('the answer of a replaced voter does not count for its successor', () => {
  const view = { answers: [{ peer: 'a', peers: [] } as never], silent: [] }
  expect(viewOfReplicas(withoutFormerVoter(view, 'a', 'e:1'), new Map([['a', 'e']]))).toMatchObject({
    answers: [],
    silent: [{ peer: 'e', address: 'e:1' }],
  })
})
