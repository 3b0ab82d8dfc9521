import { expect, test } from 'vitest'
import { settings } from './settings.ts'

test('a secret in the metadata is hidden as a whole', () => {
  expect(settings.metadata.show({ dbPassword: 'two words, more', zone: 'a b' })).toBe(
    'dbPassword=***,zone=a b',
  )
})
