import { X509Certificate } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import { expect, it } from 'vitest'
import { pemOf } from './pem.ts'

it('joins a list of authorities', () => {
  expect(pemOf(['first', Buffer.from('second')])).toBe('first\nsecond')
})

it.each([' ', '', '\\n', '\\r\\n', '\n    ', '\r\n', '\r', '\n\n'])(
  'reads certificates with %j for their line breaks',
  (gap) => {
    const both = rootCertificates.slice(0, 2)
    const blocks = pemOf(both.join('\n').replaceAll('\n', gap))?.split(/^(?=-----BEGIN)/m)
    const serialOf = (pem: string): string => new X509Certificate(pem).serialNumber
    expect(blocks?.map(serialOf)).toEqual(both.map(serialOf))
  },
)

it('leaves comments as they are, and finds a certificate behind other text', () => {
  const [old = '', valid = ''] = rootCertificates
  const comments = [
    old.replace(/^/gm, '# '),
    `# ${old.replaceAll('\n', ' ')}`,
    'see -----BEGIN CERTIFICATE----- below',
  ]
  for (const comment of comments) expect(pemOf(`${comment}\n${valid}`)).toBe(`${comment}\n${valid}\n`)
  expect(pemOf(`Issuer: ${valid}`)).toBe(`Issuer: \n${valid}\n`)
})
