import { generateKeyPairSync } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import { expect, it } from 'vitest'
import { hasPemTexts } from './pem-texts.ts'

it('refuses a key of another algorithm than its certificate', () => {
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' })
  expect(hasPemTexts({ cert: rootCertificates[0], key })).toBe(false)
})

it('refuses a key object', () => {
  expect(hasPemTexts({ cert: rootCertificates[0], key: generateKeyPairSync('ed25519').privateKey })).toBe(
    false,
  )
})
