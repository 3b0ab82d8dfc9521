import { expect, test } from 'vitest'
import { formatTableName, parseTableName, regclassOf, tableSql } from './sql-text.ts'

test.each([
  ['mandate', undefined, 'mandate'],
  ['user.mandate', 'user', '"user".mandate'],
  ['pr-123.mandate', 'pr-123', '"pr-123".mandate'],
  ['Café.mandate', 'Café', '"Café".mandate'],
  ['"v1.2 ""beta""".mandate', 'v1.2 "beta"', '"v1.2 ""beta""".mandate'],
  [`"it's $1?".mandate`, "it's $1?", `U&"it!0027s !00241!003f" UESCAPE '!'.mandate`],
])('%s is read, written back and quoted', (text, schema, sql) => {
  const table = { schema, name: 'mandate' }
  expect(parseTableName(text)).toEqual(table)
  expect(formatTableName(table)).toBe(text)
  expect(tableSql(table)).toBe(sql)
})

test('needless quotes name the same schema', () => {
  expect(parseTableName('"pr-123".mandate')).toEqual(parseTableName('pr-123.mandate'))
})

test.each([
  '',
  'Mandate',
  '.mandate',
  '"".mandate',
  ' ops.mandate',
  '${SCHEMA}.mandate',
  'shop.ops.mandate',
  `${'é'.repeat(32)}.mandate`,
  '"a\0b".mandate',
  7,
])('%j is not a name', (text) => {
  expect(parseTableName(text)).toBeUndefined()
})

test('the escapes of a schema move to the string of a regclass', () => {
  expect(regclassOf('"pr-123".t')).toBe(`'"pr-123".t'::regclass`)
  expect(regclassOf(tableSql({ schema: "it's", name: 't' }))).toBe(`U&'"it!0027s".t' UESCAPE '!'::regclass`)
})
