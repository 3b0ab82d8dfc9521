import { expect, it } from 'vitest'
import { misleadingName } from './election-name.ts'

it.each([
  'postgres://app:hunter2 x@db/app ',
  'redis://hunter2@db',
  'redis://hunter2 x@db',
  'postgres://db/app?password=hunter2',
  'postgres://db/app?sslpassword=hunter2',
  'MANDATE_BACKEND=postgres://app:hunter2@db/app',
  'jdbc:postgresql://app:hunter2@db/app',
  '"postgres://app:hunter2@db/app"',
])('warns of the password in %s, without repeating it', (name) => {
  const warnings = misleadingName(name)
  expect(warnings).toEqual([expect.stringContaining('MANDATE_BACKEND')])
  expect(warnings.join()).not.toContain('hunter2')
  expect(misleadingName('https://example.com:8443/feed?auth=none')).toEqual([])
})
