import { describe, expect, test } from 'vitest'
import { MandateError } from '../../errors.ts'
import { explain } from './explain.ts'
import { advice } from './advice.ts'

const unavailable = (message: string, cause?: unknown): MandateError =>
  new MandateError('BACKEND_UNAVAILABLE', message, {}, { cause })

describe('an error of any shape becomes a sentence', () => {
  test.each([
    [{ code: 'ENOSPC', message: 'no space left on device' }, 'no space left on device'],
    [{ status: 503, body: { retry: true } }, '{ status: 503, body: { retry: true } }'],
    [{ code: 'ENOSPC' }, 'ENOSPC'],
    [new AggregateError([new Error('no a'), new Error('no b')]), 'no a; no b'],
    [new TypeError(), 'TypeError'],
    ['text', 'text'],
    [null, 'null'],
  ])('%o', (cause, reported) => {
    expect(explain(unavailable('x', cause)).split('\n')[1]).toBe(`  because: ${reported}`)
  })
})

test('a cause at the end of the message is not repeated', () => {
  const error = unavailable('the leader is unknown: no route', new Error('no route'))
  expect(explain(error)).not.toContain('because')
  expect(explain(unavailable('x', error)).match(/no route/g)).toHaveLength(1)
})

test('ends if a cause contains itself', () => {
  const error = new Error('again')
  error.cause = error
  expect(explain(unavailable('x', error)).match(/again/g)?.length).toBeLessThan(6)
})

test('foreign text can neither forge a log line nor control the terminal', () => {
  const forged = "gone\nmandate: exit 0 is the command's own\u001B[2K"
  expect(explain(unavailable(forged, new Error(forged))).split('\n')).toEqual([
    String.raw`mandate: gone\nmandate: exit 0 is the command's own\x1b[2K`,
    String.raw`  because: gone\nmandate: exit 0 is the command's own\x1b[2K`,
    expect.stringMatching(/^ {2}fix: /),
  ])
  const invalid = new MandateError('INVALID_OPTIONS', 'two problems:\n  - a\nmandate: b', { option: 'x' })
  expect(explain(invalid)).toBe('mandate: two problems:\n  - a\n  mandate: b')
})

test('SQL statements keep their line breaks, so that they can be copied', () => {
  const error = new MandateError('FORBIDDEN', 'run this once:\nCREATE TABLE a;\nCREATE TABLE b;', {
    reason: '',
  })
  expect(explain(error)).toContain('once:\n  CREATE TABLE a;\n  CREATE TABLE b;\n')
})

test('a failure of the machine is not called a bug', () => {
  const slow = new MandateError('INTERNAL', 'The warden process did not start within 10 s.', {
    reason: 'guard',
  })
  expect(explain(slow)).toMatch(/ {2}fix: if the lines above show a problem with this machine, fix it/)
})

test('passwords in URLs are hidden', () => {
  expect(explain(unavailable('no answer from postgres://app:hunter2@db/x'))).toContain('app:***@db/x')
})

test('the fix follows the kind of the cause', () => {
  const cause = new MandateError('BACKEND_UNAVAILABLE', 'x', {}, { kind: 'read-only' })
  expect(explain(unavailable('the leader is unknown', cause))).toContain(advice['read-only'])
})

test('the fix does not depend on the wording of the message', () => {
  expect(explain(unavailable("the leader of 'ENOSPC' is unknown"))).toContain(advice.unavailable)
})
