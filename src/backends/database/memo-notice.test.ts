import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { noticeOf, textIn } from './memo-notice.ts'

const history = randomBytes(1000).toString('hex')
const base = { fleet: 'first', from: `{"tick":1,"history":"${history}"}` }
const to = `{"tick":2,"error":"no invoice for Zoë","history":"${history}"}`
const notice = noticeOf(base, to)

test.each([base.from, '', null])('a notice gives the new text to whoever has the old one (%#)', (from) => {
  expect(textIn(noticeOf({ ...base, from }, '{"name":"Zoë"}'), { ...base, from })).toBe('{"name":"Zoë"}')
})

test('a notice is a short word, which holds only the difference', () => {
  expect(notice).toMatch(/^[\w-]{1,200}$/)
  expect(textIn(notice, base)).toBe(to)
})

test.each([
  ['a notice before it was lost', notice, { ...base, from: base.from.replace('1', '0') }],
  ['it comes from a copy of the store', notice, { ...base, fleet: 'other' }],
  ['it is cut short', notice.slice(0, -2), base],
  ['a character is damaged', notice.slice(0, 50) + (notice[50] === 'A' ? 'B' : 'A') + notice.slice(51), base],
  ['the change was too large for it', noticeOf(base, randomBytes(2000).toString('hex')), base],
])('a notice gives no text if %s', (_, received, known) => {
  expect(textIn(received, known)).toBeUndefined()
})
