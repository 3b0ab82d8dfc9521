import { expect, it } from 'vitest'
import { serveSettings } from './http-settings.ts'

it.each([
  ['0123456789abcdef'.repeat(4), false],
  ['kJ3x/Qm9Zr7TpL2vW8yNcB4dFhG6sAeU1oIiK5lM0wA=', false],
  ['k8s/billingService/operatorToken', true],
  ['secretFiles/ofTheBillingService/httpToken', true],
])('%s is the path of a token file: %s', (text, ok) => {
  const parsed = serveSettings.httpOperatorTokenFile.parse(text)
  expect(parsed.ok).toBe(ok)
  expect(JSON.stringify(parsed).includes(text)).toBe(ok)
})

it('hides a token with a slash that was passed instead of its file', () => {
  const shown = ['kJ3x/Qm9Zr7TpL2vW8yNcB4dFhG6sAeU', '/run/secrets/token'].map((file) =>
    serveSettings.httpTokenFile.show(file),
  )
  expect(shown).toEqual(['***', '/run/secrets/token'])
})
