import { expect, it } from 'vitest'
import { pemOf } from './http.ts'

it('joins a list of authorities', () => {
  expect(pemOf(['first', Buffer.from('second')])).toBe('first\nsecond')
})
