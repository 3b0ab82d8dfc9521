import { readFile } from 'node:fs/promises'
import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { mysqlSchema } from '../mysql.ts'
import { MYSQL } from '../mysql/error-codes.ts'
import { POSTGRES } from '../postgres/error-codes.ts'
import { sqlFailure } from './sql-failure.ts'

it('a missing certificate file is not blamed on the server', async () => {
  const error: unknown = await readFile('missing.pem').catch((thrown: unknown) => thrown)
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({
    kind: 'unreadable-file',
    message: expect.stringContaining('missing.pem'),
  })
})

it('does not show a private key that was given as a path', async () => {
  const error: unknown = await readFile('-----BEGIN PRIVATE KEY-----\nMIIEvQ').catch(
    (thrown: unknown) => thrown,
  )
  const shown = inspect(sqlFailure(error, MYSQL, []))
  expect(shown).toContain('not its content')
  expect(shown).not.toContain('MIIEvQ')
})

it.each([
  ["Access denied for user 'app:hunter2'@'localhost'", "'app:***'@'localhost'"],
  ["Access denied for user 'app;password=hunter2'@'localhost'", "'app;***"],
  ['Passwort-Authentifizierung für Benutzer »app:hunter2« fehlgeschlagen', '»app:***'],
  ["le rôle « app:hunter2 » n'existe pas", '« app:***'],
  ['ロール"app:hunter2"は存在しません', '"app:***'],
  ['kein Eintrag für Host »fd00::1«, Benutzer »app:hunter2«', '»fd00::1«, Benutzer »app:***'],
  ["Benutzer 'app'@'fd00::1' hat keine Zugriffsberechtigung (verwendetes Passwort: Ja)", 'Passwort: Ja)'],
  ["Accès refusé pour l'utilisateur: 'app'@'localhost' (mot de passe: OUI)", 'passe: OUI)'],
  ['Host »fe80::1%eth0«, Benutzer »app+ro:hunter2«', '%eth0«, Benutzer »app+ro:***'],
  ["Access denied for user 'app'@'::1'", "'app'@'::1'"],
])('shows no password that became a part of the user name: %s', (message, shown) => {
  const failure = sqlFailure(Object.assign(new Error(message), { code: 'ER_ACCESS_DENIED_ERROR' }), MYSQL, [])
  expect(String(failure)).toContain(shown)
  expect(inspect(failure)).not.toContain('hunter2')
})

it('names each address of a connection that failed at several', () => {
  const error = new AggregateError([new Error('refused at ::1'), new Error('refused at 127.0.0.1')])
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({
    kind: 'unreachable',
    message: expect.stringMatching(/::1.*127\.0\.0\.1/),
  })
})

it('a refusal by the server is not reported as an outage', () => {
  const error = Object.assign(new Error('The table is full'), {
    code: 'ER_RECORD_FILE_FULL',
    sqlState: 'HY000',
  })
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({ code: 'BACKEND_UNAVAILABLE', kind: 'server-error' })
})

it("an application's table of the same name is blamed on the prefix", () => {
  const error = Object.assign(new Error("Unknown column 'scope'"), { code: 'ER_BAD_FIELD_ERROR' })
  expect(String(sqlFailure(error, MYSQL, []))).toContain('another prefix at once: Unknown column')
})

it.each([
  ['ops', 'prefix'],
  ['shop', 'database'],
])('a missing database %s is blamed on the option that names it', (name, option) => {
  const error = Object.assign(new Error(`Unknown database '${name}'`), { code: 'ER_BAD_DB_ERROR' })
  expect(sqlFailure(error, MYSQL, mysqlSchema('ops.mandate'))).toMatchObject({
    code: 'INVALID_OPTIONS',
    details: { option },
  })
})

it.each([
  [
    '28000',
    'no pg_hba.conf entry for host "::1", user "app", database "shop", no encryption',
    'UNAUTHORIZED',
  ],
  [
    '28000',
    'pg_hba.conf rejects connection for host "::1", user "app", database "shop", SSL off',
    'UNAUTHORIZED',
  ],
  ['08P01', 'SSL required', 'BACKEND_UNAVAILABLE'],
])('a demand for TLS has its own kind, and keeps its code: %s %s', (sqlState, message, code) => {
  const error = Object.assign(new Error(message), { code: sqlState, severity: 'FATAL' })
  expect(sqlFailure(error, POSTGRES, [])).toMatchObject({ code, kind: 'tls-required' })
})

it('a host that is refused over TLS is not told to use TLS', () => {
  const message = 'no pg_hba.conf entry for host "::1", user "app", database "shop", SSL encryption'
  const error = Object.assign(new Error(message), { code: '28000' })
  expect(sqlFailure(error, POSTGRES, [])).toMatchObject({ kind: 'credentials' })
})

it('a table that MySQL keeps locked points to the option of mysqldump', () => {
  const error = Object.assign(new Error('Lock wait timeout exceeded'), { code: 'ER_LOCK_WAIT_TIMEOUT' })
  expect(sqlFailure(error, MYSQL, [])).toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    kind: 'locked',
    message: expect.stringContaining('--single-transaction'),
  })
})
