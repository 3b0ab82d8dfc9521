import { expect, it } from 'vitest'
import type { Source } from '../config/config.ts'
import { httpAccessIfAsked } from './access.ts'

it('run and peer answer only if the flag --http says so, because MANDATE_HTTP may be meant for serve', () => {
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
