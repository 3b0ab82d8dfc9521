import { expect, test } from 'vitest'
import type { RequestMessage } from '../../cluster/logless/core.ts'
import { engineWire } from '../../cluster/logless/logless-wire.ts'
import { maxClientBytes } from '../../cluster/tcp/frame.ts'
import type { PaxosRequest } from '../../protocols/paxos/types.ts'
import { paxosMessages } from '../paxos/messages.ts'
import { RequestBatcher } from './request-batcher.ts'

type Ask = Extract<RequestMessage<PaxosRequest>, { type: 'ask' }>

function posted(write: (batcher: RequestBatcher<PaxosRequest>) => void): Ask[] {
  const messages: Ask[] = []
  const post = (message: RequestMessage<PaxosRequest>): void => {
    if (message.type === 'ask') messages.push(message)
  }
  const batcher = new RequestBatcher('s~1', post, {
    metadataOf: (request: PaxosRequest) => (request.type === 'propose' ? request.owner.metadata : undefined),
  })
  write(batcher)
  batcher.flush()
  return messages
}

const watch = (instance: string): PaxosRequest => ({ type: 'watch', instance })

test('a peer gets requests in their order, whether they were sent to it alone or to all peers', () => {
  const messages = posted((batcher) => {
    batcher.add(null, watch('e:1'))
    batcher.add('a', watch('e:2'))
    batcher.add('b', watch('e:3'))
    batcher.add(null, watch('e:4'))
    batcher.add('a', watch('e:5'))
  })
  const heardBy = (peer: string) =>
    messages.flatMap(({ to, requests }) =>
      to === null || to === peer ? requests.map((request) => 'instance' in request && request.instance) : [],
    )
  expect(heardBy('a')).toEqual(['e:1', 'e:2', 'e:4', 'e:5'])
  expect(heardBy('b')).toEqual(['e:1', 'e:3', 'e:4'])
})

test('alternating requests to several peers leave in one message for each peer', () => {
  const messages = posted((batcher) => {
    for (let number = 0; number < 10; number++)
      for (const peer of ['a', 'b', 'c']) batcher.add(peer, watch(`e:${number}`))
  })
  expect(messages.map(({ to, requests }) => [to, requests.length])).toEqual([
    ['a', 10],
    ['b', 10],
    ['c', 10],
  ])
})

test('a message fits the frame of a client, even with metadata that JSON escapes sixfold', () => {
  const metadata = { at: '\u0001'.repeat(4094) }
  const owner = { session: 's~1', id: 's', leaseMs: 1000, token: 1, revision: 0, metadata } as const
  const messages = posted((batcher) => {
    for (let number = 0; number < 200; number++)
      batcher.add(null, {
        type: 'propose',
        instance: `e:${number}`,
        ballot: 1,
        owner: { ...owner, exclusivity: 'time' },
        sequence: 1,
      })
  })
  expect(messages.flatMap(({ requests }) => requests)).toHaveLength(200)
  for (const message of messages)
    expect(engineWire(paxosMessages).fromHolders.encode(message).length).toBeLessThanOrEqual(maxClientBytes)
})
