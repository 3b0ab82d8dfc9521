import { expect, test } from 'vitest'
import { hideStoredSecrets } from './secrets.ts'
import { errorInMetadata, storedError } from './stored-error.ts'

const query = new Error(`Failed query: insert into ${'"column", '.repeat(200)}\nparams: 1`, {
  cause: new Error('duplicate key value violates unique constraint'),
})

test('a short message is stored as it is', () => {
  expect(storedError(new Error('no route\nto host'))).toBe('no route\nto host')
  expect(storedError('plain text')).toBe('plain text')
})

test('a password is hidden wherever the cut falls', () => {
  const error = new Error('Command failed: pg_dump postgres://shop:Hunter2Secret@db/shop')
  expect(storedError(error)).toBe('Command failed: pg_dump postgres://shop:***@db/shop')
  for (let length = 1; length < 70; length++) expect(storedError(error, length)).not.toContain('Hu')
  expect(storedError(new Error('backup failed', { cause: error }))).not.toContain('Hu')
})

test('a long message leaves room for its cause, also when it is shortened again', () => {
  for (const [text, length] of [
    [storedError(query), 500],
    [storedError(storedError(query), 120), 120],
    [errorInMetadata(query, 300), 300],
  ] as const) {
    expect(text).toMatch(/^Failed query: .*…; caused by: duplicate key value violates unique constraint$/)
    expect(text).toHaveLength(length)
  }
})

test('a cause appears once, even if its wrapper repeats it or it is its own cause', () => {
  const refused = new Error('connect ECONNREFUSED')
  refused.cause = refused
  expect(storedError(new TypeError('fetch failed', { cause: refused }))).toBe(
    'fetch failed: connect ECONNREFUSED',
  )
  expect(storedError(new Error('failed', { cause: { password: 'x' } }))).toBe('failed')
})

test('metadata gets neither control characters nor half of a surrogate pair', () => {
  expect(errorInMetadata(new Error('a\n\0b'), 300)).toBe(String.raw`a\n\x00b`)
  expect(errorInMetadata(new Error('😀😀😀'), 4)).toBe('😀…')
})

test('a password that an older release stored is hidden, even if its cut removed the @', () => {
  expect(hideStoredSecrets('pg_dump postgres://shop:Hunter2@db/shop')).toBe(
    'pg_dump postgres://shop:***@db/shop',
  )
  expect(hideStoredSecrets('pg_dump postgres://shop:Hunt')).toBe('pg_dump postgres://shop:***')
  for (const text of ['cannot reach http://api:8080', 'cannot reach http://api:8080.', 'GET http://api:80…'])
    expect(hideStoredSecrets(text)).toBe(text)
})
