import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { Authority } from '../../test/integration/authority.ts'
import { pemOf } from '../system/tls/pem.ts'
import { Fields } from './fields.ts'
import { readTls } from './tls-files.ts'

it('a renewed certificate replaces the former one, together with its key', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-tls-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const authority = new Authority(join(folder, 'ca'))
  const [files, next] = [authority.issue('app'), authority.issue('next')]
  const reported: string[] = []
  const texts = readTls(files, ({ error }) => reported.push(String(error)))
  const pair = () => [texts?.cert, texts?.key]
  const former = pair()
  copyFileSync(next.certFile, files.certFile)
  expect(pair()).toEqual(former)
  copyFileSync(next.keyFile, files.keyFile)
  const renewed = [next.certFile, next.keyFile].map((file) => readFileSync(file, 'utf8'))
  expect(pair()).toEqual(renewed)
  expect(reported).toEqual([expect.stringContaining(`${files.keyFile}: the key does not belong`)])
})

it('reads certificates that were joined without a line break, and refuses one that is cut off', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-tls-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const { caFile } = new Authority(join(folder, 'ca')).issue('app')
  const pem = readFileSync(caFile, 'utf8')
  writeFileSync(caFile, pem.trimEnd() + pem)
  expect([readTls({ caFile })?.ca, pemOf(readFileSync(caFile))]).toEqual([pem + pem, pem + pem])
  writeFileSync(caFile, pem.slice(0, 200))
  expect(() => readTls({ caFile })).toThrow('holds no CERTIFICATE')
})

it.each([
  ['iw716FWkq0Zr/3pXbT8uHc2mLd9sYe4vNa1gJo58Fs=', true],
  ['0123456789abcdef'.repeat(4), true],
  ['-----BEGIN PRIVATE KEY-----\nMIGH\n-----END PRIVATE KEY-----\n', true],
  ['kJ3x-Qm9_Zr7TpL2vW8yNcB4dFhG6sAeU1oIiK5lM0w', true],
  ['kJ3x/Qm9Zr7TpL2vW8yNcB4dFhG6sAeU', true],
  ['A1B2C3D4-E5F6-47A8-99B0-C1D2E3F4A5B6', true],
  ['/vault/secrets/mandateClusterSecret', false],
  ['secrets/of-the-billing-cluster/mandate-secret', false],
  ['/secrets/MANDATE_CLUSTER_SECRET_PROD_2026', false],
])('refuses %j as a file name without showing it: %s', (secretFile, isRefused) => {
  const problems: string[] = []
  const path = Fields.ofObject({ secretFile }, tmpdir(), problems).file('secretFile')
  expect(path === undefined).toBe(isRefused)
  expect(problems).toEqual(isRefused ? [expect.stringMatching(/^secretFile takes the path of a file/)] : [])
})

it('reports a damaged CA when its file changes', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mandate-tls-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const { caFile } = new Authority(join(folder, 'ca')).issue('app')
  const pem = readFileSync(caFile, 'utf8')
  const reported: string[] = []
  writeFileSync(caFile, pem + pem.slice(0, 200))
  const texts = readTls({ caFile }, ({ error }) => reported.push(String(error)))
  writeFileSync(caFile, pem + pem + pem.slice(0, 200))
  expect(texts?.ca).toContain(pem + pem)
  expect(reported).toEqual([expect.stringContaining('certificate 3 is damaged')])
})
