import { expect, expectTypeOf, test } from 'vitest'
import { createElection, type AdvisoryLeadership, type Leadership } from '../index.ts'
import { playConformance } from '../../test/conformance/play.ts'
import { bullyConformance } from '../../test/support/embedded-conformance.ts'
import { bully } from './bully.ts'
import { refusalOf } from '../../test/support/refusal.ts'

playConformance(bullyConformance(), [
  'no delayReplies here: the gateway of a candidate is in its own process, so no reply is late',
  'no loseNextReply here: the gateway of a candidate is in its own process, so no reply is lost',
])

test('refuses a process that is not a peer before it connects', async () => {
  const backend = bully({ peers: { a: '127.0.0.1:1' } })
  const election = createElection({ name: 'e', backend })
  await expect(election.campaign()).rejects.toMatchObject({ code: 'UNSUPPORTED' })
  await election.close()
})

test('refuses options about a log or a leader of the cluster', () => {
  const peers = { a: '127.0.0.1:1' }
  for (const option of [{ logBytesMax: 1 }, { tuning: 'adaptive' }])
    expect(() => bully({ peers, ...option })).toThrow(/unknown option/)
})

test('quorum: false makes an advisory backend, in its type as well', async () => {
  const peers = { a: '127.0.0.1:1' }
  const backend = bully({ peers, quorum: false })
  expect(backend.capabilities).toMatchObject({ guarantee: 'advisory', exclusivity: [] })
  const election = createElection({ name: 'e', backend })
  expectTypeOf(election.campaign).returns.resolves.toEqualTypeOf<AdvisoryLeadership>()
  expectTypeOf(
    createElection({ name: 'e', backend: bully({ peers }) }).campaign,
  ).returns.resolves.toEqualTypeOf<Leadership>()
  await expect(election.campaign()).rejects.toMatchObject({ code: 'UNSUPPORTED' })
  await election.close()
})

test('refuses a quorum that is not a boolean, and tokenBase with quorum: false', () => {
  const peers = { a: '127.0.0.1:1' }
  const given = { peers, quorum: 'no' } as unknown as Parameters<typeof bully>[0]
  expect(() => bully(given)).toThrow(refusalOf('quorum'))
  const based = { peers, quorum: false, tokenBase: 7n } as unknown as Parameters<typeof bully>[0]
  expect(() => bully(based)).toThrow(/tokenBase/)
})
