import { expect, it } from 'vitest'
import { endError } from './refusals.ts'

it.each([
  ['write EPIPE', true],
  ['the server closed the connection', true],
  ['no answer in time', false],
])('mentions maxClientCnxns after "%s": %s', (reason, isNamed) => {
  const { message } = endError({ why: 'unreachable', tried: [{ target: 'zk:2181', reason }] })
  expect(message.includes('maxClientCnxns')).toBe(isNamed)
})

it('reports an outage with the same message, in whatever order the servers were tried', () => {
  const tried = ['zk-a:2181', 'zk-b:2181'].map((target) => ({ target, reason: 'no answer in time' }))
  const { message } = endError({ why: 'unreachable', tried })
  expect(endError({ why: 'unreachable', tried: tried.toReversed() }).message).toBe(message)
})
