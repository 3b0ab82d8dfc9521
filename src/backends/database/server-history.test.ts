import { expect, it } from 'vitest'
import { ServerHistory } from './server-history.ts'

it.each([
  ['both sessions were closed', { a: false, b: false }, -Infinity],
  ['one is still open', { a: false }, 9],
  ['one was lost, and the other closed', { a: true, b: false }, 9],
])('the time of a fail-over that a new session finds, if %s', (_, ended, changedAtMs) => {
  const history = new ServerHistory()
  for (const session of ['a', 'b']) history.opened(session, 'old', 0)
  for (const [session, isLost] of Object.entries(ended)) history.closed(session, isLost)
  history.opened('c', 'new', 9)
  expect(history.changedAtMs).toBe(changedAtMs)
})

it('dates a fail-over by the first read that found the server quiet', () => {
  const history = new ServerHistory()
  history.opened('a', 'old', 0)
  for (const atMs of [3, 5]) history.wasQuiet(atMs)
  history.opened('b', 'new', 9)
  expect(history.changedAtMs).toBe(3)
})
