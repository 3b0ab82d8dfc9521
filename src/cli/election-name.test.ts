import { expect, it } from 'vitest'
import { misleadingName } from './election-name.ts'

it('warns of a name with a password, without repeating it', () => {
  const warnings = misleadingName('postgres://app:hunter2@db/app ')
  expect(warnings).toEqual([expect.stringContaining('write --backend')])
  expect(warnings.join()).not.toContain('hunter2')
  expect(misleadingName('https://example.com:8443/feed')).toEqual([])
})
