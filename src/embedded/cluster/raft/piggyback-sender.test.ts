import { describe, expect, it } from 'vitest'
import { PiggybackSender } from './piggyback-sender.ts'
import type { PeerMessage } from '../wire/messages.ts'

const read = (id: number): PeerMessage => ({ kind: 'read-index', id })

function scene() {
  const sent: string[] = []
  const piggybackSender = new PiggybackSender((to, message, lane) =>
    sent.push(`${lane} to ${to}: ${'id' in message ? message.id : message.kind}`),
  )
  return { sent, piggybackSender }
}

describe('PiggybackSender', () => {
  it('sends waiting messages right before the next urgent message to the same peer', () => {
    const { sent, piggybackSender } = scene()
    piggybackSender.sendLazily('b', read(1), 'one')
    piggybackSender.sendLazily('b', read(2), 'two')
    piggybackSender.sendLazily('c', read(3), 'one')
    piggybackSender.send('b', read(4), 'bulk')
    expect(sent).toEqual(['bulk to b: 4'])
    piggybackSender.send('b', read(5), 'urgent')
    piggybackSender.send('b', read(6), 'urgent')
    expect(sent.slice(1)).toEqual(['urgent to b: 1', 'urgent to b: 2', 'urgent to b: 5', 'urgent to b: 6'])
  })

  it('sends only the newest message of each key, also on flush', () => {
    const { sent, piggybackSender } = scene()
    for (let id = 0; id < 5; id++) piggybackSender.sendLazily('b', read(id), 'same')
    piggybackSender.sendLazily('c', read(9), 'same')
    piggybackSender.flush()
    piggybackSender.flush()
    expect(sent).toEqual(['urgent to b: 4', 'urgent to c: 9'])
  })
})
