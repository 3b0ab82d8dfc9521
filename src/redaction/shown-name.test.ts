import { expect, test } from 'vitest'
import { seededRandom } from '../testing/seeded-random.ts'
import { hideSecretsOfName, redactName, shownName } from './shown-name.ts'

test.each([
  ['https://bob:2024,Summer@feed.example/x', 'https://bob:***@feed.example/x'],
  ['feed:imaps://ann:abcd efgh ijkl@imap.example/x', 'feed:imaps://ann:***@imap.example/x'],
  ['imaps://ann@corp.example:p@ss "word"@imap.example', 'imaps://ann@corp.example:***@imap.example'],
  ['amqp://bob:2024#Summer@broker', 'amqp://bob:***@broker'],
  ['amqp://bob:1234/Abcd@broker', 'amqp://bob:***@broker'],
  ['https:bob:secret@feed.example', 'https:bob:***@feed.example'],
  ['ftp://a:1 2@one/x to ftp://b:3 4@two/y', 'ftp://a:***@one/x to ftp://b:***@two/y'],
  [`amqp://bob:${'long '.repeat(1000)}@broker`, 'amqp://bob:***@broker'],
])('%.50s is shown as %s', (name, shown) => {
  expect([shownName(name), redactName(name), hideSecretsOfName(shown)]).toEqual([shown, shown, shown])
})

test.each([
  'user:42:ada@example.com',
  'views:2027:ada@example.com',
  'mailto:ada@example.com',
  'https://social.example/@ada',
  'https://feed.example:8443/orders',
  'imaps://ann@imap.example:993/inbox',
  'first\tline\nada@example.com',
])('%j has no password, and stays as it is', (name) => {
  expect(shownName(name)).toBe(name)
})

test('nothing that new URL() takes for a password is shown, also after a prefix', () => {
  const random = seededRandom(1)
  const pick = (choices: ArrayLike<string>): string => choices[Math.floor(random.next() * choices.length)]!
  const signs = (): string =>
    Array.from({ length: 3 }, () => pick(['', ...'a1 ,:@/\\?#"\'[%\t\nü'.split('')])).join('')
  let passwords = 0
  for (let round = 0; round < 5000; round++) {
    const start = pick(['https://', 'HTTP:', 'w\ts:\\', 'ftp:///', 'imaps://', 'x+y:/\n/'])
    const url = `${start}${signs()}:${signs()}QQ${signs()}@host${signs()}`
    if (URL.parse(url)?.password.includes('QQ') !== true) continue
    passwords++
    expect(redactName(pick(['', 'feed:', 'sync ', 'amqp://broker/']) + url), url).not.toContain('QQ')
  }
  expect(passwords).toBeGreaterThan(400)
})

test('a name that an earlier release has cut off within its password is hidden when it is read', () => {
  const stored = `imaps://${'u'.repeat(80)}:abcd efgh ijkl mnop@imap.example`.slice(0, 100)
  expect(hideSecretsOfName(stored)).toMatch(/u:\*\*\*$/)
})
