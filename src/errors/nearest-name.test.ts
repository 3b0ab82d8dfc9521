import { expect, it } from 'vitest'
import { joinProblems, unknownName } from './nearest-name.ts'

const known = ['id', 'leaseMs', 'dataDir']

it.each([
  ['lease', "unknown option 'lease'; did you mean 'leaseMs'?"],
  ['DATADIR', "unknown option 'DATADIR'; did you mean 'dataDir'?"],
  ['ttl', "unknown option 'ttl'; expected one of id, leaseMs, dataDir"],
])('suggests a similar name for %s, or else lists all of them', (name, message) => {
  expect(unknownName('option', name, known)).toBe(message)
})

it('names a nested option by its path', () => {
  expect(unknownName('option', 'ID', known, 'candidate.')).toBe(
    "unknown option 'candidate.ID'; did you mean 'candidate.id'?",
  )
})

it('joins problems without a semicolon after a question', () => {
  expect(joinProblems(['a is 1', 'did you mean b?', 'c is 2'])).toBe('a is 1; did you mean b? c is 2')
})
