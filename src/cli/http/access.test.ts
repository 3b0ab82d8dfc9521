import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { httpAccessIfAsked } from './access.ts'
import type { Source } from '../config/read-settings.ts'

it('run and peer listen only with the --http flag, because MANDATE_HTTP may be meant for serve', () => {
  const address = { host: '127.0.0.1', port: 4040 }
  const settings = (source: Source) => ({
    http: { value: address, source },
    httpTokenFile: { value: undefined, source: 'default' as const },
    httpOperatorTokenFile: { value: undefined, source: 'default' as const },
    httpInsecure: { value: false, source: 'default' as const },
  })
  const context = { env: {}, cwd: '/' }
  const [byVariable, byFlag] = [settings('variable MANDATE_HTTP'), settings('flag --http')]
  expect(httpAccessIfAsked(byVariable, { ...context, flags: {} }, () => undefined)).toBeUndefined()
  expect(
    httpAccessIfAsked(byFlag, { ...context, flags: { http: '127.0.0.1:4040' } }, () => undefined),
  ).toMatchObject({
    address,
  })
})

it.each([
  [{ http: '127.0.0.1:4040' }, 'readers and operators have the same token'],
  [{}, 'the flag --http-operator-token-file has no effect'],
])('with the flags %j and a copied token file, warns that %s', (flags, words) => {
  const cwd = mkdtempSync(join(tmpdir(), 'mandate-access-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'token'), 'a-long-enough-token')
  const settings = {
    http: { value: { host: '127.0.0.1', port: 4040 }, source: 'default' },
    httpTokenFile: { value: undefined, source: 'default' },
    httpOperatorTokenFile: { value: 'token', source: 'flag --http-operator-token-file' },
    httpInsecure: { value: false, source: 'default' },
  } as const
  const warnings: string[] = []
  const env = { MANDATE_HTTP_TOKEN: 'a-long-enough-token' }
  httpAccessIfAsked(settings, { env, cwd, flags }, (text) => void warnings.push(text))
  expect(warnings).toEqual([expect.stringContaining(words)])
})
