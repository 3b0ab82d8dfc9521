import { expect, it } from 'vitest'
import { PeerContacts } from './peer-contacts.ts'

it('a process is dead once a later start of its peer has answered', () => {
  const contacts = new PeerContacts()
  expect([contacts.up('c', 7), contacts.up('c', 8)]).toEqual([null, 7])
  expect([7, 8, 9].map((incarnation) => contacts.isDead({ peer: 'c', incarnation }))).toEqual([
    true,
    false,
    false,
  ])
})

it('a process that answers is alive, even if its new data directory has a lower incarnation', () => {
  const contacts = new PeerContacts()
  contacts.up('c', 3_600_000)
  contacts.up('c', 7)
  expect(contacts.isDead({ peer: 'c', incarnation: 7 })).toBe(false)
})
