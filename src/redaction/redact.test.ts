import { inspect } from 'node:util'
import { DrizzleQueryError } from 'drizzle-orm'
import { expect, test } from 'vitest'
import { excerpt, printable } from '../input/control-characters.ts'
import { redact, redactedMessage, withError } from './redact.ts'
import { hideMetadataSecrets, hideStoredSecrets, storedError } from './stored-error.ts'

const INSERT = 'insert into "users" ("email", "note") values ($1, $2)'
const SHOWN = `Failed query: ${INSERT}\nparams: ***`
const failedInsert = (values: unknown[], reason = 'no space'): Error =>
  new DrizzleQueryError(INSERT, values, new Error(reason))

test.each([
  [['ann@example.org', 7]],
  [['ann@example.org', null]],
  [['***', 'ann@example.org']],
  [['a; caused by: b', 'ann@example.org']],
  [['Dear Ann,\n\nyour order', ['a', 'b']]],
])("Drizzle's error keeps its statement and loses the values %j, also as mere text", (values) => {
  const error = failedInsert(values)
  expect([redactedMessage(error), redact(error.message)]).toEqual([SHOWN, SHOWN])
  expect(redact(error.stack!, error)).toBe(error.stack!.replace(error.message, () => SHOWN))
})

test('a wrapper keeps what it has added behind the values', () => {
  const cause = failedInsert(['ann@example.org'])
  expect(redactedMessage(new Error(`${cause.message} (in batch 7)`, { cause }))).toBe(`${SHOWN} (in batch 7)`)
})

test.each([
  ['invalid input syntax for type uuid: "ann@example.org"', 'invalid input syntax for type uuid: "***"'],
  ["Duplicate entry 'ann@example.org' for key 'email'", "Duplicate entry '***' for key 'email'"],
])('a value is also hidden where the database quotes it: %s', (reason, shown) => {
  expect(storedError(failedInsert(['ann@example.org'], reason))).toBe(`${SHOWN}; caused by: ${shown}`)
})

test('values that an earlier release stored are hidden when they are read', () => {
  const stored = failedInsert(['a; caused by: b', 'ann@example.org']).message
  expect(hideStoredSecrets(stored)).toBe(SHOWN)
  expect(hideMetadataSecrets(printable(stored))).toBe(printable(SHOWN))
})

test('the values of a bulk insert are hidden, even if they are many megabytes long', () => {
  expect(redact(failedInsert(['x'.repeat(20_000_000)]).message)).toBe(SHOWN)
})

test('other errors may have a line that begins with params', () => {
  expect(redact('bad request\nparams: limit is missing')).toBe('bad request\nparams: limit is missing')
})

test("a second redaction keeps a command's output, even after the text was put on one line", () => {
  const once = redact('Command failed: pg_dump --password Hunter2\nno space left')
  for (const line of [printable(once), excerpt(once, 100)]) expect(redact(line)).toBe(line)
})

test('a state has the original error, but does not print it', () => {
  const error = failedInsert(['ann@example.org'])
  const state = withError({ type: 'failing' }, error)
  expect(state.error).toBe(error)
  expect(JSON.parse(JSON.stringify(state))).toEqual({ type: 'failing', message: SHOWN })
  expect(inspect(state)).not.toContain('ann@')
})
