import { expect, it } from 'vitest'
import { oddDataDir } from './suspicious-names.ts'

it.each([
  ['~/data', ['only a shell']],
  ['$HOME/data', ['only a shell']],
  ['/var/lib/data ', ['has spaces']],
  ['"/var/lib/data"', ['has spaces, quotes']],
  ['\ufeff/data', [String.raw`"\ufeff/data"`]],
  ['~data', []],
  ['/var/lib/my data', []],
  [undefined, []],
])('the data folder %j gets the warnings %j', (dataDir, expected) => {
  const messages = oddDataDir(dataDir).flatMap((warning) => warning?.message ?? [])
  expect(messages).toEqual(expected.map((words) => expect.stringContaining(words)))
})
