import { expect, test } from 'vitest'
import { openNotice, sealNotice } from './memo-notice.ts'

const key = { scope: 'postgres:5f0c', fleet: 'first', name: '\u0001shop.job.report' }
const text = '{"tick":60000,"state":"running"}'
const notice = sealNotice(text, key)

test.each([text, ''])('a notice gives its text to whoever has the key (%j)', (sent) => {
  expect(openNotice(sealNotice(sent, key), key)).toBe(sent)
})

test('a notice is one word, which shows neither the length of its text nor that it is repeated', () => {
  expect(notice).toMatch(/^[\w-]+$/)
  expect(sealNotice('', key)).toHaveLength(notice.length)
  expect(sealNotice(text, key)).not.toBe(notice)
})

test.each([
  ['the listener cannot read the scope', notice, { ...key, scope: '' }],
  ['it comes from a copy of the store', notice, { ...key, fleet: 'other' }],
  ['it was made for another memo', notice, { ...key, name: '\u0001shop.job.billing' }],
  ['it is cut short', notice.slice(0, -2), key],
  ['a character is damaged', notice.slice(0, 50) + (notice[50] === 'A' ? 'B' : 'A') + notice.slice(51), key],
  ['it is blank', '-', key],
])('a notice gives no text if %s', (_, received, known) => {
  expect(openNotice(received, known)).toBeUndefined()
})
