import { expect, it } from 'vitest'
import { damagedAuthority } from './option-warnings.ts'

it('warns of authorities without a certificate, but not of absent ones', () => {
  expect(damagedAuthority({ ca: '/etc/ca.pem' })?.message).toContain('hold no certificate')
  for (const tls of [undefined, true, {}, { ca: '' }, { ca: [] }])
    expect(damagedAuthority(tls)).toBeUndefined()
})
