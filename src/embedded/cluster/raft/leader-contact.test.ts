import { expect, test } from 'vitest'
import { LeaderContact } from './leader-contact.ts'

test('a peer is out of contact until it follows a leader, and again while it follows none', () => {
  const contact = new LeaderContact(100)
  expect(contact.outOfContactMs(150)).toBe(50)
  contact.follows('a', 160)
  expect(contact.outOfContactMs(200)).toBe(0)
  contact.follows(null, 300)
  contact.follows(null, 350)
  expect(contact.outOfContactMs(400)).toBe(100)
})

test('a peer is out of contact while the leader receives nothing from it, even under a new leader', () => {
  const contact = new LeaderContact(0)
  contact.follows('a', 0)
  contact.heartbeat(false, 100)
  contact.heartbeat(false, 200)
  expect(contact.outOfContactMs(300)).toBe(200)
  contact.follows('b', 300)
  expect(contact.outOfContactMs(400)).toBe(300)
  contact.heartbeat(true, 500)
  expect(contact.outOfContactMs(600)).toBe(0)
})
