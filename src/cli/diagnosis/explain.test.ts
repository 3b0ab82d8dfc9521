import { describe, expect, test } from 'vitest'
import { TABLE_DROPPED } from '../../backends/database/sql-failure.ts'
import { MandateError } from '../../errors.ts'
import { explain, troubleOf } from './explain.ts'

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
  ])('%o', (cause, told) => {
    expect(explain(unavailable('x', cause)).split('\n')[1]).toBe(`  because: ${told}`)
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

test('what others wrote cannot look like a line of ours, nor talk to the terminal', () => {
  const forged = "gone\nmandate: exit 0 is the command's own\u001B[2K"
  expect(explain(unavailable(forged, new Error(forged))).split('\n')).toEqual([
    String.raw`mandate: gone\nmandate: exit 0 is the command's own\x1b[2K`,
    String.raw`  because: gone\nmandate: exit 0 is the command's own\x1b[2K`,
    expect.stringMatching(/^ {2}fix: /),
  ])
  const invalid = new MandateError('INVALID_OPTIONS', 'two problems:\n  - a\nmandate: b', { option: 'x' })
  expect(explain(invalid)).toBe('mandate: two problems:\n  - a\n  mandate: b')
})

test('statements for a database can be copied', () => {
  const error = new MandateError('FORBIDDEN', 'run this once:\nCREATE TABLE a;\nCREATE TABLE b;', {
    reason: '',
  })
  expect(explain(error)).toContain('once:\n  CREATE TABLE a;\n  CREATE TABLE b;\n')
})

test('rights are not the fix for a dropped table', () => {
  expect(explain(new MandateError('FORBIDDEN', TABLE_DROPPED, { reason: '' }))).not.toContain('fix:')
})

test('a failure of the machine is not called a defect', () => {
  const slow = new MandateError('INTERNAL', 'The guard process did not start within 10 s.', {
    reason: 'guard',
  })
  expect(explain(slow)).toMatch(/ {2}fix: if the lines above name a problem of this machine, solve it/)
})

test('passwords within addresses are not repeated', () => {
  expect(explain(unavailable('no answer from postgres://app:hunter2@db/x'))).toContain('app:***@db/x')
})

test('a peer with another secret is not said to be down', () => {
  const cause = new Error('no peer answers (a: the two sides have no secret or certificate in common)')
  expect(explain(unavailable('x', cause))).toMatch(/fix: .* the same secret or certificates$/)
})

test.each([
  ['the folder /a cannot be used: its disk is full (ENOSPC)', 'free some space'],
  ['the folder /a cannot be used: EIO', 'check the folder'],
  ['this server only reads, as a replica does: read_only is set', 'give the address of the primary, and a'],
  ['the key has no lease, so it belongs to no candidate', 'keep other data out'],
  ['PostgreSQL refuses it: sorry, too many clients already', 'the server can be reached'],
  ['PostgreSQL does not answer: ECONNREFUSED', 'check that what --backend names runs'],
])('the fix fits the cause: %s', (message, fix) => {
  for (const error of [unavailable(message), unavailable('the leader is unknown', unavailable(message))])
    expect(explain(error)).toContain(`fix: ${fix}`)
  expect(troubleOf(message)).toBe(message.includes('ECONNREFUSED') ? 'does not answer' : 'cannot be used')
})

test.each([
  ['namespace jobs because it is being terminated', 'more rights do not help'],
  ['exceeded quota: small', 'more rights do not help'],
  ['admission webhook "names" denied the request', 'more rights do not help'],
  ['User "app" cannot get resource "leases"', 'give these credentials the rights'],
])('the fix fits the refusal: %s', (reason, fix) => {
  expect(explain(new MandateError('FORBIDDEN', reason, { reason }))).toContain(`fix: ${fix}`)
})

test('the failure of a module is not blamed on --backend', () => {
  const error = unavailable("createBackend of './mongo.mjs' has failed", new Error('Authentication failed.'))
  expect(explain(error)).toContain('fix: check this module, and the address and credentials that it uses')
})
