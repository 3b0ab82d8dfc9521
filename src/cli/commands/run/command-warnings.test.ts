import { expect, it } from 'vitest'
import { commandWarnings, lostQuotes } from './command-warnings.ts'

it.each([
  ['su - app -c job', true],
  ['/sbin/runuser -l app -c job', true],
  ['sh -c su app --login -c job', true],
  ['su -s /bin/sh -c job - app', true],
  ['runuser -c job app -l', true],
  ['sudo su -c job - app', true],
  ['su app -c ls_-l_/', false],
  ['runuser -u app -- ls -l /', false],
  ['gosu app ls -l /', false],
])('%s escapes from its warden: %s', (line, escapes) => {
  const [file = '', ...args] = line.split(' ').map((word) => word.replaceAll('_', ' '))
  expect(commandWarnings({ file, args, env: {} })).toHaveLength(Number(escapes))
})

it.each([
  [['sh', '-c', 'echo a; echo b'], 1],
  [['make report | mail ops'], 0],
  [['make', '-s', '| mail ops'], 0],
])('--shell with %j gets %i warnings', (words, count) => {
  expect(lostQuotes(words)).toHaveLength(count)
})
