import { expect, test } from 'vitest'
import { acceptsAnyCertificate } from './health-url.ts'

test.for(['127.0.0.1', '127.8.9.10', '[::1]', '[0:0:0:0:0:0:0:1]', 'localhost', 'LocalHost'])(
  'the certificate of %s is not verified',
  (host) => expect(acceptsAnyCertificate(`https://${host}:8443/healthz`)).toBe(true),
)

test.for([
  '192.0.2.1',
  '0.0.0.0',
  '[::]',
  '[::2]',
  '127.0.0.1.example',
  'localhost.example',
  'app.localhost',
])('the certificate of %s is verified', (host) =>
  expect(acceptsAnyCertificate(`https://${host}:8443/healthz`)).toBe(false),
)
