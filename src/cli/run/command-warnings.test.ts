import { expect, it } from 'vitest'
import { commandWarnings } from './command-warnings.ts'

it.each([
  ['su - app -c job', true],
  ['/sbin/runuser -l app -c job', true],
  ['sh -c su app --login -c job', true],
  ['su app -c ls -l /', false],
  ['runuser -u app -- ls -l /', false],
  ['gosu app ls -l /', false],
])('%s escapes from its guard: %s', (line, escapes) => {
  const [file = '', ...args] = line.split(' ')
  expect(commandWarnings({ file, args, env: {} })).toHaveLength(Number(escapes))
})
