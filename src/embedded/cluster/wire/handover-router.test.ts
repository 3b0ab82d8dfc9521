import { describe, expect, it } from 'vitest'
import type { Codec } from './codec.ts'
import { object } from './shapes.ts'
import { engineWire } from '../logless/logless-wire.ts'
import { HandoverRouter, type HandoverMessage, type HandoverFromPeer } from './handover-router.ts'
import { raftWire } from './wire.ts'

const request = { election: 'billing', token: 2n ** 64n, to: null } as const

interface Sent {
  readonly link: string
  readonly message: HandoverFromPeer
}

/** The routers of three connected peers. The session that leads is attached to the peer `leaderAt`. */
function routers(leaderAt: string) {
  const sent: Sent[] = []
  const peers = ['a', 'b', 'c']
  const disconnected = new Set<string>()
  const all = new Map<string, HandoverRouter>()
  const link = (name: string) => ({
    send: (message: HandoverFromPeer) => void sent.push({ link: name, message }),
  })
  const links = { leader: link('leader'), operator: link('operator'), second: link('second') }
  for (const self of peers) {
    const transport = {
      send: (to: string, message: HandoverMessage) => {
        if (!disconnected.has(to)) all.get(to)?.fromPeer(self, message)
      },
    }
    const attached = self === leaderAt ? [links.leader] : []
    all.set(
      self,
      new HandoverRouter(
        self,
        () => peers,
        { transport, processNumber: 1 },
        () => attached,
      ),
    )
  }
  const at = (name: string): HandoverRouter => all.get(name) as HandoverRouter
  return { sent, disconnected, links, at }
}

describe('the handover router', () => {
  it.each(['a', 'b', 'c'])('carries a request to a leader at %s, and the answer to the operator', (where) => {
    const { sent, links, at } = routers(where)
    at('a').fromLink(links.operator, { type: 'operator-asks', id: 7, request })
    expect(sent).toHaveLength(1)
    const [first] = sent
    if (first?.message.type !== 'holder-asked') throw new Error('the leader was not asked')
    expect(first).toMatchObject({ link: 'leader', message: { by: 'a', request } })
    const { by, id } = first.message
    at(where).fromLink(links.leader, { type: 'holder-answers', by, id, answer: 'told' })
    expect(sent.slice(1)).toEqual([
      { link: 'operator', message: { type: 'operator-told', id: 7, answer: 'told' } },
    ])
  })

  it('answers each request once, and only over links that are open', () => {
    const { sent, links, at } = routers('a')
    for (const link of [links.operator, links.second])
      at('a').fromLink(link, { type: 'operator-asks', id: 1, request })
    const ids = sent.map(({ message }) => message.id)
    at('a').detached(links.operator)
    for (const id of [...ids, ...ids])
      at('a').fromLink(links.leader, { type: 'holder-answers', by: 'a', id, answer: 'told' })
    expect(sent.slice(2).map(({ link }) => link)).toEqual(['second'])
  })

  it('ignores an answer to a request of an earlier process of its peer', () => {
    const { sent, links, at } = routers('b')
    at('a').fromLink(links.operator, { type: 'operator-asks', id: 1, request })
    at('a').fromPeer('b', { kind: 'holder-answers', id: 0, answer: 'told' })
    expect(sent.filter(({ link }) => link === 'operator')).toEqual([])
  })

  it('ignores an answer for a peer that is not in the cluster', () => {
    const { at, links, sent } = routers('a')
    at('a').fromLink(links.leader, { type: 'holder-answers', by: 'x', id: 1, answer: 'told' })
    expect(sent).toEqual([])
  })

  it('forgets the oldest unanswered requests above its limit', () => {
    const { sent, links, at, disconnected } = routers('b')
    disconnected.add('a')
    for (let id = 0; id < 2000; id += 1)
      at('a').fromLink(links.operator, { type: 'operator-asks', id, request })
    const asked = sent.flatMap(({ message }) => (message.type === 'holder-asked' ? [message.id] : []))
    sent.length = 0
    for (const id of asked) at('a').fromPeer('b', { kind: 'holder-answers', id, answer: 'told' })
    expect(sent.length).toBe(1024)
    expect(sent[0]?.message).toMatchObject({ id: 2000 - 1024 })
  })
})

/** An engine without messages of its own. */
const bareWire = engineWire({
  engine: 'paxos',
  request: object<object>({}),
  reply: object<object>({}),
  record: object<object>({}),
  compacted: (records) => records,
  isKeepalive: () => false,
  isObserving: () => false,
})

type Wires = Readonly<Record<'fromHolders' | 'toHolders' | 'peers', Codec<object>>>
const wires: readonly (readonly [engine: string, wires: Wires])[] = [
  ['raft', raftWire],
  ['an engine without a log', bareWire],
]

describe.each(wires)('on the wire of %s', (_, { fromHolders, toHolders, peers }) => {
  it('messages arrive as they were sent, with tokens above 2^53', () => {
    const answer = 'no-such-candidate'
    for (const to of [null, 'b']) {
      const asks = { id: 1, request: { ...request, to } }
      expectBack(fromHolders, { type: 'operator-asks', ...asks })
      expectBack(peers, { kind: 'operator-asks', ...asks })
      expectBack(toHolders, { type: 'holder-asked', by: 'a', ...asks })
    }
    expectBack(fromHolders, { type: 'holder-answers', by: 'a', id: 1, answer })
    expectBack(peers, { kind: 'holder-answers', id: 1, answer })
    expectBack(toHolders, { type: 'operator-told', id: 1, answer: 'told' })
  })

  it.each([
    ['no token', { election: 'e', to: null }],
    ['a token that is a number', { election: 'e', token: 1, to: null }],
    ['no election', { election: '', token: '1', to: null }],
    ['a target that is too long', { election: 'e', token: '1', to: 'x'.repeat(129) }],
  ])('a request with %s is refused', (__, wrong) => {
    const bytes = new TextEncoder().encode(JSON.stringify({ type: 'operator-asks', id: 1, request: wrong }))
    expect(() => fromHolders.decode(bytes)).toThrow(/request/)
  })
})

function expectBack({ encode, decode }: Codec<object>, message: object): void {
  expect(decode(encode(message))).toEqual(message)
}
