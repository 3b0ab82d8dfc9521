import { X509Certificate } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import { expect, it } from 'vitest'
import { expiryCheck } from './certificate-expiry.ts'

it('warns once when a certificate is about to expire, and once when it has expired', () => {
  const [pem = ''] = rootCertificates
  const { validFrom, validTo } = new X509Certificate(pem)
  const [fromMs, untilMs] = [Date.parse(validFrom), Date.parse(validTo)]
  const reported: string[] = []
  const check = expiryCheck('a.pem', 'chain', pem, ({ error }) => reported.push(error.message))
  for (const share of [0, 0.9, 0.96, 0.99, 1.01, 1.02]) check(fromMs + share * (untilMs - fromMs))
  expect(reported).toEqual([
    expect.stringMatching(/^a.pem: expires/),
    expect.stringMatching(/^a.pem: expired/),
  ])
})

it.each([
  ['chain', Math.min],
  ['bundle', Math.max],
] as const)('uses the certificate that determines when a %s expires', (kind, choose) => {
  const pems = rootCertificates.slice(0, 5)
  const endMs = choose(...pems.map((pem) => Date.parse(new X509Certificate(pem).validTo)))
  const reported: string[] = []
  const check = expiryCheck('a.pem', kind, pems.join('\n'), ({ error }) => reported.push(error.message))
  for (const nowMs of [endMs - 1, endMs + 1]) check(nowMs)
  expect(reported).toEqual([expect.stringContaining('expires'), expect.stringContaining('expired')])
})
