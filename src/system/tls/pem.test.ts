import { X509Certificate } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import { expect, it } from 'vitest'
import { certificatesIn, pemOf } from './pem.ts'
import { damageIn } from './inspect.ts'

const serialOf = (pem: string): string => new X509Certificate(pem).serialNumber

it('joins a list of authorities', () => {
  expect(pemOf(['first', Buffer.from('second')])).toBe('first\nsecond')
})

it.each([' ', '', '\\n', '\\r\\n', '\n    ', '\r\n', '\r', '\n\n'])(
  'reads certificates with %j for their line breaks',
  (gap) => {
    const both = rootCertificates.slice(0, 2)
    const blocks = pemOf(both.join('\n').replaceAll('\n', gap))?.split(/^(?=-----BEGIN)/m)
    expect(blocks?.map(serialOf)).toEqual(both.map(serialOf))
  },
)

it('leaves comments as they are, and finds a certificate behind other text', () => {
  const [old = '', valid = ''] = rootCertificates
  const comments = [
    ...['# ', '// ', ';'].map((sign) => old.replace(/^/gm, sign)),
    `# ${old.replaceAll('\n', ' ')}`,
    'see -----BEGIN CERTIFICATE----- below',
  ]
  for (const comment of comments) expect(pemOf(`${comment}\n${valid}`)).toBe(`${comment}\n${valid}\n`)
  expect(pemOf(`CA=${valid}`)).toBe(`CA=\n${valid}\n`)
})

const [first = '', second = ''] = rootCertificates

const marks = [';', 'DISABLED ', 'DISABLED: ', 'DISABLED\t', '[disabled] ', '/* ', '<!-- ', '! ', 'old: # ']

it.each([...marks.map((mark) => mark + second), `OLD ${second.replace('\n', ' \r\n')}`, second.slice(1)])(
  'does not trust a certificate whose BEGIN line was changed, and says so: %#',
  (disabled) => {
    for (const text of [`${first}\n${disabled}`, `${disabled}\n${first}`]) {
      expect(certificatesIn(text)).toEqual([expect.stringContaining(first)])
      expect(damageIn(text)).toContain('no BEGIN line of its own')
    }
  },
)

it.each([
  `Issuer: a\n${first}${second}`,
  `CA="${first}\n${second}"`,
  `Root ${first} # Next ${second}`.replaceAll('\n', ' '),
  [first, second].join(),
  `\`${first}\n${second}\``,
  JSON.stringify(`${first}\n${second}`),
  `\uFEFF${first}\n\uFEFF${second}`,
  `${first}\n# ----------\n${first.replace(/^/gm, '// ')}\n${second}`,
])('finds both certificates beside labels, quotes and comments: %#', (text) => {
  expect(certificatesIn(text).map(serialOf)).toEqual([first, second].map(serialOf))
  expect(damageIn(text)).toBeUndefined()
})

it.each([`# old: ${first}`, `DISABLED ${first}\nDISABLED ${second}`, `# ${first}`.replaceAll('\n', ' ')])(
  'trusts nothing if all certificates are disabled, and says so: %#',
  (text) => {
    expect(certificatesIn(text)).toEqual([])
    expect(damageIn(text)).toContain('not trusted')
  },
)
