import { describe, expect, it } from 'vitest'
import { createRegistry, snapshotOf } from '../../protocols/registry/registry.ts'
import { SnapshotReceiver, SnapshotSender, type SnapshotPart } from './snapshot-transfer.ts'

/** A leader whose registry is at entry 7. `sent` collects the parts that it sent. */
function leader() {
  const sent: SnapshotPart[] = []
  const sender = new SnapshotSender((_, part) => void sent.push(part))
  const state = snapshotOf(createRegistry({ tokenBase: 0n }))
  const offer = (now: number, covered: number): void =>
    sender.to('c', now, covered, () => ({ base: { index: 7 + sent.length, term: 1 }, state }))
  return { offer, sender, sent }
}

function offer(): SnapshotPart {
  const { offer: begin, sent } = leader()
  begin(0, 5)
  const [part] = sent
  if (part === undefined || part.parts !== 1) throw new Error('the registry is larger than one part')
  return part
}

describe('a leader', () => {
  const arrived = { kind: 'snapshot-part-received', index: 7, part: 0 } as const

  it('sends a part again that was not confirmed for a second', () => {
    const { offer: send, sent } = leader()
    for (const now of [0, 500, 1_000]) send(now, 5)
    expect(sent.map(({ index, part }) => ({ index, part }))).toEqual([
      { index: 7, part: 0 },
      { index: 7, part: 0 },
    ])
  })

  it('does not send a snapshot again that has arrived, while the peer installs it', () => {
    const { offer: send, sender, sent } = leader()
    send(0, 5)
    expect(sender.received('c', arrived, 100)).toEqual({ index: 7, term: 1 })
    for (const now of [200, 5_000, 30_000]) send(now, 5)
    expect(sent).toHaveLength(1)
    send(30_100, 5)
    expect(sent).toHaveLength(2)
  })

  it('sends another snapshot once its log begins after the first one', () => {
    const { offer: send, sender, sent } = leader()
    send(0, 5)
    sender.received('c', arrived, 100)
    send(200, 8)
    expect(sent.map(({ index }) => index)).toEqual([7, 8])
  })
})

describe('a peer that has all parts of a snapshot', () => {
  it.each([
    ['the leader, which missed the confirmation', 'a'],
    ['the next leader, whose registry is the same', 'b'],
  ])('confirms them again to %s', (_who, from) => {
    const receiver = new SnapshotReceiver()
    const part = offer()
    expect(receiver.receive('a', part)).toBe(true)
    expect(receiver.receive(from, part)).toBe(true)
    expect(receiver.has({ index: 7, term: 1 })).toBe(true)
  })
})
